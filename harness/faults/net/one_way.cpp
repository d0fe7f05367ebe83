// net.one-way: packets pass one way only; connections need both.
#include <array>

#include "harness/faults/net/filter.h"

namespace ernstfall::faults::net::one_way {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const Scope scope, scope_of(kFault, target, step));
  if (scope.direction == "both")
    return fail(Errc::usage,
                "net.one-way: direction is in or out; for both there is net.partition");
  return plan_filter(target, scope, {});
}

constexpr std::array kParams{kFrom, kPorts,
                             ParamSpec{"direction", ParamValue::Kind::text, "in", false,
                                       "which way is cut, as seen from the node: in or out"}};

const FaultType kFault{
    .name = "net.one-way",
    .summary = "block one direction between a node and others",
    .params = kParams,
    .precondition = kFilterNeeds,
    .confirmed_by = "the rules have matched packets, and the others do not answer a ping",
    .undone_by = kFilterUndoneBy,
    .plan = plan,
    .traits = {FaultTrait::link_cut, FaultTrait::peer_silent},
};

}  // namespace ernstfall::faults::net::one_way
