// net.dns-failure: no name can be resolved: port 53 is silent, of resolvers on the node as well.
#include <array>

#include "harness/faults/net/filter.h"

namespace ernstfall::faults::net::dns_failure {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(Scope scope, scope_of(kFault, target, step));
  Filter filter;
  ERNSTFALL_TRY(filter.reject, rejects(kFault, step));
  filter.loopback = true;
  scope.ports = "53";
  scope.words = "of DNS on " + target.node.name;
  return plan_filter(target, scope, filter);
}

constexpr std::array kParams{kMode};

const FaultType kFault{
    .name = "net.dns-failure",
    .summary = "block all DNS traffic, including to local resolvers",
    .params = kParams,
    .precondition = kRejectNeeds,
    .confirmed_by = "the rules have matched packets, and the node's name servers do not answer",
    .undone_by = kFilterUndoneBy,
    .plan = plan,
};

}  // namespace ernstfall::faults::net::dns_failure
