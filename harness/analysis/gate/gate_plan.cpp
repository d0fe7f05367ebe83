// gate_plan: runs before and after a change, told apart by what they were made on.
#include <algorithm>

#include "harness/analysis/compare/judge.h"
#include "harness/analysis/gate/gate.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

using GateRuns = std::vector<const RunSummary*>;  // the newest first

// It proves something, and its folder is still there.
bool can_be_compared(const RunSummary& run) {
  return run.counts && !run.folder.empty();
}

// It does not count, but a repeat that goes well must not hide it.
bool has_broken_off(const RunSummary& run) {
  return !run.counts && run.verdict >= RunVerdict::violated;
}

// Packages can change every night, so the runs of one earlier state may be too few. Older states
// then add theirs.
GateRuns latest_states(const GateRuns& earlier, std::size_t wanted) {
  GateRuns runs;
  for (const RunSummary* run : earlier) {
    if (runs.size() == kMaxGateRuns) break;
    if (runs.size() >= wanted &&
        installed_part(run->settings->values) != installed_part(runs.back()->settings->values))
      break;
    runs.push_back(run);
  }
  return runs;
}

struct GateSides {
  GateRuns before;
  GateRuns now;
};

// The old versions cannot be run again. So runs of an earlier form of the scenario stand in for
// them, and the comparison says whether that was another test.
GateSides sides_of(const GateRuns& namesakes, const Scenario* scenario, const Installed& today,
                   std::size_t repeats) {
  std::map<const RunSettings*, bool> fits;  // hundreds of runs share their settings
  const auto is_this_test = [&](const RunSummary* run) {
    const auto [known, is_new] = fits.try_emplace(run->settings.get());
    if (is_new)
      known->second = scenario != nullptr
                          ? is_made_of(*run, *scenario)
                          : run->settings->test == namesakes.front()->settings->test;
    return known->second;
  };
  const auto is_of_today = [&today](const RunSummary* run) { return today.is_that_of(*run); };
  GateSides sides{where(namesakes, std::not_fn(is_of_today)),
                  where(where(namesakes, is_of_today), is_this_test)};
  sides.before = latest_states(sides.before, repeats);
  if (GateRuns same = where(sides.before, is_this_test); !same.empty())
    sides.before = std::move(same);
  sides.now.resize(std::min(sides.now.size(), kMaxGateRuns));
  return sides;
}

void take_side(const GateRuns& runs, Argv& folders, std::size_t& violated) {
  for (const RunSummary* run : runs) {
    folders.insert(folders.begin(), run->folder);
    if (run->verdict == RunVerdict::violated) ++violated;
  }
}

}  // namespace

bool GateScenario::has_base(std::size_t repeats) const {
  return !before.empty() && before.size() >= std::min(repeats, fewest_runs());
}

std::optional<std::string> GatePlan::next_missing() const {
  const GateScenario* fewest = nullptr;
  for (const GateScenario& one : scenarios)
    if (one.is_wanted && one.now.size() < (fewest != nullptr ? fewest->now.size() : repeats))
      fewest = &one;
  return fewest != nullptr ? std::optional(fewest->name) : std::nullopt;
}

GatePlan plan_gate(const std::vector<Scenario>& scenarios, const std::vector<RunSummary>& past,
                   const Installed& today, std::size_t repeats, const std::string& primary) {
  // Runs in the other direction are no base for a comparison.
  const GateRuns faults = newest(past, past.size(), [&primary](const RunSummary& run) {
    return can_be_compared(run) && !run.rehearsal && run.scenario != kUpgradeTrialTag &&
           had_primary(run, primary);
  });
  std::map<std::string, GateRuns> by_name = group_by(faults, &RunSummary::scenario);
  Argv names = pluck(scenarios, &Scenario::name);
  for (const RunSummary* run : faults)
    if (today.is_that_of(*run)) add_once(names, run->scenario);

  GatePlan plan;
  plan.repeats = repeats;
  const RunSummary* since = nullptr;
  for (const std::string& name : names) {
    const Scenario* wanted = find_by(scenarios, &Scenario::name, name);
    const GateSides sides = sides_of(by_name[name], wanted, today, repeats);
    GateScenario& one = plan.scenarios.emplace_back(GateScenario{name, wanted != nullptr});
    take_side(sides.before, one.before, one.violated_before);
    take_side(sides.now, one.now, one.violated_now);
    one.violated_now +=
        newest(past, past.size(), [&](const RunSummary& run) {
          return run.scenario == name && has_broken_off(run) && today.is_that_of(run);
        }).size();
    if (one.is_wanted && !sides.before.empty())
      since = std::max(since, sides.before.front(), std::less());
  }
  if (since == nullptr) {
    const GateRuns any = newest(
        past, 1, [&today](const RunSummary& run) { return run.counts && !today.is_that_of(run); });
    if (any.empty()) return plan;
    since = any.front();
  }
  plan.changes = today.changes_since(*since);
  plan.since_utc = since->started_utc;
  plan.since_lacks_inventory = !has_inventory(*since);
  return plan;
}

GateRehearsal rehearsal_for_gate(const RunSummary& run, GateRehearsal::State state) {
  return {state,
          !run.counts                       ? Verdict::unknown
          : run.verdict == RunVerdict::pass ? Verdict::pass
                                            : Verdict::fail,
          run.why, run.folder};
}

GateRehearsal earlier_rehearsal(const std::vector<RunSummary>& past, const Installed& today) {
  const GateRuns found = newest(past, 1, [&today](const RunSummary& run) {
    return run.counts && run.rehearsal && today.is_that_of(run);
  });
  if (found.empty()) return {};
  return rehearsal_for_gate(*found.front(), GateRehearsal::State::earlier);
}

}  // namespace ernstfall
