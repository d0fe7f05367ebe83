// comparison: the rules that call two sets of runs a regression, no regression, or not enough runs.
#include "harness/analysis/compare/comparison.h"

#include <fmt/core.h>

#include <algorithm>
#include <set>

#include "harness/analysis/compare/judge.h"
#include "harness/analysis/compare/rates.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/named.h"

namespace ernstfall {
namespace {

constexpr std::array<Named<CompareOutcome>, 3> kCompareOutcomes{{
    {CompareOutcome::no_regression, "no-regression", Msg::cmp_no_regression},
    {CompareOutcome::regression, "regression", Msg::cmp_regression},
    {CompareOutcome::unknown, "unknown", Msg::cmp_unknown},
}};

constexpr std::size_t kMaxDifferencesListed = 60;

// Splits a side into what counts and what does not.
std::vector<const RunReport*> counted(const std::vector<const StoredRun*>& runs,
                                      std::vector<LeftOutRun>& out) {
  std::vector<const RunReport*> reports;
  for (const StoredRun* run : runs) {
    if (auto why = left_out(*run))
      out.push_back(std::move(*why));
    else
      reports.push_back(&run->report);
  }
  return reports;
}

std::vector<const Environment*> environments_of(const std::vector<const StoredRun*>& runs) {
  std::vector<const Environment*> all;
  for (const StoredRun* run : runs)
    if (run->problem.empty()) all.push_back(&run->environment);
  return all;
}

// From the measures, excluded runs and test differences.
void conclude(ScenarioComparison& result, const CompareSettings& settings, bool other_test) {
  bool regression = false;
  bool unknown = false;
  for (const Measure& measure : result.measures) {
    if (measure.outcome == CompareOutcome::regression) {
      regression = true;
      result.reasons.push_back(labelled(measure.words(), measure.note));
    }
    if (measure.outcome != CompareOutcome::unknown || !measure.decides) continue;
    unknown = true;
    result.reasons.push_back(labelled(measure.words(), measure.note));
    if (measure.repeats) result.repeats = std::max(result.repeats.value_or(0), *measure.repeats);
    if (measure.repeats_least)
      result.repeats_least = std::max(result.repeats_least.value_or(0), *measure.repeats_least);
  }
  for (const LeftOutRun& run : result.candidate_left_out)
    if (run.may_hide) {
      unknown = true;
      result.reasons.push_back(Text(Msg::cmp_may_hide, {run.run_id}));
    }
  result.outcome = regression ? CompareOutcome::regression
                   : unknown  ? CompareOutcome::unknown
                              : CompareOutcome::no_regression;
  if (!other_test || settings.accept_scenario_changes) return;
  result.outcome = CompareOutcome::unknown;
  result.reasons.insert(result.reasons.begin(), Msg::cmp_other_test);
}

ScenarioComparison compare_scenario(const std::string& name,
                                    const std::vector<const StoredRun*>& base,
                                    const std::vector<const StoredRun*>& candidate,
                                    const CompareSettings& settings, double alpha) {
  ScenarioComparison result;
  result.scenario = name;
  for (const auto* side : {&candidate, &base})
    for (const StoredRun* run : *side)
      if (!run->report.title.empty()) result.title = run->report.title;
  result.environment = environment_differences(environments_of(base), environments_of(candidate));
  const bool other_test =
      std::ranges::any_of(result.environment, &EnvironmentDifference::other_test);
  if (result.environment.size() > kMaxDifferencesListed) {
    result.environment_more = result.environment.size() - kMaxDifferencesListed;
    result.environment.resize(kMaxDifferencesListed);
  }
  const auto base_reports = counted(base, result.base_left_out);
  const auto candidate_reports = counted(candidate, result.candidate_left_out);
  result.base_runs = base_reports.size();
  result.candidate_runs = candidate_reports.size();
  std::vector<MeasureValues> values = measures_of(base_reports, candidate_reports);
  add_unseen_outages(values.front(), base_reports, candidate_reports);
  result.measures = judge_measures(values, settings, alpha);
  for (Measure& measure : result.measures)
    if (measure.kind == MeasureKind::loss)
      weigh_write_rates(measure, base_reports, candidate_reports);
  for (Measure& measure : invariants_of(base, candidate))
    result.measures.insert(result.measures.begin() + 3, std::move(measure));
  conclude(result, settings, other_test);
  if (base.empty() || candidate.empty())
    result.reasons.insert(result.reasons.begin(),
                          base.empty() ? Msg::cmp_base_none : Msg::cmp_candidate_none);
  return result;
}

std::vector<const StoredRun*> runs_of(const std::vector<StoredRun>& side,
                                      const std::string& scenario) {
  std::vector<const StoredRun*> runs;
  for (const StoredRun& run : side)
    if (run.report.scenario == scenario) runs.push_back(&run);
  return runs;
}

}  // namespace

double Tolerance::of(double base_ms) const {
  return std::max(at_least_ms, percent / 100 * base_ms);
}

Tolerance CompareSettings::ruled_out() const {
  return rule_out.value_or(Tolerance{3 * tolerance.percent, 3 * tolerance.at_least_ms});
}

Result<Tolerance> parse_tolerance(std::string_view text) {
  Tolerance tolerance;
  const std::vector<std::string> parts = split(text, ',');
  const auto shares = std::ranges::count_if(
      parts, [](const std::string& part) { return !part.empty() && part.back() == '%'; });
  if (parts.size() > 2 || (parts.size() == 2 && shares != 1))
    return fail(Errc::usage, "\"{}\": expected e.g. 10%, 2s or 10%,250ms", text);
  for (const std::string& part : parts) {
    if (!part.empty() && part.back() == '%') {
      ERNSTFALL_TRY(tolerance.percent, parse_percent(part));
    } else {
      ERNSTFALL_TRY(const Nanos time, parse_duration(part));
      tolerance.at_least_ms = to_ms(time.count());
    }
  }
  return tolerance;
}

Text tolerance_text(const Tolerance& tolerance) {
  const DurationValue least{tolerance.at_least_ms};
  if (tolerance.percent <= 0) return {Msg::name_only, {least}};
  const FigureValue share{fmt::format("{:g} %", tolerance.percent)};
  if (tolerance.at_least_ms <= 0) return {Msg::name_only, {share}};
  return {Msg::cmp_tolerance_both, {share, least}};
}

std::string_view compare_outcome_name(CompareOutcome outcome) {
  return named(kCompareOutcomes, outcome).name;
}

Text compare_outcome_text(CompareOutcome outcome) {
  return named(kCompareOutcomes, outcome).words;
}

ExitCode exit_code_for(CompareOutcome outcome) {
  switch (outcome) {
    case CompareOutcome::no_regression:
      return ExitCode::pass;
    case CompareOutcome::regression:
      return ExitCode::violated;
    case CompareOutcome::unknown:
      return ExitCode::inconclusive;
  }
  return ExitCode::internal;
}

void add_scenario(ComparisonReport& report, ScenarioComparison scenario) {
  if (report.scenarios.empty()) report.outcome = CompareOutcome::no_regression;
  const CompareOutcome outcome = scenario.outcome;
  if (outcome == CompareOutcome::regression ||
      (outcome == CompareOutcome::unknown && report.outcome == CompareOutcome::no_regression))
    report.outcome = outcome;
  report.scenarios.push_back(std::move(scenario));
}

ComparisonReport compare_runs(const std::vector<StoredRun>& base,
                              const std::vector<StoredRun>& candidate,
                              const CompareSettings& settings) {
  ComparisonReport report;
  report.settings = settings;
  std::set<std::string> names;
  for (const auto* side : {&base, &candidate})
    for (const StoredRun& run : *side) names.insert(run.report.scenario);
  if (names.empty()) return report;
  const double alpha = settings.false_alarms / static_cast<double>(names.size());
  for (const std::string& name : names)
    add_scenario(report, compare_scenario(name, runs_of(base, name), runs_of(candidate, name),
                                          settings, alpha));
  return report;
}

}  // namespace ernstfall
