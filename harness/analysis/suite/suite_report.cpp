// suite_report: runs of a suite, read back one by one and counted.
#include "harness/analysis/suite/suite_report.h"

#include <algorithm>
#include <cmath>

#include "harness/analysis/table/read_rows.h"
#include "harness/execution/suite/levels.h"
#include "harness/execution/suite/suite.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/scenario/stored_scenario.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

// A log with more runs is taken to be damaged.
constexpr std::size_t kMaxRunsInSuite = 2000;

Text load_text(const Scenario& scenario) {
  if (scenario.loads.empty() && !scenario.household) return Msg::suite_load_none;
  Text all;
  if (const auto& household = scenario.household)
    for (const FileKind kind : household->kinds()) {
      if (!all.empty()) all += ", ";
      all += files_text(kind, household->bytes_of(kind));
    }
  for (const LoadSpec& load : scenario.loads) {
    if (!all.empty()) all += ", ";
    all += {Msg::suite_load,
            {load.load, short_number(load.rate_hz), FigureValue{format_bytes(load.size_bytes)}}};
  }
  return all;
}

Text broken_text(const Scenario& scenario) {
  Text parts;
  const auto add = [&parts](const Text& part) { parts = clauses(parts, part); };
  const Expectations& expect = scenario.expect;
  if (expect.rto_max) add({Msg::suite_b_rto, {duration_value(*expect.rto_max)}});
  add({Msg::suite_b_lost, {plain_number(expect.lost_max.value_or(0))}});
  if (expect.redundancy_max)
    add({Msg::suite_b_redundancy, {duration_value(*expect.redundancy_max)}});
  const Threshold& threshold = *scenario.threshold;
  if (threshold.error_rate_percent)
    add({Msg::suite_b_errors, {short_number(*threshold.error_rate_percent)}});
  if (threshold.latency) add({Msg::suite_b_latency, {duration_value(*threshold.latency)}});
  if (scenario.household)
    add({Msg::hh_broken_when, {duration_value(scenario.household->second_copy_max)}});
  add(Msg::suite_b_other);
  return parts;
}

// A run that another scenario made (an edited file, an exchanged folder) proves nothing about this
// one. Only its words may differ.
bool is_run_of_suite(const Scenario& made, const Scenario& scenario, const std::string& level) {
  Scenario expected = scenario_once(scenario);
  if (scenario.threshold) {
    const auto value = parse_param(scenario.threshold->from.kind, level);
    if (!value) return false;
    expected = scenario_at(scenario, *value);
  }
  expected.title = made.title;
  expected.cause = made.cause;
  expected.effect = made.effect;
  expected.tags = made.tags;
  // A suite that an earlier release began has its steps whole.
  return dump_scenario(with_masked_steps(made, {})) ==
         dump_scenario(with_masked_steps(expected, {}));
}

SuiteReport without_runs(const fs::path& folder, const SuiteState& state,
                         const Scenario& scenario) {
  SuiteReport report;
  report.suite_id = folder.filename().string();
  report.kind = state.kind;
  report.scenario = scenario.name;
  report.title = scenario.title;
  report.cause = scenario.cause;
  report.load = load_text(scenario);
  report.cluster = state.cluster;
  report.seed = state.seed;
  report.started_utc = state.started_utc;
  report.program_version = state.program_version;
  report.repeat = scenario.repeat;
  report.end = state.end;
  return report;
}

// A run as the suite's log records it.
SuiteRunResult as_logged(const SuiteRun& logged) {
  SuiteRunResult result;
  result.number = logged.number;
  result.run_id = logged.folder;
  result.level = logged.level;
  result.interrupted = logged.interrupted || !logged.ended;
  result.outcome = TrialOutcome::unclear;
  result.why = logged.ended ? logged.why : Text(Msg::suite_run_not_ended);
  return result;
}

// Adds the run's own result. An interrupted run is not judged, whatever it shows.
void take_row(SuiteRunResult& result, const SuiteRun& logged, const Row& run,
              const Scenario& scenario) {
  Trial trial{TrialOutcome::unclear, run->problem.empty() ? Msg::lo_other_scenario : run->why_not};
  if (run->problem.empty() && is_run_of_suite(run->made_with->scenario, scenario, logged.level)) {
    result.row = run;
    trial = judge_trial(*run, scenario.threshold ? &*scenario.threshold : nullptr);
  }
  if (!result.interrupted) result.outcome = trial.outcome;
  if (!logged.ended || !logged.interrupted) result.why = trial.why;
}

