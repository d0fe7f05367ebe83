// comparison: a comparison as JSON, schema version 1; docs/reference/json.md.
#include "reports/json/parts.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

template <typename T>
ReportJson or_null(const std::optional<T>& value) {
  return value ? ReportJson(*value) : ReportJson(nullptr);
}

ReportJson measure_json(const Measure& measure) {
  ReportJson shift(nullptr);
  if (measure.shift)
    shift = {{"estimate", number_or_null(measure.shift->estimate)},
             {"lower", number_or_null(measure.shift->lower)},
             {"upper", number_or_null(measure.shift->upper)},
             {"confidence", kShiftConfidence}};
  return {{"name", measure.name()},
          {"kind", measure_kind_name(measure.kind)},
          {"unit", measure.is_time() ? "ms" : "count"},
          {"outcome", compare_outcome_name(measure.outcome)},
          {"decides", measure.decides},
          {"better", measure.better},
          {"base", summary_json(measure.base)},
          {"candidate", summary_json(measure.candidate)},
          {"shift", std::move(shift)},
          {"cliffs_delta", or_null(measure.delta)},
          {"p", or_null(measure.p)},
          {"alpha", measure.alpha},
          {"tolerance", measure.tolerance},
          {"rule_out", measure.rule_out},
          {"repeats_enough", or_null(measure.repeats)},
          {"repeats_least", or_null(measure.repeats_least)},
          {"note", measure.note.english()}};
}

ReportJson threshold_json(const std::optional<ThresholdShift>& shift) {
  if (!shift) return nullptr;
  const auto level = [](const std::string& text) {
    return text.empty() ? ReportJson(nullptr) : ReportJson(text);
  };
  const auto side = [&level](const ThresholdSide& one) {
    if (one.suite_id.empty()) return ReportJson(nullptr);
    return ReportJson{{"suite", one.suite_id},        {"end", one.ended},
                      {"last_held", level(one.held)}, {"first_failed", level(one.failed)},
                      {"confirmed", one.confirmed},   {"trials", one.trials}};
  };
  return {{"vary", shift->vary},
          {"fault", shift->fault.english()},
          {"base", side(shift->base)},
          {"candidate", side(shift->candidate)},
          {"earlier_percent",
           {{"lower", or_null(shift->lower_percent)}, {"upper", or_null(shift->upper_percent)}}},
          {"better", shift->better},
          {"note", shift->note.english()}};
}

ReportJson scenario_json(const ScenarioComparison& comparison) {
  ReportJson environment = ReportJson::array();
  for (const EnvironmentDifference& difference : comparison.environment)
    environment.push_back({{"key", difference.key},
                           {"base", difference.base},
                           {"candidate", difference.candidate},
                           {"other_test", difference.other_test}});
  ReportJson measures = ReportJson::array();
  for (const Measure& measure : comparison.measures) measures.push_back(measure_json(measure));
  ReportJson reasons = ReportJson::array();
  for (const Text& reason : comparison.reasons) reasons.push_back(reason.english());
  return {{"scenario", comparison.scenario},
          {"title", comparison.title},
          {"outcome", compare_outcome_name(comparison.outcome)},
          {"reasons", std::move(reasons)},
          {"repeats_enough", or_null(comparison.repeats)},
          {"repeats_least", or_null(comparison.repeats_least)},
          {"base_runs", comparison.base_runs},
          {"candidate_runs", comparison.candidate_runs},
          {"base_left_out", left_out_json(comparison.base_left_out)},
          {"candidate_left_out", left_out_json(comparison.candidate_left_out)},
          {"environment", std::move(environment)},
          {"environment_more", comparison.environment_more},
          {"measures", std::move(measures)},
          {"threshold", threshold_json(comparison.threshold)}};
}

ReportJson tolerance_json(const Tolerance& tolerance) {
  return {{"percent", tolerance.percent}, {"at_least_ms", tolerance.at_least_ms}};
}

}  // namespace

std::string render_comparison_json(const ComparisonReport& report) {
  ReportJson scenarios = ReportJson::array();
  for (const ScenarioComparison& comparison : report.scenarios)
    scenarios.push_back(scenario_json(comparison));
  const CompareSettings& settings = report.settings;
  const ReportJson root{{"schema_version", report.schema_version},
                        {"outcome", compare_outcome_name(report.outcome)},
                        {"base", report.base},
                        {"candidate", report.candidate},
                        {"settings",
                         {{"tolerance", tolerance_json(settings.tolerance)},
                          {"rule_out", tolerance_json(settings.ruled_out())},
                          {"lost_tolerance", settings.lost_tolerance},
                          {"accept_scenario_changes", settings.accept_scenario_changes},
                          {"false_alarms", settings.false_alarms}}},
                        {"scenarios", std::move(scenarios)}};
  return root.dump(2, ' ', false, ReportJson::error_handler_t::replace);
}

}  // namespace ernstfall
