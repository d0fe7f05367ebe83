// plan: picks scenarios for the faults that a class rests on.
#include "harness/analysis/assess/plan.h"

#include <algorithm>

#include "harness/analysis/assess/everyday.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

void add_scenario(AssessPlan& plan, const Scenario& scenario, std::size_t need) {
  const auto known = std::ranges::find(plan.scenarios, &scenario, &PlannedScenario::scenario);
  if (known != plan.scenarios.end()) {
    known->needs.push_back(need);
    return;
  }
  plan.scenarios.push_back({&scenario, {need}});
}

}  // namespace

RunRow as_run(const Scenario& scenario, const Cluster& cluster) {
  RunRow run;
  run.made_with = std::make_shared<MadeWith>(MadeWith{{}, cluster, scenario});
  run.soak = scenario.soak.has_value();
  TimeNs next{};
  for (const FaultStep& step : scenario.faults) {
    const TimeNs begin = step.at ? step.at->count() : next;
    const TimeNs end = begin + step.hold.count();
    next = std::max(next, end);
    auto selector = parse_selector(step.on, cluster);
    if (!selector) continue;
    // One of them, whichever it is then.
    if (selector->asks_nodes()) selector->candidates.resize(1);
    for (const std::string& node : selector->candidates) {
      FaultResult fault;
      fault.fault = step.fault;
      if (const FaultType* type = find_fault(step.fault)) fault.traits = type->traits;
      fault.node = node;
      fault.effect_at = begin;
      fault.undone_at = end;
      run.faults.push_back(std::move(fault));
    }
  }
  return run;
}

Result<AssessPlan> plan_assessment(const std::vector<Scenario>& scenarios, const Cluster& cluster) {
  AssessPlan plan;
  ERNSTFALL_TRY(plan.needs, needs_of(cluster));
  std::vector<RunRow> runs;
  for (const Scenario& scenario : scenarios) runs.push_back(as_run(scenario, cluster));
  const auto chosen = [&](const auto& is_fitting) {
    std::vector<const Scenario*> fitting;
    for (std::size_t i = 0; i < runs.size(); ++i)
      if (is_fitting(runs[i])) fitting.push_back(&scenarios[i]);
    std::vector<const Scenario*> tagged = fitting;
    std::erase_if(tagged, [](const Scenario* one) { return !contains(one->tags, kAssessTag); });
    if (tagged.empty() && !fitting.empty()) tagged.push_back(fitting.front());
    return tagged;
  };
  for (std::size_t need = 0; need < plan.needs.size(); ++need) {
    const auto found = chosen([&](const RunRow& run) { return is_run_of(run, plan.needs[need]); });
    if (found.empty()) plan.missing.push_back(need);
    for (const Scenario* scenario : found) add_scenario(plan, *scenario, need);
  }
  for (const EverydayKind kind : everyday_events_of(cluster)) {
    const auto found = chosen([kind](const RunRow& run) { return everyday_kind(run) == kind; });
    if (found.empty()) plan.missing_events.push_back(kind);
    for (const Scenario* scenario : found) plan.scenarios.push_back({scenario, {}, kind});
  }
  return plan;
}

}  // namespace ernstfall
