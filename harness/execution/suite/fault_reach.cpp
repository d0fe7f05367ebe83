// fault_reach: follows from what a fault declares, and from its parameters.
#include "harness/execution/suite/fault_reach.h"

#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {

FaultReach reach_of(const FaultStep& step) {
  FaultReach reach;
  const FaultType* type = find_fault(step.fault);
  if (type == nullptr) return reach;
  const auto declares = [type](std::string_view name) {
    return contains(type->params, &ParamSpec::name, name);
  };
  const auto value = [&](std::string_view name) {
    return param_of(*type, step, name).value_or(ParamValue());
  };
  const FaultTraits& traits = type->traits;
  reach.takes_node = type->takes == Takes::node;
  reach.crashes = loses_memory(type->node_fate) &&
                  (traits.has(FaultTrait::peer_silent) || value("force").number != 0);
  reach.takes_copies = type->takes != Takes::nothing;
  reach.detaches = reach.takes_copies && traits.has(FaultTrait::disk_fails);
  // Every fault that filters or shapes packets names their other end.
  const bool on_packets = declares("from");
  const bool cuts = traits.has_any({FaultTrait::link_cut, FaultTrait::node_isolated});
  reach.disturbs_links = cuts || on_packets;
  reach.cuts_paths = !traits.has(FaultTrait::replication_alone) &&
                     (cuts || (on_packets && value("from").text == "*"));
  if (declares("resource") || traits.has(FaultTrait::rehearsal))
    reach.resource = value("resource").text;
  return reach;
}

}  // namespace ernstfall
