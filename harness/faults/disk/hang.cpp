// disk.hang: a device answers nothing, and returns no error either (dmsetup suspend).
#include <array>

#include "harness/faults/disk/mapper.h"

namespace ernstfall::faults::disk::hang {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string device, device_of(kFault, step));
  return plan_scripts(target, {embedded::disk_hang_sh}, {device, "suspend", ""},
                      "let " + device + " answer nothing", "all I/O of " + device + " hangs");
}

constexpr std::array kParams{kDevice};

const FaultType kFault{
    .name = "disk.hang",
    .summary = "hang a device, with no answer and no error",
    .params = kParams,
    .precondition =
        "a device-mapper device with linear targets only, not used by the operating system",
    .confirmed_by = "a direct read waits in the kernel",
    .undone_by = "the device is resumed; proven by its table and by a read",
    .plan = plan,
    .needs_own_kernel = true,
    .takes = Takes::copy,
    .traits = {FaultTrait::disk_fails},
};

}  // namespace ernstfall::faults::disk::hang
