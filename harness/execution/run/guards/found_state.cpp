// found_state: a run ends with whatever the owner had suspended, scaled or cordoned left so.
#include "harness/execution/facts/read_facts.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/kubernetes/api_lists.h"
#include "harness/input/kubernetes/as_found.h"

namespace ernstfall {

Status fit_steps_to_found(const NodeSet& nodes, PreflightResult& plan,
                          const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  const auto lists = {&plan.operator_steps, &plan.restore_steps, &plan.repair_steps};
  std::vector<Argv> commands;
  for (const auto* steps : lists)
    for (const RemoteAction& step : *steps) commands.push_back(step.argv);
  const Argv targets = raised_targets(commands);
  if (targets.empty()) return {};
  const ApiLists api(plan.path.lists ? *plan.path.lists : read_api_lists(nodes, stop));
  const FoundObjects found = found_objects(api, cluster, plan.state.primary());
  if (const Argv unknown = unknown_suspensions(commands, found); !unknown.empty())
    return fail(Errc::refused,
                "the runbook resumes {}, but the API does not say whether you have suspended that. "
                "A node with the role `control` must be able to list such objects",
                join(unknown, ", "));
  for (const std::string& target : targets)
    if (found.levels.contains(target)) plan.found[target] = found.levels.at(target);
  for (auto* steps : lists) {
    const Direction direction =
        steps == &plan.restore_steps ? Direction::failback : Direction::other;
    for (const std::string& target :
         keep_as_found(*steps, &RemoteAction::argv, plan.found, cluster, direction))
      add_once(plan.left_paused, target);
  }
  return {};
}

}  // namespace ernstfall