Result<ThresholdReport> threshold_report(const Scenario& scenario, const SuiteState& state) {
  const Threshold& threshold = *scenario.threshold;
  ERNSTFALL_TRY(const std::vector<ParamValue> levels, threshold_levels(threshold));
  ERNSTFALL_TRY(const ThresholdSearch search, search_of(state, threshold, levels));
  const FaultStep& step = scenario.varied_step();
  ThresholdReport report;
  report.vary = threshold.vary;
  report.fault = {Msg::proof_fault, {step.fault, step.on}};
  report.kind = param_kind_title(threshold.from.kind);
  std::erase(report.kind, ' ');  // "bitrate" in threshold.json
  report.log = threshold.log;
  report.more_is_worse = threshold.more_is_worse;
  report.resolution = threshold.resolution;
  report.broken_when = broken_text(scenario);
  report.repeat = threshold.repeat;
  for (std::size_t i = 0; i < levels.size(); ++i)
    report.levels.push_back({levels[i].text, levels[i].number, search.counts()[i]});
  report.result = search.result();
  if (search.next()) report.result.end = SearchEnd::open;
  report.trials = search.trials();
  report.most_trials = search.most_trials();
  return report;
}

bool narrow(const SummedMeasure& measure) {
  if (measure.values.n == 0) return true;  // there is no such thing in this scenario
  if (measure.values.missing > 0 || !measure.median_interval || !measure.values.median)
    return false;
  const Bounds& interval = *measure.median_interval;
  // Never came back, in any run: that is an answer.
  if (std::isinf(interval.upper)) return std::isinf(measure.values.min->upper);
  const double middle = measure.values.median->middle();
  return interval.upper - interval.lower <= std::max(kClearLeastMs, kClearShare * middle);
}

bool all_equal(const SummedMeasure& measure) {
  if (measure.values.n == 0) return true;
  return measure.values.missing == 0 && measure.values.min->lower == measure.values.max->upper;
}

}  // namespace

Text clear_answer(const SuiteReport& report) {
  const std::size_t counted = report.held + report.broke;
  if (counted < kFewestForClear || (report.held > 0 && report.broke > 0)) return {};
  for (const SummedMeasure& measure : report.measures) {
    if (measure.kind == MeasureKind::loss && !all_equal(measure)) return {};
    const bool decides =
        measure.kind == MeasureKind::outage || measure.kind == MeasureKind::redundancy;
    if (decides && !narrow(measure)) return {};
  }
  return {report.broke == 0 ? Msg::rec_clear_held : Msg::rec_clear_violated,
          {plain_number(counted)}};
}

Result<SuiteReport> load_suite(const fs::path& folder, const Catalogue& catalogue) {
  ERNSTFALL_TRY(SuiteState state, read_suite(folder));
  ERNSTFALL_TRY(Scenario scenario, load_stored_scenario(folder, catalogue));
  if (!state.scenario.empty()) scenario.name = state.scenario;
  if (state.runs.size() > kMaxRunsInSuite)
    return fail_at(Errc::corrupt, folder.string(), "more than {} runs", kMaxRunsInSuite);
  if (scenario.threshold.has_value() != (state.kind == SuiteKind::threshold))
    return fail_at(Errc::corrupt, folder.string(), "suite.jsonl and scenario.yaml do not fit");
  SuiteReport report = without_runs(folder, state, scenario);
  std::vector<fs::path> folders;
  for (const SuiteRun& logged : state.runs)
    if (!logged.folder.empty()) folders.push_back(folder / logged.folder);
  const Rows rows = rows_of_folders(folders, catalogue);
  report.dirty = contains(rows, &RunRow::verdict, RunVerdict::dirty);
  Rows judged;
  auto row = rows.begin();
  for (const SuiteRun& logged : state.runs) {
    SuiteRunResult& result = report.runs.emplace_back(as_logged(logged));
    if (!logged.folder.empty()) take_row(result, logged, *row++, scenario);
    if (result.counts()) judged.push_back(result.row);
    ++(!result.counts()                       ? report.not_counted
       : result.outcome == TrialOutcome::held ? report.held
                                              : report.broke);
  }
  if (scenario.threshold) {
    ERNSTFALL_TRY(
        report.threshold,
        threshold_report(scenario,
                         with_outcomes(state, pluck(report.runs, &SuiteRunResult::outcome))));
    return report;
  }
  report.measures = sum_up(judged);
  return report;
}

ExitCode exit_code_for(const SuiteReport& report) {
  if (report.dirty) return ExitCode::dirty;
  if (report.threshold) {
    const SearchEnd end = report.threshold->result.end;
    if (end == SearchEnd::always_broke) return ExitCode::violated;
    return end == SearchEnd::found || end == SearchEnd::never_broke ? ExitCode::pass
                                                                    : ExitCode::inconclusive;
  }
  if (report.broke > 0) return ExitCode::violated;
  return report.held >= static_cast<std::size_t>(report.repeat.at_least) ? ExitCode::pass
                                                                         : ExitCode::inconclusive;
}

}  // namespace ernstfall
