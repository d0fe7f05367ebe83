// disk.read-only: a file system is remounted read-only, as the kernel does after errors.
#include <array>

#include "harness/faults/disk/mount.h"

namespace ernstfall::faults::disk::read_only {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string mount, mount_of(kFault, step));
  return plan_scripts(target, {embedded::disk_read_only_sh}, {mount},
                      "make " + mount + " read-only", mount + " takes no write");
}

constexpr std::array kParams{kMount};

const FaultType kFault{
    .name = "disk.read-only",
    .summary = "make a mounted file system read-only",
    .params = kParams,
    .precondition = "a writable file system on a block device where no file is open for writing",
    .confirmed_by = "a new file cannot be made: EROFS",
    .undone_by = "remounted with the original options; proven by them and by a new file",
    .plan = plan,
    .traits = {FaultTrait::disk_fails},
};

}  // namespace ernstfall::faults::disk::read_only
