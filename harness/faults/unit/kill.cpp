// unit.kill: every process of a service ends at once, as after a segmentation fault or an OOM kill.
#include <array>

#include "harness/faults/unit/service.h"

namespace ernstfall::faults::unit::kill {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string unit, unit_of(kFault, target, step));
  FaultPlan plan = plan_unit(target, unit, {embedded::unit_kill_sh}, {},
                             "kill every process of " + unit + " on " + target.node.name,
                             "the processes of " + unit + " are dead");
  plan.ends_by_itself = true;
  return plan;
}

constexpr std::array kParams{kUnit};

const FaultType kFault{
    .name = "unit.kill",
    .summary = "kill every process of a service with SIGKILL",
    .in_plain_words = "the service is killed",
    .params = kParams,
    .precondition = "the service is active and has processes; not SSH, D-Bus or the journal",
    .confirmed_by = "each process that was there before, by PID and start time, is gone",
    .undone_by =
        "systemd's Restart= may bring it back; otherwise it is started, unless Pacemaker has "
        "stopped it there",
    .plan = plan,
    .traits = {FaultTrait::process_dies, FaultTrait::unit_killed, FaultTrait::ends_by_itself},
};

}  // namespace ernstfall::faults::unit::kill
