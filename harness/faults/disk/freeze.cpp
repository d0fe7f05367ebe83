// disk.freeze: a file system takes no write, and says nothing: its writers wait.
#include <array>

#include "harness/faults/disk/mount.h"

namespace ernstfall::faults::disk::freeze {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string mount, mount_of(kFault, step));
  return plan_scripts(target, {embedded::disk_freeze_sh}, {mount}, "freeze " + mount,
                      "writes to " + mount + " wait");
}

constexpr std::array kParams{kMount};

const FaultType kFault{
    .name = "disk.freeze",
    .summary = "block all writes to a file system, as when DRBD suspends I/O",
    .params = kParams,
    .precondition = "a writable file system on a block device, not used by the operating system",
    .confirmed_by = "a new file waits in the kernel",
    .undone_by = "thawed; proven by a new file",
    .plan = plan,
    .traits = {FaultTrait::disk_fails},
};

}  // namespace ernstfall::faults::disk::freeze
