// kubelet_limits: the wait for a pressure taint to go.
#include "harness/execution/run/recovery/kubelet_limits.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

constexpr Nanos kPressureTaintMax = std::chrono::minutes(10);  // scaled
// A kubelet looks every ten seconds, so it may taint its node after a short fault has ended.
constexpr Nanos kAskForTaintsEvery = std::chrono::seconds(15);

std::set<std::string> pressure_taints(const ClusterFacts& state) {
  std::set<std::string> lines;
  for (const NodeFacts& node : state.nodes)
    for (const std::string& line : fingerprint_lines(node, "pressure")) lines.insert(line);
  return lines;
}

// Running pods outlive a restart of these units.
void restart_kubelets(RunContext& run) {
  const char* restart =
      "for unit in k3s k3s-agent rke2-server rke2-agent kubelet; do "
      "! systemctl -q is-active $unit || systemctl restart $unit || exit; done";
  std::vector<RemoteAction> steps;
  for (const PlannedStep& planned : run.plan.faults)
    for (const FaultPlan& plan : planned.plans)
      if (planned.crosses_kubelet_limit && !contains(steps, &RemoteAction::node, plan.node))
        steps.push_back(
            {"restart the kubelet", plan.node, {"sh", "-c", restart}, std::chrono::minutes(2)});
  (void)take_steps(run.nodes, steps, run.step_report(kinds::kOperatorRepair), {});
}

bool service_has_no_pod(const RunContext& run) {
  return run.cluster.serves_from_pods() && run.board && !run.service_stable() &&
         std::ranges::none_of(run.board->pods(),
                              [](const PodState& pod) { return pod.is_service && pod.is_ready; });
}

}  // namespace

void wait_until_nodes_take_pods(RunContext& run) {
  if (std::ranges::none_of(run.plan.faults, &PlannedStep::crosses_kubelet_limit)) return;
  const Deadline deadline = run.within(kPressureTaintMax);
  bool may_restart = run.cluster.allows_repair();
  for (bool first = true; !deadline.expired(); first = false) {
    sleep_until(
        Deadline::after(service_has_no_pod(run) ? std::chrono::seconds(1) : kAskForTaintsEvery),
        {});
    const ClusterFacts now = observe_cluster(run.nodes, StateDepth::fingerprint, {});
    std::set<std::string> taints = pressure_taints(now);
    for (const std::string& earlier : pressure_taints(run.plan.state)) taints.erase(earlier);
    if (taints.empty() && now.unreachable().empty()) return;
    if (taints.empty()) continue;
    if (first)
      run.say(fmt::format("{}; waiting for up to {}", *taints.begin(),
                          format_roughly(deadline.remaining())));
    if (service_has_no_pod(run) && std::exchange(may_restart, false)) restart_kubelets(run);
  }
}

}  // namespace ernstfall
