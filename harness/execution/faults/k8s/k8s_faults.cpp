// k8s_faults: faults of a Kubernetes node.
#include "harness/execution/faults/k8s/control.h"
#include "harness/execution/faults/net/filter.h"
#include "harness/execution/faults/unit/service.h"

namespace ernstfall::faults {
namespace k8s {
namespace {

// k8s.api-unreachable: a node goes on running its pods, and cannot reach the API server.
Result<FaultPlan> plan_api_unreachable(const FaultRequest& fault) {
  const ParamValue& port = fault.param("port");
  ERNSTFALL_TRY(net::Scope scope, net::scope_of(fault));
  if (scope.peers == "any")
    return fail(Errc::usage, "k8s.api-unreachable: from: name the nodes that have the API server");
  scope.ports = fmt::format("{:.0f}", port.number);
  scope.words += ", ports " + scope.ports;
  return net::plan_filter(fault, scope, {.answers = true});
}

// k8s.cordon: no new pods are scheduled on a node; existing ones stay.
Result<FaultPlan> plan_cordon(const FaultRequest& fault) {
  // API state survives a reboot.
  return plan_on_control(fault, {embedded::k8s_cordon_sh, true}, {}, "cordon " + fault.node.name,
                         "no new pod is put on " + fault.node.name);
}

// k8s.drain: all pods leave a node gracefully, and none is scheduled there.
Result<FaultPlan> plan_drain(const FaultRequest& fault) {
  constexpr std::chrono::seconds kApiTakes{60};  // queries before and after
  const ParamValue& within = fault.param("within");
  const ParamValue& emptydir = fault.param("emptydir");
  const auto wait = std::chrono::duration_cast<std::chrono::seconds>(within.duration());
  return plan_on_control(fault, {embedded::k8s_drain_sh, true, wait + kApiTakes, kSteeringTakes},
                         {std::to_string(wait.count()), emptydir.number != 0 ? "yes" : "no"},
                         "drain " + fault.node.name, "every pod has left " + fault.node.name);
}

// k8s.node-stop: K3s stops on a node, and its pods go on running without it.
Result<FaultPlan> plan_node_stop(const FaultRequest& fault) {
  FaultRequest with_unit = fault;
  if (fault.param("unit").text.empty())
    with_unit.params["unit"] = {
        Kind::text, fault.node.has_role("control") ? "k3s.service" : "k3s-agent.service", 0};
  ERNSTFALL_TRY(const std::string unit, unit::unit_of(with_unit));
  return unit::plan_unit(fault, unit,
                         {embedded::k8s_node_stop_sh, false, kOrderlyStopMax, kOrderlyStopMax},
                         {fault.node.name}, "stop " + unit + " on " + fault.node.name,
                         unit + " is stopped, and its pods are on their own");
}

}  // namespace
}  // namespace k8s

std::vector<FaultType> k8s_faults() {
  using namespace k8s;
  return {
      {.name = "k8s.api-unreachable",
       .summary = "cut a node off from the API server",
       .params = {{"from", Kind::text, "role:control", false,
                   "where the API server is: nodes and role:ROLE, separated by commas"},
                  {"port", Kind::integer, "6443", false, "the API server's port",
                   between("1", "65535")},
                  net::kMode},
       .precondition = "the same as net.port-block, on a node that is not a control node; the API "
                       "server's port takes connections from it",
       .confirmed_by = "the rules have matched packets, and the port takes no connection any more",
       .undone_by = net::kFilterUndoneBy,
       .plan = plan_api_unreachable},

      {.name = "k8s.cordon",
       .summary = "cordon a Kubernetes node",
       .params = {kControl},
       .precondition =
           "kubectl (or K3s) with root's kubeconfig on a control node; the node is not cordoned",
       .confirmed_by = "the node is unschedulable, and the control plane has tainted it for that",
       .undone_by = "uncordoned if it has the fault's mark, an annotation set in the request that "
                    "cordoned it, even after a reboot; proven by mark and taint",
       .plan = plan_cordon,
       .works_in_docker = true},

      {.name = "k8s.drain",
       .summary = "drain a Kubernetes node",
       .params = {{"within", Kind::duration, "2min", false,
                   "how long it may take: disruption budgets are kept", between("5s", "15min")},
                  {"emptydir", Kind::boolean, "false", false,
                   "include pods that keep data in an emptyDir, which is lost"},
                  kControl},
       .precondition = "kubectl (or K3s) with root's kubeconfig on a control node; pods on the "
                       "node, each with a controller that replaces it",
       .confirmed_by = "the API has no pod on the node but those of DaemonSets, and its kubelet "
                       "runs none of those that left",
       .undone_by = "uncordoned if the fault cordoned it (an annotation with its mark says so), "
                    "even after a reboot, and pods that cannot start elsewhere are sent back; "
                    "proven by mark and taint, and by as many Ready pods of "
                    "the same controllers as before",
       .plan = plan_drain,
       .works_in_docker = true,
       .traits = {FaultTrait::pods_deleted}},

      {.name = "k8s.node-stop",
       .summary = "stop K3s on a node; its pods keep running",
       .params = {{"unit", Kind::text, "", false,
                   "the service; without it k3s.service on a node with the role control, else "
                   "k3s-agent.service"}},
       .precondition = "K3s on the node, active and Ready",
       .confirmed_by = "its main process is gone, and its TCP ports are closed",
       .undone_by = "it is restarted, with any units that stopped with it; proven by systemd's "
                    "state, a Ready node, and a lease that its kubelet renewed since",
       .plan = plan_node_stop,
       .node_fate = NodeFate::away},
  };
}

}  // namespace ernstfall::faults
