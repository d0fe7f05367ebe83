// comparison: the rules that call two sets of runs a regression, no regression, or not enough runs.
#include "harness/analysis/compare/comparison.h"

#include <fmt/core.h>

#include <algorithm>
#include <map>

#include "harness/analysis/compare/judge.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

constexpr std::size_t kMaxDifferencesListed = 60;

// From the measures, excluded runs and test differences.
void conclude(ScenarioComparison& result, const CompareSettings& settings, bool other_test) {
  result.outcome = Verdict::pass;
  for (const Measure& measure : result.measures) {
    const bool is_open = measure.outcome == Verdict::unknown && measure.decides;
    if (measure.outcome != Verdict::fail && !is_open) continue;
    result.outcome = merge(result.outcome, measure.outcome);
    result.reasons.push_back(labelled(measure.words(), measure.note));
    result.repeats = std::max(result.repeats, measure.repeats);
    result.repeats_least = std::max(result.repeats_least, measure.repeats_least);
  }
  for (const RunFinding& out : result.candidate_left_out)
    if (out.run->may_hide) {
      result.outcome = merge(result.outcome, Verdict::unknown);
      result.reasons.push_back(Text(Msg::cmp_may_hide, {out.run->run_id}));
    }
  if (!other_test || settings.accept_scenario_changes) return;
  result.outcome = Verdict::unknown;
  result.reasons.insert(result.reasons.begin(), Msg::cmp_other_test);
}

ScenarioComparison compare_scenario(const std::string& name, const Rows& base,
                                    const Rows& candidate, const CompareSettings& settings,
                                    double alpha) {
  ScenarioComparison result;
  result.scenario = name;
  for (const Rows* side : {&candidate, &base})
    for (const Row& run : *side)
      if (!run->title.empty()) result.title = run->title;
  result.environment = environment_differences(environments_of(readable(base)),
                                               environments_of(readable(candidate)));
  const bool other_test =
      std::ranges::any_of(result.environment, &EnvironmentDifference::other_test);
  if (result.environment.size() > kMaxDifferencesListed) {
    result.environment_more = result.environment.size() - kMaxDifferencesListed;
    result.environment.resize(kMaxDifferencesListed);
  }
  result.base_left_out = left_out(base);
  result.candidate_left_out = left_out(candidate);
  result.base_runs = base.size() - result.base_left_out.size();
  result.candidate_runs = candidate.size() - result.candidate_left_out.size();
  result.measures = judge_measures(counted(base), counted(candidate), settings, alpha);
  for (Measure& measure : invariants_of(base, candidate))
    result.measures.insert(result.measures.begin() + 3, std::move(measure));
  conclude(result, settings, other_test);
  if (base.empty() || candidate.empty())
    result.reasons.insert(result.reasons.begin(),
                          base.empty() ? Msg::cmp_base_none : Msg::cmp_candidate_none);
  return result;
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

void add_scenario(ComparisonReport& report, ScenarioComparison scenario) {
  report.outcome =
      report.scenarios.empty() ? scenario.outcome : merge(report.outcome, scenario.outcome);
  report.scenarios.push_back(std::move(scenario));
}

ComparisonReport compare_runs(const Rows& base, const Rows& candidate,
                              const CompareSettings& settings) {
  ComparisonReport report;
  report.settings = settings;
  std::map<std::string, std::pair<Rows, Rows>> sides;
  for (const Row& run : base) sides[run->scenario].first.push_back(run);
  for (const Row& run : candidate) sides[run->scenario].second.push_back(run);
  for (const auto& [name, runs] : sides)
    add_scenario(report,
                 compare_scenario(name, runs.first, runs.second, settings,
                                  settings.false_alarms / static_cast<double>(sides.size())));
  return report;
}

}  // namespace ernstfall
