// net.partition: no packet passes between a node and others, of established connections neither.
#include <array>

#include "harness/faults/net/filter.h"

namespace ernstfall::faults::net::partition {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const Scope scope, scope_of(kFault, target, step));
  Filter filter;
  ERNSTFALL_TRY(filter.reject, rejects(kFault, step));
  return plan_filter(target, scope, filter);
}

constexpr std::array kParams{
    kFrom, kPorts, kDirection,
    ParamSpec{"mode", ParamValue::Kind::text, "drop", false,
              "drop (silence, as when a cable is cut) or reject (the sender gets an error)"}};

const FaultType kFault{
    .name = "net.partition",
    .summary = "block traffic between a node and others",
    .params = kParams,
    .precondition = kFilterNeeds,
    .confirmed_by = "the rules have matched packets, and the others do not answer a ping",
    .undone_by = kFilterUndoneBy,
    .plan = plan,
    .traits = {FaultTrait::link_cut, FaultTrait::peer_silent},
};

}  // namespace ernstfall::faults::net::partition
