// plan: picks scenarios for the faults that a class rests on.
#include "reports/analysis/assess/plan.h"

#include <algorithm>

#include "harness/core/lists.h"
#include "harness/faults/fault.h"
#include "harness/suite/shortest_run.h"

namespace ernstfall {
namespace {

void add_scenario(AssessPlan& plan, const Scenario& scenario, std::size_t need) {
  const auto known = std::ranges::find(plan.scenarios, &scenario, &PlannedScenario::scenario);
  if (known != plan.scenarios.end()) {
    known->needs.push_back(need);
    return;
  }
  plan.scenarios.push_back({&scenario, {need}, shortest_run(scenario)});
}

}  // namespace

AssessedRun as_run(const Scenario& scenario, const Cluster& cluster) {
  AssessedRun run;
  run.cluster = cluster;
  run.scenario = scenario;
  run.run.report.soak = scenario.soak.has_value();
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
      run.run.report.faults.push_back(std::move(fault));
    }
  }
  return run;
}

Result<AssessPlan> plan_assessment(const std::vector<Scenario>& scenarios, const Cluster& cluster) {
  AssessPlan plan;
  ERNSTFALL_TRY(plan.needs, needs_of(cluster));
  std::vector<AssessedRun> runs;
  for (const Scenario& scenario : scenarios) runs.push_back(as_run(scenario, cluster));
  for (std::size_t need = 0; need < plan.needs.size(); ++need) {
    std::vector<const Scenario*> fitting;
    for (std::size_t i = 0; i < runs.size(); ++i)
      if (is_run_of(runs[i], plan.needs[need])) fitting.push_back(&scenarios[i]);
    if (fitting.empty()) {
      plan.missing.push_back(need);
      continue;
    }
    const bool tagged = std::ranges::any_of(
        fitting, [](const Scenario* s) { return contains(s->tags, kAssessTag); });
    if (!tagged) fitting.resize(1);
    for (const Scenario* scenario : fitting)
      if (!tagged || contains(scenario->tags, kAssessTag)) add_scenario(plan, *scenario, need);
  }
  return plan;
}

}  // namespace ernstfall
