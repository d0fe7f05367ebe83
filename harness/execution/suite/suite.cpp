// suite: the loop over the runs of a suite, and what follows from those that are logged.
#include "harness/execution/suite/suite.h"

#include <algorithm>

#include "harness/execution/suite/levels.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

constexpr int kUselessInARow = 3;

bool useless(const SuiteRun& run, SuiteKind kind) {
  // In a threshold search an unclear level is still a result, unless the run could not begin.
  return run.outcome == TrialOutcome::unclear && (kind == SuiteKind::repeat || run.folder.empty());
}

// Counts back from the latest run.
int useless_in_a_row(const SuiteState& state) {
  int count = 0;
  for (auto run = state.runs.rbegin(); run != state.runs.rend(); ++run) {
    if (run->interrupted || !run->ended) continue;
    if (!useless(*run, state.kind)) break;
    ++count;
  }
  return count;
}

Text last_why(const SuiteState& state) {
  for (auto run = state.runs.rbegin(); run != state.runs.rend(); ++run)
    if (!run->why.empty()) return run->why;
  return Msg::rec_no_reason;
}

SuiteStep next_repeat(const Scenario& scenario, const SuiteState& state,
                      const std::function<Text()>& clear) {
  const int counted = counted_runs(state);
  if (counted >= scenario.repeat.at_most) return {.end = Msg::rec_suite_complete};
  if (scenario.repeat.early_end() && counted >= scenario.repeat.at_least && clear)
    if (const Text answer = clear(); !answer.empty()) return {.end = answer};
  return {scenario_once(scenario)};
}

Result<SuiteStep> next_trial(const Scenario& scenario, const SuiteState& state) {
  ERNSTFALL_TRY(const std::vector<ParamValue> levels, threshold_levels(*scenario.threshold));
  ERNSTFALL_TRY(const ThresholdSearch search, search_of(state, *scenario.threshold, levels));
  const auto level = search.next();
  if (!level) return SuiteStep{.end = Msg::rec_suite_complete};
  return SuiteStep{scenario_at(scenario, levels[*level]), levels[*level].text};
}

// The folder of the run that a crash cut off: the one that no line names.
std::string unlogged_run(const fs::path& suite, const SuiteState& state) {
  std::error_code ec;
  for (const fs::directory_entry& entry : fs::directory_iterator(suite, ec)) {
    std::error_code ignored;
    const std::string name = entry.path().filename().string();
    if (!entry.is_symlink(ignored) && fs::is_regular_file(entry.path() / "meta.json", ignored) &&
        !contains(state.runs, &SuiteRun::folder, name))
      return name;
  }
  return {};
}

Status log_lost_runs(const fs::path& folder, SuiteLog& log, SuiteState& state) {
  for (SuiteRun& run : state.runs) {
    if (run.ended) continue;
    run.folder = unlogged_run(folder, state);
    run.ended = run.interrupted = true;
    run.why = Msg::rec_run_lost;
    ERNSTFALL_CHECK(log.run_end(run));
  }
  return {};
}

}  // namespace

SuiteState with_outcomes(SuiteState state, const std::vector<TrialOutcome>& outcomes) {
  for (std::size_t i = 0; i < std::min(state.runs.size(), outcomes.size()); ++i)
    state.runs[i].outcome = outcomes[i];
  return state;
}

int counted_runs(const SuiteState& state) {
  return static_cast<int>(std::ranges::count_if(state.runs, [](const SuiteRun& run) {
    return run.ended && !run.interrupted && run.outcome != TrialOutcome::unclear;
  }));
}

Result<ThresholdSearch> search_of(const SuiteState& state, const Threshold& threshold,
                                  const std::vector<ParamValue>& levels) {
  ThresholdSearch search(levels.size(), threshold.repeat);
  for (const SuiteRun& run : state.runs) {
    const auto level = std::ranges::find(levels, run.level, &ParamValue::text);
    if (level == levels.end())
      return fail_at(Errc::usage, threshold.place,
                     "threshold: run {} was made at \"{}\", which is none of its levels: expected "
                     "the threshold as it was when the search began, or a new search",
                     run.number, run.level);
    if (run.ended && !run.interrupted)
      search.record(static_cast<std::size_t>(level - levels.begin()), run.outcome);
  }
  return search;
}

Result<SuiteStep> next_step(const Scenario& scenario, const SuiteState& state,
                            const std::function<Text()>& clear) {
  if (useless_in_a_row(state) >= kUselessInARow)
    return SuiteStep{
        std::nullopt, "",
        Text(state.kind == SuiteKind::repeat ? Msg::rec_none_count : Msg::rec_none_began,
             {plain_number(kUselessInARow), inner(last_why(state))})};
  if (scenario.threshold) return next_trial(scenario, state);
  return next_repeat(scenario, state, clear);
}

Result<SuiteState> run_suite(const fs::path& folder, const Scenario& scenario,
                             const SuiteHooks& hooks, const std::stop_token& stop) {
  ERNSTFALL_TRY(SuiteState state, read_suite(folder));
  ERNSTFALL_TRY(SuiteLog log, SuiteLog::open(folder));
  const auto& say = hooks.say;
  if (!state.runs.empty()) {
    ERNSTFALL_CHECK(log.resumed());
    ERNSTFALL_CHECK(log_lost_runs(folder, log, state));
    say(fmt::format("goes on after {} runs", state.runs.size()));
  }
  state = with_outcomes(std::move(state), hooks.judged_again);
  state.end = {};
  while (state.end.empty()) {
    if (stop.stop_requested()) {
      state.end = Msg::rec_stopped_by_user;
      break;
    }
    ERNSTFALL_TRY(const SuiteStep step, next_step(scenario, state, hooks.clear));
    if (!step.scenario) {
      state.end = step.end;
      break;
    }
    SuiteRun run;
    run.number = static_cast<int>(state.runs.size()) + 1;
    run.level = step.level;
    if (scenario.threshold && run.number > 1 &&
        !sleep_until(Deadline::after(scenario.threshold->settle), stop))
      continue;
    if (hooks.must_pause) state.end = hooks.must_pause();
    if (!state.end.empty()) break;
    say(step.level.empty()
            ? fmt::format("run {}", run.number)
            : fmt::format("run {}: {} {}", run.number, scenario.threshold->vary, step.level));
    ERNSTFALL_CHECK(log.run_begin(run));
    ERNSTFALL_TRY(const SuiteRun came, hooks.run(*step.scenario, step));
    run.folder = came.folder;
    run.outcome = came.outcome;
    run.why = came.why;
    run.dirty = came.dirty;
    run.interrupted = came.interrupted && !came.dirty;
    run.ended = true;
    ERNSTFALL_CHECK(log.run_end(run));
    state.runs.push_back(run);
    say(fmt::format("run {}: {}{}{}", run.number, name_of(run.outcome), run.why.empty() ? "" : ": ",
                    run.why.english()));
    if (hooks.after_run) hooks.after_run();
    if (run.dirty) state.end = {Msg::rec_run_dirty, {run.folder}};
  }
  ERNSTFALL_CHECK(log.suite_end(state.end));
  return state;
}

}  // namespace ernstfall
