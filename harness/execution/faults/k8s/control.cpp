// control: plans a fault on the control node where kubectl has its key.
#include "harness/execution/faults/k8s/control.h"

#include "harness/foundation/core/text.h"

namespace ernstfall::faults::k8s {

Result<FaultPlan> plan_on_control(const FaultRequest& fault, const NodeProgram& program,
                                  const Argv& args, std::string intended, std::string effect) {
  const ParamValue& control = fault.param("control");
  if (fault.cluster == nullptr) return fail(Errc::internal, "no cluster to look nodes up in");
  const auto nodes = resolve_targets(control.text, *fault.cluster);
  if (!nodes || nodes->empty())
    return fail(Errc::usage, "{}: control: no node is meant by \"{}\"{}", fault.type.name,
                control.text, nodes ? "" : ": " + nodes.error().what);
  const FaultTarget there{*fault.cluster->find_node(nodes->front()), fault.boot_id, fault.cluster,
                          fault.token, fault.control};
  return plan_scripts(there, program,
                      with_more({fault.node.name, join(fault.node.addresses(), " ")}, args),
                      std::move(intended), std::move(effect));
}

}  // namespace ernstfall::faults::k8s
