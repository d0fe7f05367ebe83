// comparison: a comparison as JSON, schema version 1; docs/reference/json.md.
#include "reports/json/parts.h"

namespace ernstfall {
namespace {

void median_shift_fields(JsonFields& fields, const Shift& shift) {
  fields("estimate", shift.estimate);
  fields("lower", shift.lower);
  fields("upper", shift.upper);
  fields("confidence", kShiftConfidence);
}

void measure_fields(JsonFields& fields, const Measure& measure) {
  fields("name", measure.name());
  fields("kind", measure.kind);
  fields("unit", measure.is_time() ? "ms" : "count");
  fields("outcome", named(kComparisonVerdicts, measure.outcome).name);
  fields("decides", measure.decides);
  fields("better", measure.better);
  fields("after_test", measure.after_test);
  fields("base", measure.base);
  fields("candidate", measure.candidate);
  fields("shift", measure.shift, median_shift_fields);
  fields("cliffs_delta", measure.delta);
  fields("p", measure.p);
  fields("alpha", measure.alpha);
  fields("tolerance", measure.tolerance);
  fields("rule_out", measure.rule_out);
  fields("repeats_enough", measure.repeats);
  fields("repeats_least", measure.repeats_least);
  fields("note", measure.note);
}

void threshold_side_fields(JsonFields& fields, const ThresholdSide& side) {
  fields("suite", side.suite_id);
  fields("end", side.ended);
  fields.or_null("last_held", side.held);
  fields.or_null("first_failed", side.failed);
  fields("confirmed", side.confirmed);
  fields("trials", side.trials);
}

void threshold_shift_fields(JsonFields& fields, const ThresholdShift& shift) {
  fields("vary", shift.vary);
  fields("fault", shift.fault);
  for (const auto& [key, side] : {std::pair("base", &shift.base), {"candidate", &shift.candidate}})
    fields.only_if(!side->suite_id.empty(), key, *side, threshold_side_fields);
  fields.object("earlier_percent", [&shift](JsonFields& earlier) {
    earlier("lower", shift.lower_percent);
    earlier("upper", shift.upper_percent);
  });
  fields("better", shift.better);
  fields("note", shift.note);
}

void both_sides_fields(JsonFields& fields, const EnvironmentDifference& difference) {
  fields("key", difference.key);
  fields("base", difference.base);
  fields("candidate", difference.candidate);
  fields("other_test", difference.other_test);
}

void compared_scenario_fields(JsonFields& fields, const ScenarioComparison& one) {
  fields("scenario", one.scenario);
  fields("title", one.title);
  fields("outcome", named(kComparisonVerdicts, one.outcome).name);
  fields("reasons", one.reasons);
  fields("repeats_enough", one.repeats);
  fields("repeats_least", one.repeats_least);
  fields("base_runs", one.base_runs);
  fields("candidate_runs", one.candidate_runs);
  fields("base_left_out", one.base_left_out, left_out_fields);
  fields("candidate_left_out", one.candidate_left_out, left_out_fields);
  fields("environment", one.environment, both_sides_fields);
  fields("environment_more", one.environment_more);
  fields("measures", one.measures, measure_fields);
  fields("threshold", one.threshold, threshold_shift_fields);
}

void tolerance_fields(JsonFields& fields, const Tolerance& tolerance) {
  fields("percent", tolerance.percent);
  fields("at_least_ms", tolerance.at_least_ms);
}

void compare_settings_fields(JsonFields& fields, const CompareSettings& settings) {
  fields("tolerance", settings.tolerance, tolerance_fields);
  fields("rule_out", settings.ruled_out(), tolerance_fields);
  fields("lost_tolerance", settings.lost_tolerance);
  fields("accept_scenario_changes", settings.accept_scenario_changes);
  fields("false_alarms", settings.false_alarms);
}

}  // namespace

void left_out_fields(JsonFields& fields, const RunFinding& out) {
  fields("run_id", out.run->run_id);
  fields("why", out.text);
  fields("may_hide", out.run->may_hide);
}

void difference_fields(JsonFields& fields, const EnvironmentDifference& difference) {
  fields("key", difference.key);
  fields("values", difference.base);
}

void json_fields(JsonFields& fields, const ComparisonReport& report) {
  fields("schema_version", 1);
  fields("outcome", named(kComparisonVerdicts, report.outcome).name);
  fields("base", report.base);
  fields("candidate", report.candidate);
  fields("settings", report.settings, compare_settings_fields);
  fields("scenarios", report.scenarios, compared_scenario_fields);
}

std::string render_json(const ComparisonReport& report, const View& /*view*/) {
  return dump_json(json_of(report), 2);
}

}  // namespace ernstfall
