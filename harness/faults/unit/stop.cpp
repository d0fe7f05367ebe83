// unit.stop: a service is stopped in good order, as by a person, and started again.
#include <array>

#include "harness/faults/unit/service.h"

namespace ernstfall::faults::unit::stop {

constexpr std::array kParams{kUnit};

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  return plan_stop(kFault, target, step);
}

const FaultType kFault{
    .name = "unit.stop",
    .summary = "stop a service gracefully",
    .params = kParams,
    .precondition = "the service is active and has processes; not SSH, D-Bus or the journal",
    .confirmed_by = "its processes are gone, and its TCP ports are closed",
    .undone_by =
        "it is restarted, with any units that stopped with it; proven by systemd's state and by "
        "new processes",
    .plan = plan,
    .traits = {FaultTrait::process_dies},
};

}  // namespace ernstfall::faults::unit::stop
