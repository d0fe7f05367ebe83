// gate: runs before and after an upgrade, told apart by their versions.
#include "harness/analysis/gate/gate.h"

#include <algorithm>

#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

bool with_versions(const RunSummary& run, const Versions& versions) {
  const Versions own = versions_of_run(run);
  return !own.empty() && versions_that_differ(own, versions).empty();
}

// It proves something, and its folder is still there.
bool can_be_compared(const RunSummary& run) {
  return run.counts && !run.folder.empty();
}

std::vector<std::string> newest_folders(const std::vector<const RunSummary*>& runs,
                                        const Versions& versions) {
  std::vector<std::string> folders;
  for (const RunSummary* run : runs)
    if (can_be_compared(*run) && with_versions(*run, versions)) folders.push_back(run->folder);
  if (folders.size() > kMaxGateRuns)
    folders.erase(folders.begin(), folders.end() - std::ptrdiff_t{kMaxGateRuns});
  return folders;
}

// The old versions cannot be run again. So runs of an earlier form of the scenario stand in, and the
// comparison says whether that was another test.
std::vector<std::string> runs_before_upgrade(const Scenario& scenario,
                                             const std::vector<RunSummary>& past,
                                             const Versions& versions) {
  std::vector<std::string> folders = newest_folders(proofs_of(scenario, past, versions), versions);
  if (!folders.empty()) return folders;
  std::vector<const RunSummary*> namesakes;
  for (const RunSummary& run : past)
    if (run.scenario == scenario.name) namesakes.push_back(&run);
  return newest_folders(namesakes, versions);
}

}  // namespace

bool is_for_gate(const Scenario& scenario, const std::vector<std::string>& named,
                 const NightChoice& nightly) {
  if (scenario.is_suite()) return false;
  return named.empty() ? nightly.takes(scenario) : contains(named, scenario.name);
}

std::optional<std::string> GatePlan::next_missing(std::size_t repeats) const {
  const auto fewest =
      std::ranges::min_element(scenarios, [](const GateScenario& one, const GateScenario& other) {
        return one.now.size() < other.now.size();
      });
  if (fewest == scenarios.end() || fewest->now.size() >= repeats) return std::nullopt;
  return fewest->name;
}

GatePlan plan_gate(const std::vector<Scenario>& scenarios, const std::vector<RunSummary>& past,
                   const Versions& today, const std::string& primary) {
  GatePlan plan;
  const auto wanted = [&scenarios](const RunSummary& run) {
    return can_be_compared(run) && contains(scenarios, &Scenario::name, run.scenario);
  };
  const auto before = std::find_if(past.rbegin(), past.rend(), [&](const RunSummary& run) {
    return wanted(run) && !versions_that_differ(versions_of_run(run), today).empty();
  });
  const Versions versions = before == past.rend() ? Versions() : versions_of_run(*before);
  plan.changes = versions_that_differ(versions, today);
  // Runs in the other direction show that there was an upgrade, but are no base for a comparison.
  std::vector<RunSummary> alike = past;
  std::erase_if(alike, [&primary](const RunSummary& run) { return !had_primary(run, primary); });
  for (const Scenario& scenario : scenarios)
    plan.scenarios.push_back({scenario.name,
                              plan.upgraded() ? runs_before_upgrade(scenario, alike, versions)
                                              : std::vector<std::string>(),
                              newest_folders(proofs_of(scenario, alike, today), today)});
  return plan;
}

void judge_gate(GateReport& gate) {
  const bool enough = !gate.plan.scenarios.empty() && !gate.plan.next_missing(gate.repeats);
  if (!gate.may_be_touched())
    gate.outcome =
        gate.check.verdict() == LintOutcome::State::found ? Verdict::fail : Verdict::unknown;
  else if (gate.trial && gate.is_held_by_trial())
    gate.outcome = gate.trial->verdict;
  else if (gate.comparison)
    gate.outcome = gate.comparison->outcome;
  else
    gate.outcome = !gate.plan.upgraded() && enough ? Verdict::pass : Verdict::unknown;
}

}  // namespace ernstfall
