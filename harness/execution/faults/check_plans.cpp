// check_plans: plans every fault of a scenario offline, so refusals come before any node is
// contacted.
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

// A plan only carries the boot id along.
Result<FaultPlan> plan_offline(const FaultStep& step, const std::string& node,
                               const Cluster& cluster) {
  return plan_fault({*cluster.find_node(node), "unknown", &cluster}, step);
}

// For a step that may be refused and skipped at run time. An invalid one never becomes valid.
void check_is_valid(const FaultStep& step, const std::string& place, const Cluster& cluster,
                    ScenarioProblems& problems) {
  const Argv targets = resolve_targets(step.on, cluster).value_or(Argv());
  if (targets.empty()) return;
  const auto plan = plan_offline(step, targets.front(), cluster);
  if (!plan && plan.error().code != Errc::refused) problems.add(place, to_string(plan.error()));
}

// A typed confirmation covers one supervised fault, not a random draw.
void check_pick(const SoakPick& pick, const Cluster& cluster, ScenarioProblems& problems) {
  const FaultType* type = find_fault(pick.fault);
  if (type == nullptr || !resolve_targets(pick.on, cluster)) return;
  if (!type->destructive || cluster.disposable)
    return check_is_valid(pick.as_step(), pick.place, cluster, problems);
  problems.add(
      pick.place,
      pick.fault + " may destroy data: a soak picks it only on a cluster marked `disposable: true`",
      Errc::refused);
}

}  // namespace

Status check_fault_plans(const Scenario& scenario, const Cluster& cluster) {
  ScenarioProblems problems(scenario.source);
  for (FaultStep step : scenario.faults) {
    // Only the nodes know their daemons.
    if (step.for_each == ForEach::daemon) step.params["unit"].text = "any.service";
    ERNSTFALL_TRY(const Selector selector, parse_selector(step.on, cluster));
    std::vector<Error> wrong;
    for (const std::string& target : selector.candidates)
      if (auto plan = plan_offline(step, target, cluster); !plan)
        wrong.push_back(std::move(plan.error()));
    // The node is known only at run time, and the fault may be valid for it.
    if (selector.asks_nodes() && wrong.size() < selector.candidates.size()) continue;
    for (const Error& error : wrong)
      problems.add(error.code == Errc::refused ? step.on_place : step.place, to_string(error),
                   error.code);
  }
  // The harmless end was tried with the faults; the other one may be beyond what the fault can do.
  if (const auto& threshold = scenario.threshold) {
    const Scenario worst =
        scenario_at(scenario, threshold->more_is_worse ? threshold->to : threshold->from);
    check_is_valid(worst.faults[static_cast<std::size_t>(threshold->fault) - 1], threshold->place,
                   cluster, problems);
  }
  if (scenario.soak)
    for (const SoakPick& pick : scenario.soak->picks) check_pick(pick, cluster, problems);
  ERNSTFALL_CHECK(problems.status());
  return check_fault_pairs(scenario, cluster);
}

}  // namespace ernstfall
