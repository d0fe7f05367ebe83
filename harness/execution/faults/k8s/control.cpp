// control: plans a fault on the control node where kubectl has its key.
#include "harness/execution/faults/k8s/control.h"

namespace ernstfall::faults::k8s {

Result<FaultPlan> plan_on_control(const FaultRequest& fault, const NodeProgram& program, Argv args,
                                  std::string intended, std::string effect) {
  const ParamValue& control = fault.param("control");
  if (fault.cluster == nullptr) return fail(Errc::internal, "no cluster to look nodes up in");
  const auto nodes = resolve_targets(control.text, *fault.cluster);
  if (!nodes || nodes->empty())
    return fail(Errc::usage, "{}: control: no node is meant by \"{}\"{}", fault.type.name,
                control.text, nodes ? "" : ": " + nodes.error().what);
  const FaultTarget there{*fault.cluster->find_node(nodes->front()), fault.boot_id, fault.cluster,
                          fault.token, fault.control};
  Argv all{fault.node.name, join(fault.node.addresses(), " ")};
  all.insert(all.end(), args.begin(), args.end());
  return plan_scripts(there, program, all, std::move(intended), std::move(effect));
}

}  // namespace ernstfall::faults::k8s
