// trend: a trend for machines, see docs/reference/json.md.
#include "harness/analysis/trend/trend.h"

#include "reports/json/parts.h"

namespace ernstfall {
namespace {

OrderedJson shift_json(const TrendShift& shift) {
  OrderedJson changes = OrderedJson::array();
  for (const DatedChange& one : shift.changes) {
    OrderedJson change{{"since", one.started_utc}};
    change.update(one.change);
    changes.push_back(std::move(change));
  }
  return {
      {shift.of == TrendOf::outage ? "outages" : "answers", shift.longer ? "longer" : "shorter"},
      {"since", shift.since_utc},
      {"certain_since", shift.noticed_utc},
      {"before_ms", shift.before},
      {"after_ms", shift.after},
      {"changes", std::move(changes)}};
}

OrderedJson trend_scenario_json(const TrendScenario& row) {
  return {{"scenario", row.scenario},
          {"proof", or_null(row.proof)},
          {"since", row.since_utc},
          {"proof_age_days", or_null(row.proof_age_days)},
          {"changed_after_proof", row.after_proof},
          {"outages_measured", row.measured},
          {"slower_since", or_null(row.slower_since_utc)},
          {"shifts", json_list(row.shifts, shift_json)},
          {"latency_shifts", json_list(row.latency_shifts, shift_json)},
          {"runs_of_other_versions", row.other_versions},
          {"runs", row.runs}};
}

OrderedJson trend_night_json(const NightReport& night) {
  return {{"night_id", night.night_id},
          {"started", night.started_utc},
          {"ended", or_null(night.ended_utc)},
          {"outcome", night_outcome_name(night.outcome)},
          {"ended_by", night.ended_by ? OrderedJson(not_run_name(*night.ended_by)) : OrderedJson()},
          {"why", night.why}};
}

OrderedJson trend_failover_json(const TrendFailover& failover) {
  OrderedJson json = failover.run;
  json.update({{"scenario", failover.run.scenario},
               {"takeover_ms", or_null(failover.run.takeover_ms)},
               {"predicted_outage_ms", or_null(failover.predicted_ms)},
               {"predicted_on", or_null(failover.predicted_utc)}});
  return json;
}

OrderedJson trend_month_json(const TrendMonth& month) {
  return {{"month", month.month},
          {"rehearsals", month.rehearsals},
          {"other_runs", month.other_runs},
          {"unmeasured", month.unmeasured},
          {"outage_ms", month.outage_ms}};
}

}  // namespace

std::string render_json(const TrendReport& trend, const View& /*view*/) {
  OrderedJson gaps = OrderedJson::array();
  for (const TrendGap& gap : trend.gaps)
    gaps.push_back({{"after", gap.after_utc}, {"nights", gap.nights}});
  OrderedJson thresholds = OrderedJson::array();
  for (const PastThreshold& one : trend.thresholds)
    thresholds.push_back({{"scenario", one.scenario},
                          {"suite", one.suite_id},
                          {"started", one.started_utc},
                          {"vary", one.vary},
                          {"end", one.end},
                          {"held", one.held},
                          {"failed", one.failed}});
  const OrderedJson root{{"schema_version", trend.schema_version},
                         {"cluster", trend.cluster},
                         {"at", trend.now_utc},
                         {"scenarios", json_list(trend.scenarios, trend_scenario_json)},
                         {"rehearsals", trend.rehearsals},
                         {"takeovers", json_list(trend.failovers, trend_failover_json)},
                         {"months", json_list(trend.months, trend_month_json)},
                         {"nights", json_list(trend.nights, trend_night_json)},
                         {"missing_nights", std::move(gaps)},
                         {"thresholds", std::move(thresholds)}};
  return dump_json(root, 2);
}

}  // namespace ernstfall
