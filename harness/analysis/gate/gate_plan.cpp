// gate_plan: runs before and after a change, told apart by what they were made on.
#include <algorithm>
#include <set>

#include "harness/analysis/compare/judge.h"
#include "harness/analysis/gate/gate.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

using GateRuns = std::vector<const RunSummary*>;  // the newest first

// It proves something, and its folder is still there.
bool can_be_compared(const RunSummary* run) {
  return run->counts && !run->folder.empty();
}

// Whether a gate has found the run worse than before, and no later gate has let it pass.
class Refusals {
 public:
  explicit Refusals(const std::vector<PastGate>& gates) {
    for (const PastGate& gate : gates) {
      names_.insert(gate.worse_runs.begin(), gate.worse_runs.end());
      for (const std::string& name : gate.passed_runs) names_.erase(name);
    }
  }
  bool has(const RunSummary& run) const {
    return names_.contains(std::filesystem::path(run.run_id).filename().string());
  }

 private:
  std::set<std::string> names_;
};

// Nightly runs go on after a STOP, so all runs on the refused inventory are ruled out as a base.
GateRuns without_refused_states(GateRuns runs, const Refusals& refusals) {
  for (const RunSummary* refused :
       where(runs, [&refusals](const RunSummary* run) { return refusals.has(*run); })) {
    const Installed state = Installed::under(*refused);
    std::erase_if(runs, [&state](const RunSummary* run) { return state.is_that_of(*run); });
  }
  return runs;
}

// Packages can change every night, so the runs of one earlier state may be too few. Older states
// then add theirs.
GateRuns latest_states(const GateRuns& earlier, std::size_t wanted) {
  GateRuns runs;
  for (const RunSummary* run : earlier) {
    if (runs.size() == kMaxGateRuns) break;
    if (runs.size() >= wanted && !Installed::under(*runs.back()).is_that_of(*run)) break;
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
                   std::size_t repeats, const Refusals& refusals) {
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
  sides.before = latest_states(without_refused_states(sides.before, refusals), repeats);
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

// `all`: the scenario's runs, also those that do not count. A good repeat hides none of them.
void take_failures(GateScenario& one, const GateRuns& all, const GateRuns& base,
                   const Installed& today) {
  const GateRuns now = where(all, [&today](const RunSummary* run) {
    return run->verdict >= RunVerdict::violated && today.is_that_of(*run);
  });
  GateRuns excusing = where(now, [](const RunSummary* run) { return is_accepted(run->accepted); });
  excusing.insert(excusing.end(), base.begin(), base.end());
  for (const RunSummary* run : now) {
    if (!run->counts) ++one.violated_now;
    const Argv broken = run->broken_invariants();
    for (const std::string& check : run->failed) {
      const auto has_it = [&check](const RunSummary* old) { return contains(old->failed, check); };
      if (contains(broken, check))
        add_once(one.broken_invariants, check);
      else if (std::ranges::none_of(excusing, has_it))
        add_once(one.newly_failed, check);
    }
  }
}

// A further change alone does not mend what has spoken against the one before it.
bool awaits_repeat(const GateRuns& all, const Installed& today, const Refusals& refusals) {
  const GateRuns telling = where(
      all, [](const RunSummary* run) { return run->counts || !run->broken_invariants().empty(); });
  const auto is_of_today = [&today](const RunSummary* run) { return today.is_that_of(*run); };
  if (telling.empty() || std::ranges::any_of(telling, is_of_today)) return false;
  const Installed last = Installed::under(*telling.front());
  return std::ranges::any_of(telling, [&](const RunSummary* run) {
    return (refusals.has(*run) || !run->broken_invariants().empty()) && last.is_that_of(*run);
  });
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

GatePlan plan_gate(const std::vector<Scenario>& scenarios, const RunTable& table,
                   const Installed& today, std::size_t repeats, const std::string& primary) {
  const std::vector<RunSummary>& past = table.runs;
  const Refusals refusals(table.gates);
  const GateRuns faults = newest(past, past.size(), [](const RunSummary& run) {
    return !run.rehearsal && run.scenario != kUpgradeTrialTag;
  });
  std::map<std::string, GateRuns> by_name = group_by(faults, &RunSummary::scenario);
  Argv names = pluck(scenarios, &Scenario::name);
  for (const RunSummary* run : faults) add_once(names, run->scenario);

  GatePlan plan;
  plan.repeats = repeats;
  const RunSummary* since = nullptr;
  for (const std::string& name : names) {
    const Scenario* wanted = find_by(scenarios, &Scenario::name, name);
    const GateSides sides = sides_of(where(forerunners_of(name, past, primary), can_be_compared),
                                     wanted, today, repeats, refusals);
    GateScenario one{name, wanted != nullptr};
    take_side(sides.before, one.before, one.violated_before);
    take_side(sides.now, one.now, one.violated_now);
    take_failures(one, by_name[name], sides.before, today);
    one.awaits_repeat = awaits_repeat(by_name[name], today, refusals);
    if (one.is_wanted && !sides.before.empty() &&
        (since == nullptr || sides.before.front()->started_utc > since->started_utc))
      since = sides.before.front();
    if (one.is_wanted || !one.now.empty() || one.awaits_repeat || one.violated_now > 0 ||
        !one.broken_invariants.empty() || !one.newly_failed.empty())
      plan.scenarios.push_back(std::move(one));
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
