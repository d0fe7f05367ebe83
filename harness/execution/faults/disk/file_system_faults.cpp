// file_system_faults: faults of a mounted file system.
#include <cmath>

#include "harness/execution/faults/disk/mount.h"
#include "harness/execution/faults/kubelet.h"
#include "harness/execution/faults/shortages.h"

namespace ernstfall::faults {
namespace disk {
namespace {

// disk.fill: one file takes the space of a file system until a level is reached.
Result<FaultPlan> plan_fill(const FaultRequest& fault) {
  ERNSTFALL_TRY(const std::string mount, mount_of(fault));
  const ParamValue& to = fault.param("to");
  const ParamValue& leave = fault.param("leave");
  const bool by_rest = fault.step.params.count("leave") != 0;
  if (by_rest && fault.step.params.count("to") != 0)
    return fail(Errc::usage, "disk.fill: give \"to\" or \"leave\", not both");
  const Argv args{mount, by_rest ? "leave" : fmt::format("{:.0f}", to.number * 100),
                  fmt::format("{:.0f}", leave.number)};
  const std::string words = by_rest ? fmt::format("{} until {} are left", mount, leave.text)
                                    : fmt::format("{} to {}", mount, to.text);
  // Where fallocate is not supported, zeros are written, which takes time.
  return plan_scripts(fault, {embedded::disk_fill_sh, true, std::chrono::minutes(5)},
                      with_kubelet_choice(args, fault),
                      "fill " + words + kubelet_choice_words(fault), mount + " is filled");
}

// disk.inodes: empty files use up a file system's inodes.
Result<FaultPlan> plan_inodes(const FaultRequest& fault) {
  ERNSTFALL_TRY(const std::string mount, mount_of(fault));
  const ParamValue& leave = fault.param("leave");
  return plan_scripts(
      fault, {embedded::disk_inodes_sh, true, std::chrono::minutes(5), std::chrono::minutes(5)},
      {mount, leave.text},
      fmt::format("use up the inodes of {} until {} are left", mount, leave.text),
      mount + " has no more inodes than intended");
}

}  // namespace
}  // namespace disk

std::vector<FaultType> file_system_faults() {
  using namespace disk;
  return {
      {.name = kSpaceShortage.name,
       .summary = "fill a file system",
       .in_plain_words = "a disk is full",
       .params = {kMount,
                  {"to", Kind::percent, "100%", false,
                   "target usage as df counts it; root's reserve stays free",
                   between("1%", "100%")},
                  {"leave", Kind::bytes, "0B", false,
                   "instead of \"to\": bytes left for ordinary users"},
                  kSpareKubelet},
       .precondition = "a mounted file system on a block device that is not at the level yet; "
                       "fallocate, to fill more than 256 MiB",
       .confirmed_by = "statfs, and ENOSPC for an ordinary user if less than 16 MiB is left",
       .undone_by = "the fault's one file is removed, even after a reboot; proven by its absence",
       .plan = plan_fill,
       .works_in_docker = true,
       .traits = {FaultTrait::volume_full}},

      {.name = "disk.freeze",
       .summary = "block all writes to a file system, as when DRBD suspends I/O",
       .params = {kMount},
       .precondition = "a writable file system on a block device, not used by the operating system",
       .confirmed_by = "a new file waits in the kernel",
       .undone_by = "thawed; proven by a new file",
       .plan = script_on(mount_of, embedded::disk_freeze_sh, "freeze {0}", "writes to {0} wait"),
       .traits = {FaultTrait::disk_fails}},

      {.name = "disk.inodes",
       .summary = "use up the inodes of a file system with empty files",
       .params = {kMount,
                  {"leave", Kind::integer, "0", false, "inodes to leave free",
                   between("0", "1000000000")}},
       .precondition = "a mounted file system on a block device with a fixed number of inodes, of "
                       "which at most a million have to be used up",
       .confirmed_by = "statfs, and a new file that cannot be made when fewer than 1000 are left",
       .undone_by = "the fault's own folder is removed, even after a reboot; proven by its absence",
       .plan = plan_inodes,
       .traits = {FaultTrait::volume_full}},

      {.name = "disk.read-only",
       .summary = "make a mounted file system read-only",
       .params = {kMount},
       .precondition = "a writable file system on a block device where no file is open for writing",
       .confirmed_by = "a new file cannot be made: EROFS",
       .undone_by = "remounted with the original options; proven by them and by a new file",
       .plan = script_on(mount_of, embedded::disk_read_only_sh, "make {0} read-only",
                         "{0} takes no write"),
       .traits = {FaultTrait::disk_fails}},
  };
}

}  // namespace ernstfall::faults
