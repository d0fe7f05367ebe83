// kubelet_limits: the wait for a pressure taint to go.
#include "harness/run/recovery/kubelet_limits.h"

#include "harness/core/text.h"
#include "harness/core/units.h"

namespace ernstfall {
namespace {

constexpr Nanos kPressureTaintMax = std::chrono::minutes(10);  // scaled
// A kubelet looks every ten seconds, so it may taint its node after a short fault has ended.
constexpr Nanos kAskForTaintsEvery = std::chrono::seconds(15);

std::set<std::string> pressure_taints(const ClusterState& state) {
  std::set<std::string> lines;
  for (const auto& [name, node] : state.nodes)
    if (node.sections.contains("pressure"))
      for (const std::string& line : split(node.sections.at("pressure"), '\n'))
        if (!line.empty()) lines.insert(line);
  return lines;
}

}  // namespace

void wait_until_nodes_take_pods(const NodeSet& nodes, const PreflightResult& plan, const Say& say) {
  if (std::ranges::none_of(plan.faults, &PlannedStep::crosses_kubelet_limit)) return;
  const Cluster& cluster = nodes.cluster();
  const Deadline deadline = Deadline::after(cluster.scaled(kPressureTaintMax));
  for (bool first = true; !deadline.expired(); first = false) {
    sleep_until(Deadline::after(kAskForTaintsEvery), {});
    const ClusterState now = observe_cluster(nodes, StateDepth::fingerprint, {});
    std::set<std::string> taints = pressure_taints(now);
    for (const std::string& earlier : pressure_taints(plan.state)) taints.erase(earlier);
    if (taints.empty() && now.unreachable.empty()) return;
    if (first && !taints.empty())
      say(fmt::format("{}; waiting for up to {}", *taints.begin(),
                      format_roughly(deadline.remaining())));
  }
}

}  // namespace ernstfall
