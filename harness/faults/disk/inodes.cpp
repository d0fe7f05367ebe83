// disk.inodes: empty files use up what a file system has of inodes.
#include <array>

#include "harness/faults/disk/mount.h"

namespace ernstfall::faults::disk::inodes {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string mount, mount_of(kFault, step));
  ERNSTFALL_TRY(const ParamValue leave, param_of(kFault, step, "leave"));
  if (leave.number < 0 || leave.number > 1e9)
    return fail(Errc::usage, "disk.inodes: leave is {}; expected 0 to 1000000000", leave.text);
  FaultPlan plan =
      plan_scripts(target, {embedded::disk_inodes_sh, true}, {mount, leave.text},
                   fmt::format("use up the inodes of {} until {} are left", mount, leave.text),
                   mount + " has no more inodes than intended");
  std::get<ScriptAction>(plan.apply.front()).timeout = std::chrono::minutes(5);
  std::get<ScriptAction>(plan.undo.front()).timeout = std::chrono::minutes(5);
  return plan;
}

constexpr std::array kParams{
    kMount, ParamSpec{"leave", ParamValue::Kind::integer, "0", false, "inodes to leave free"}};

const FaultType kFault{
    .name = "disk.inodes",
    .summary = "use up the inodes of a file system with empty files",
    .params = kParams,
    .precondition =
        "a mounted file system on a block device with a fixed number of inodes, of which at most a "
        "million have to be used up",
    .confirmed_by = "statfs, and a new file that cannot be made when fewer than 1000 are left",
    .undone_by = "the fault's own folder is removed, even after a reboot; proven by its absence",
    .plan = plan,
    .traits = {FaultTrait::volume_full},
};

}  // namespace ernstfall::faults::disk::inodes
