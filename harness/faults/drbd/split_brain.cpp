// drbd.split-brain: two Primaries that cannot see each other, each with writes of its own.
#include <array>

#include "harness/faults/drbd/resource.h"

namespace ernstfall::faults::drbd::split_brain {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  return plan_second_primary(kFault, target, step, false);
}

constexpr std::array kParams{kResource};

const FaultType kFault{
    .name = "drbd.split-brain",
    .summary = "cut a Secondary off and make it a second Primary",
    .params = kParams,
    .precondition = kSecondPrimaryNeeds,
    .confirmed_by = kSecondPrimaryConfirmedBy,
    .undone_by = kSecondPrimaryUndoneBy,
    .plan = plan,
    .takes = Takes::copy,
    .destructive = true,
};

}  // namespace ernstfall::faults::drbd::split_brain
