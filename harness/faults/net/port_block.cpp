// net.port-block: no packet from or to some ports passes; everything else does.
#include <array>

#include "harness/faults/net/filter.h"

namespace ernstfall::faults::net::port_block {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const Scope scope, scope_of(kFault, target, step));
  if (scope.ports == "any")
    return fail(Errc::usage, "net.port-block: name the ports; for all there is net.partition");
  Filter filter;
  ERNSTFALL_TRY(filter.reject, rejects(kFault, step));
  return plan_filter(target, scope, filter);
}

constexpr std::array kParams{kFrom,
                             ParamSpec{"ports", ParamValue::Kind::text, "", true,
                                       "TCP and UDP ports: 7789 or 6443,10250-10260"},
                             kDirection, kMode};

const FaultType kFault{
    .name = "net.port-block",
    .summary = "block traffic to and from given ports",
    .params = kParams,
    .precondition = kRejectNeeds,
    .confirmed_by = "the rules match packets from test connections",
    .undone_by = kFilterUndoneBy,
    .plan = plan,
    .traits = {FaultTrait::link_cut, FaultTrait::replication_alone},
};

}  // namespace ernstfall::faults::net::port_block
