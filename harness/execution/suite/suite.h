// suite: one scenario run again and again: `repeat`, or the trials of a `threshold`.
//
//   state -> what is next -> log "begin" -> run -> log "end" -> again
//
// The runs themselves come from outside, so that all of this is tested without a cluster. Each run
// ends with every node as before, by itself; one that does not is dirty, and ends the suite at
// once.
//
// Repeats
//   * Only runs that count are counted: not those that started from a sick state, ended early, are
//     inconclusive or dirty. Each says why.
//   * `repeat: 10` ends after ten that count; `repeat: 5..20` also in between, when from five on
//     the answer is clear (hooks.clear; the rule is in harness/analysis/suite/suite_report.h).
//   * Three in a row that do not count end it: the cluster is not fit for this.
// Thresholds: see search.h. Three in a row that could not even begin end it as well.
#pragma once

#include <functional>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/execution/suite/suite_log.h"

namespace ernstfall {

// The next run. Without a scenario the suite is over, and `end` says why.
struct SuiteStep {
  std::optional<Scenario> scenario = {};
  std::string level = {};  // of a threshold
  Text end = {};
};

struct SuiteHooks {
  // Makes one run; its number and level are filled in afterwards. An error ends the suite, so a run
  // that could not begin is returned as unclear, without a folder.
  std::function<Result<SuiteRun>(const Scenario& scenario, const SuiteStep& step)> run;
  // Optional. Says why more repeats are not needed; empty while they are.
  std::function<Text()> clear = {};
  std::function<void(const std::string&)> say = [](const std::string&) {};
  // Optional. Updates the reports.
  std::function<void()> after_run = {};
  // Optional. Says why no run may begin now; the suite then ends, and can be resumed.
  std::function<Text()> must_pause = {};
  // Optional. The outcomes of the earlier runs as the report judges them today, in the log's order.
  std::vector<TrialOutcome> judged_again = {};
};

// The log with other outcomes for its first runs.
SuiteState with_outcomes(SuiteState state, const std::vector<TrialOutcome>& outcomes);
// Finished runs that held or broke.
int counted_runs(const SuiteState& state);
// Replays the logged trials over `levels`, from threshold_levels(). Errc::usage if a trial used
// another level, which means that the range or the resolution has been changed since.
Result<ThresholdSearch> search_of(const SuiteState& state, const Threshold& threshold,
                                  const std::vector<ParamValue>& levels);
Result<SuiteStep> next_step(const Scenario& scenario, const SuiteState& state,
                            const std::function<Text()>& clear);

// Continues from the log until the suite is complete, stopped or dirty. A run that a crash cut off
// is first logged as lost. Fails if the log cannot be written or hooks.run fails.
Result<SuiteState> run_suite(const std::filesystem::path& folder, const Scenario& scenario,
                             const SuiteHooks& hooks, const std::stop_token& stop);

}  // namespace ernstfall
