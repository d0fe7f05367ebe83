// directions: a runbook by role works both ways, and one by name only as it was written.
#include "harness/input/scenario/directions.h"

#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/pods_runbook.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {
namespace {

std::string control_node_left(const Cluster& cluster, const Argv& gone) {
  for (const Node& node : cluster.nodes)
    if (node.has_role("control") && !contains(gone, node.name)) return node.name;
  return {};
}

bool names_data_node(const OperatorStep& step, const Cluster& cluster) {
  return std::ranges::any_of(cluster.nodes, [&step](const Node& node) {
    return node.has_copy() && (contains(step.run, lower_case(node.name)) ||
                               (step.on == node.name && !calls_kubectl(step)));
  });
}

}  // namespace

Result<std::vector<OperatorStep>> steps_without(std::vector<OperatorStep> steps,
                                                const Cluster& cluster, const Argv& gone) {
  const std::string control = control_node_left(cluster, gone);
  for (OperatorStep& step : steps) {
    ERNSTFALL_TRY(const Argv nodes, resolve_targets(step.on, cluster));
    if (nodes.size() == 1) step.on = nodes.front();
    if (!contains(gone, step.on)) continue;
    if (!calls_kubectl(step) || control.empty())
      return fail_at(Errc::refused, step.place,
                     "the runbook's step \"{}\" runs on {}, so it cannot work without that node",
                     step.name, step.on);
    step.on = control;
  }
  return steps;
}

Status check_runbook_turns(const Cluster& cluster) {
  if (cluster.moved_from.empty() || !cluster.runbook) return {};
  for (const auto* steps : {&cluster.runbook->steps, &cluster.runbook->restore})
    for (const OperatorStep& step : *steps)
      if (names_data_node(step, cluster))
        return fail_at(Errc::refused, step.place,
                       "the runbook leads only away from {}, because its step \"{}\" names a node. "
                       "`ernstfall init` writes one for both directions",
                       cluster.moved_from, step.name);
  return {};
}

Result<Runbook> runbook_between(const Cluster& cluster, const std::string& primary,
                                const std::string& standby) {
  // Only a lab has the programs that the default runbook calls.
  if (!has_runbook(cluster) && !cluster.disposable)
    return fail(Errc::usage, "the cluster file has no runbook; `ernstfall init` writes one");
  Cluster pair = with_primary(cluster, primary);
  ERNSTFALL_CHECK(check_runbook_turns(pair));
  for (Node& node : pair.nodes)
    if (node.name != standby) std::erase(node.roles, "drbd-secondary");
  Scenario attended;
  attended.source = cluster.source;
  attended.attended.emplace();
  ERNSTFALL_TRY(const Scenario fitted, fit_scenario(attended, pair));
  return fitted.attended.value();
}

}  // namespace ernstfall
