// comparison: a comparison as JSON, schema version 1; docs/reference/json.md.
#include "harness/analysis/compare/comparison.h"

#include "reports/json/parts.h"

namespace ernstfall {
namespace {

OrderedJson measure_json(const Measure& measure) {
  OrderedJson shift(nullptr);
  if (measure.shift)
    shift = {{"estimate", measure.shift->estimate},
             {"lower", measure.shift->lower},
             {"upper", measure.shift->upper},
             {"confidence", kShiftConfidence}};
  return {{"name", measure.name()},
          {"kind", measure_kind_name(measure.kind)},
          {"unit", measure.is_time() ? "ms" : "count"},
          {"outcome", compare_outcome_name(measure.outcome)},
          {"decides", measure.decides},
          {"better", measure.better},
          {"after_test", measure.after_test},
          {"base", measure.base},
          {"candidate", measure.candidate},
          {"shift", std::move(shift)},
          {"cliffs_delta", or_null(measure.delta)},
          {"p", or_null(measure.p)},
          {"alpha", measure.alpha},
          {"tolerance", measure.tolerance},
          {"rule_out", measure.rule_out},
          {"repeats_enough", or_null(measure.repeats)},
          {"repeats_least", or_null(measure.repeats_least)},
          {"note", measure.note}};
}

OrderedJson threshold_json(const std::optional<ThresholdShift>& shift) {
  if (!shift) return nullptr;
  const auto side = [](const ThresholdSide& one) {
    if (one.suite_id.empty()) return OrderedJson();
    return OrderedJson{{"suite", one.suite_id},          {"end", one.ended},
                       {"last_held", or_null(one.held)}, {"first_failed", or_null(one.failed)},
                       {"confirmed", one.confirmed},     {"trials", one.trials}};
  };
  return {{"vary", shift->vary},
          {"fault", shift->fault},
          {"base", side(shift->base)},
          {"candidate", side(shift->candidate)},
          {"earlier_percent",
           {{"lower", or_null(shift->lower_percent)}, {"upper", or_null(shift->upper_percent)}}},
          {"better", shift->better},
          {"note", shift->note}};
}

OrderedJson scenario_json(const ScenarioComparison& comparison) {
  OrderedJson environment = OrderedJson::array();
  for (const EnvironmentDifference& difference : comparison.environment)
    environment.push_back({{"key", difference.key},
                           {"base", difference.base},
                           {"candidate", difference.candidate},
                           {"other_test", difference.other_test}});
  return {{"scenario", comparison.scenario},
          {"title", comparison.title},
          {"outcome", compare_outcome_name(comparison.outcome)},
          {"reasons", comparison.reasons},
          {"repeats_enough", or_null(comparison.repeats)},
          {"repeats_least", or_null(comparison.repeats_least)},
          {"base_runs", comparison.base_runs},
          {"candidate_runs", comparison.candidate_runs},
          {"base_left_out", comparison.base_left_out},
          {"candidate_left_out", comparison.candidate_left_out},
          {"environment", std::move(environment)},
          {"environment_more", comparison.environment_more},
          {"measures", json_list(comparison.measures, measure_json)},
          {"threshold", threshold_json(comparison.threshold)}};
}

OrderedJson tolerance_json(const Tolerance& tolerance) {
  return {{"percent", tolerance.percent}, {"at_least_ms", tolerance.at_least_ms}};
}

}  // namespace

std::string render_json(const ComparisonReport& report, const View& /*view*/) {
  const CompareSettings& settings = report.settings;
  const OrderedJson root{{"schema_version", report.schema_version},
                         {"outcome", compare_outcome_name(report.outcome)},
                         {"base", report.base},
                         {"candidate", report.candidate},
                         {"settings",
                          {{"tolerance", tolerance_json(settings.tolerance)},
                           {"rule_out", tolerance_json(settings.ruled_out())},
                           {"lost_tolerance", settings.lost_tolerance},
                           {"accept_scenario_changes", settings.accept_scenario_changes},
                           {"false_alarms", settings.false_alarms}}},
                         {"scenarios", json_list(report.scenarios, scenario_json)}};
  return dump_json(root, 2);
}

}  // namespace ernstfall
