// roles: the two nodes trade their DRBD roles, and the service goes with the volume.
#include "harness/input/cluster/roles.h"

#include "harness/foundation/core/lists.h"

namespace ernstfall {

Argv nodes_with_role(const Cluster& cluster, std::string_view role) {
  Argv names;
  for (const Node& node : cluster.nodes)
    if (node.has_role(role)) names.push_back(node.name);
  return names;
}

std::string node_with_role(const Cluster& cluster, std::string_view role) {
  for (const Node& node : cluster.nodes)
    if (node.has_role(role)) return node.name;
  return {};
}

std::string preferred_primary(const Cluster& cluster) {
  return cluster.moved_from.empty() ? node_with_role(cluster, "drbd-primary") : cluster.moved_from;
}

Cluster with_primary(Cluster cluster, const std::string& primary) {
  Node* before = find_by(cluster.nodes, &Node::name, node_with_role(cluster, "drbd-primary"));
  Node* now = find_by(cluster.nodes, &Node::name, primary);
  if (before == nullptr || now == nullptr || before == now) return cluster;
  const std::string preferred = preferred_primary(cluster);
  cluster.moved_from = primary == preferred ? "" : preferred;
  std::erase(before->roles, "drbd-primary");
  std::erase(now->roles, "drbd-secondary");
  before->roles.emplace_back("drbd-secondary");
  now->roles.emplace_back("drbd-primary");
  if (!now->has_role("service") && std::erase(before->roles, "service") > 0)
    now->roles.emplace_back("service");
  if (cluster.runbook)
    for (OperatorStep& step : cluster.runbook->steps) step.only_after_move = false;
  return cluster;
}

std::string emergency_page_stem(const Cluster& cluster) {
  return "emergency-" + cluster.name;
}

}  // namespace ernstfall
