// expected_targets: only a fault that is aimed by role at one node of the pair turns with a move.
#include "harness/execution/run/guards/expected_targets.h"

#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {
namespace {

// A target that the nodes are asked for, such as `drbd-primary`, has both as its candidates.
bool means_one_of_pair(const std::string& target, const Cluster& cluster) {
  const Argv nodes = resolve_targets(target, cluster).value_or(Argv());
  return contains(nodes, cluster.moved_from) !=
         contains(nodes, node_with_role(cluster, "drbd-primary"));
}

Argv fault_targets_in(const Scenario& scenario) {
  Argv targets;
  const auto add = [&targets](const auto& fault) {
    if (fault.on != kServiceNode) targets.push_back(fault.on);
    for (const auto& [name, value] : fault.params) targets.push_back(value.text);
  };
  std::ranges::for_each(scenario.faults, add);
  if (scenario.soak) std::ranges::for_each(scenario.soak->picks, add);
  return targets;
}

}  // namespace

Status check_expected_targets(const Scenario& scenario, const Cluster& cluster,
                              const std::string& named_primary) {
  const std::string primary = node_with_role(cluster, "drbd-primary");
  if (cluster.moved_from.empty() || named_primary == primary || is_rehearsal(scenario)) return {};
  for (const std::string& target : fault_targets_in(scenario))
    if ((!scenario.primary.empty() || matches_glob("*role:*", target)) &&
        means_one_of_pair(target, cluster))
      return fail(
          Errc::unreachable,
          "the DRBD Primary is {0} now, not {1}, so a fault that is aimed by role would hit "
          "the other machine. Move back first (`ernstfall check` prints how), or agree "
          "with --primary {0}",
          primary, cluster.moved_from);
  return {};
}

}  // namespace ernstfall
