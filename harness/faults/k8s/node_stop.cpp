// k8s.node-stop: K3s stops on a node, and its pods go on running without it.
#include <array>

#include "harness/faults/unit/service.h"

namespace ernstfall::faults::k8s::node_stop {

constexpr std::chrono::minutes kStopTakes{2};

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  FaultStep with_unit = step;
  const auto given = step.params.find("unit");
  if (given == step.params.end() || given->second.text.empty())
    with_unit.params["unit"] = {
        ParamValue::Kind::text,
        target.node.has_role("control") ? "k3s.service" : "k3s-agent.service", 0};
  ERNSTFALL_TRY(const std::string unit, unit::unit_of(kFault, target, with_unit));
  FaultPlan plan = unit::plan_unit(target, unit, {embedded::k8s_node_stop_sh}, {target.node.name},
                                   "stop " + unit + " on " + target.node.name,
                                   unit + " is stopped, and its pods are on their own");
  std::get<ScriptAction>(plan.apply.front()).timeout = kStopTakes;
  std::get<ScriptAction>(plan.undo.front()).timeout = kStopTakes;
  return plan;
}

constexpr std::array kParams{
    ParamSpec{"unit", ParamValue::Kind::text, "", false,
              "the service; without it k3s.service on a node with the role control, else "
              "k3s-agent.service"}};

const FaultType kFault{
    .name = "k8s.node-stop",
    .summary = "stop K3s on a node; its pods keep running",
    .params = kParams,
    .precondition = "K3s on the node, active and Ready",
    .confirmed_by = "its main process is gone, and its TCP ports are closed",
    .undone_by =
        "it is restarted, with any units that stopped with it; proven by systemd's state, a Ready "
        "node, and a lease that its kubelet renewed since",
    .plan = plan,
    .node_fate = NodeFate::away,
};

}  // namespace ernstfall::faults::k8s::node_stop
