// trend: a trend, and a nightly run, for machines; see docs/reference/json.md.
#include "harness/analysis/status/status.h"
#include "reports/json/parts.h"

namespace ernstfall {
namespace {

void dated_change_fields(JsonFields& fields, const DatedChange& one) {
  fields("since", one.started_utc);
  fields.include(one.change);
}

void trend_shift_fields(JsonFields& fields, const TrendShift& shift) {
  fields(shift.of == TrendOf::outage ? "outages" : "answers", shift.longer ? "longer" : "shorter");
  fields("since", shift.since_utc);
  fields("certain_since", shift.noticed_utc);
  fields("before_ms", shift.before);
  fields("after_ms", shift.after);
  fields("changes", shift.changes, dated_change_fields);
}

void trend_scenario_fields(JsonFields& fields, const TrendScenario& row) {
  fields("scenario", row.scenario);
  fields("proof", row.proof);
  fields("since", row.since_utc);
  fields("proof_age_days", row.proof_age_days);
  fields("changed_after_proof", row.after_proof);
  fields("outages_measured", row.measured);
  fields.or_null("slower_since", row.slower_since_utc);
  fields("shifts", row.shifts, trend_shift_fields);
  fields("latency_shifts", row.latency_shifts, trend_shift_fields);
  fields("runs_of_other_versions", row.other_versions);
  fields("runs", row.runs);
}

void trend_night_fields(JsonFields& fields, const NightReport& night) {
  fields("night_id", night.night_id);
  fields("started", night.started_utc);
  fields.or_null("ended", night.ended_utc);
  fields("outcome", night.outcome);
  fields("ended_by", night.ended_by);
  fields("why", night.why);
}

void takeover_fields(JsonFields& fields, const TrendFailover& failover) {
  fields.include(failover.run);
  fields("scenario", failover.run.scenario);
  fields("takeover_ms", failover.run.takeover_ms);
  fields("predicted_outage_ms", failover.predicted_ms);
  fields.or_null("predicted_on", failover.predicted_utc);
}

void month_fields(JsonFields& fields, const TrendMonth& month) {
  fields("month", month.month);
  fields("rehearsals", month.rehearsals);
  fields("other_runs", month.other_runs);
  fields("unmeasured", month.unmeasured);
  fields("outage_ms", month.outage_ms);
}

void missing_nights_fields(JsonFields& fields, const TrendGap& gap) {
  fields("after", gap.after_utc);
  fields("nights", gap.nights);
}

void trend_fields(JsonFields& fields, const TrendReport& trend) {
  fields("schema_version", 1);
  fields("cluster", trend.cluster);
  fields("at", trend.now_utc);
  fields("scenarios", trend.scenarios, trend_scenario_fields);
  fields("rehearsals", trend.rehearsals);
  fields("takeovers", trend.failovers, takeover_fields);
  fields("months", trend.months, month_fields);
  fields("nights", trend.nights, trend_night_fields);
  fields("missing_nights", trend.gaps, missing_nights_fields);
  fields("thresholds", trend.thresholds);
}

}  // namespace

std::string render_json(const TrendReport& trend, const View& /*view*/) {
  return dump_json(json_of(trend, trend_fields), 2);
}

std::string render_json(const NightReport& night, const View& /*view*/) {
  return dump_json(json_of(night), 2);
}

std::string render_json(const ClusterStatus& status, const View& /*view*/) {
  OrderedJson json = OrderedJson::parse(render_json(status.trend));
  json["risks"] = json_of(status.risks);
  return dump_json(json, 2);
}

}  // namespace ernstfall
