// net.isolate: the node is alone: no packet passes between it and anyone, except our own SSH.
#include <array>

#include "harness/faults/net/filter.h"

namespace ernstfall::faults::net::isolate {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const Scope scope, scope_of(kFault, target, step));
  Filter filter;
  ERNSTFALL_TRY(filter.reject, rejects(kFault, step));
  return plan_filter(target, scope, filter);
}

constexpr std::array kParams{kMode};

const FaultType kFault{
    .name = "net.isolate",
    .summary = "block all of a node's traffic",
    .in_plain_words = "a node is cut off from everyone",
    .params = kParams,
    .precondition = kFilterNeeds,
    .confirmed_by = "the rules have matched packets, and the node cannot ping the harness",
    .undone_by = kFilterUndoneBy,
    .plan = plan,
    .takes = Takes::copy,
    .node_fate = NodeFate::away,
    .traits = {FaultTrait::node_isolated, FaultTrait::peer_silent, FaultTrait::quorum_lost},
};

}  // namespace ernstfall::faults::net::isolate
