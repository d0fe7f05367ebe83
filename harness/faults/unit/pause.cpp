// unit.pause: a service stands still without being dead: connections stay open and nobody answers.
#include <array>

#include "harness/faults/unit/service.h"

namespace ernstfall::faults::unit::pause {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const std::string unit, unit_of(kFault, target, step));
  return plan_unit(target, unit, {embedded::unit_pause_sh}, {},
                   "freeze " + unit + " on " + target.node.name, unit + " stands still");
}

constexpr std::array kParams{kUnit};

const FaultType kFault{
    .name = "unit.pause",
    .summary = "freeze a service: it keeps its connections and does not answer",
    .in_plain_words = "the service hangs",
    .params = kParams,
    .precondition = "cgroup v2; the service is active; not SSH, D-Bus or the journal",
    .confirmed_by = "the kernel says frozen, and the service uses no CPU for a second",
    .undone_by =
        "thawed, and started if something ended it meanwhile; proven by the kernel's state",
    .plan = plan,
    .traits = {FaultTrait::process_hangs},
};

}  // namespace ernstfall::faults::unit::pause
