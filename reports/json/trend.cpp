// trend: a trend for machines, see docs/reference/trend-json.md.
#include "reports/analysis/trend/trend.h"

#include "reports/json/night_parts.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

ReportJson shift_json(const TrendShift& shift) {
  ReportJson changes = ReportJson::array();
  for (const DatedChange& one : shift.changes) {
    ReportJson change{{"since", one.started_utc}};
    change.update(setting_change_json(one.change));
    changes.push_back(std::move(change));
  }
  return {
      {shift.of == TrendOf::outage ? "outages" : "answers", shift.longer ? "longer" : "shorter"},
      {"since", shift.since_utc},
      {"certain_since", shift.noticed_utc},
      {"before_ms", outage_bounds_json(shift.before)},
      {"after_ms", outage_bounds_json(shift.after)},
      {"changes", std::move(changes)}};
}

ReportJson trend_run_json(const RunSummary& run) {
  ReportJson json{{"run_id", run.run_id},
                  {"started", run.started_utc},
                  {"verdict", run_verdict_name(run.verdict)},
                  {"counts", run.counts},
                  {"outage_ms", outage_bounds_json(run.outage)},
                  {"outage_allowed_ms", number_or_null(run.outage_allowed_ms)},
                  {"latency_before_ms", number_or_null(run.latency_before_ms)},
                  {"latency_during_ms", number_or_null(run.latency_during_ms)},
                  {"lost", run.lost}};
  if (run.accepted) json["accepted"] = acceptance_json(run.accepted);
  return json;
}

ReportJson trend_scenario_json(const TrendScenario& row) {
  ReportJson runs = ReportJson::array();
  for (const RunSummary& run : row.runs) runs.push_back(trend_run_json(run));
  ReportJson shifts = ReportJson::array();
  for (const TrendShift& shift : row.shifts) shifts.push_back(shift_json(shift));
  ReportJson latency_shifts = ReportJson::array();
  for (const TrendShift& shift : row.latency_shifts) latency_shifts.push_back(shift_json(shift));
  ReportJson after = ReportJson::array();
  for (const SettingChange& change : row.after_proof) after.push_back(setting_change_json(change));
  return {{"scenario", row.scenario},
          {"proof", row.proof ? trend_run_json(*row.proof) : ReportJson()},
          {"since", row.since_utc},
          {"proof_age_days", number_or_null(row.proof_age_days)},
          {"changed_after_proof", std::move(after)},
          {"outages_measured", row.measured},
          {"slower_since",
           row.slower_since_utc.empty() ? ReportJson() : ReportJson(row.slower_since_utc)},
          {"shifts", std::move(shifts)},
          {"latency_shifts", std::move(latency_shifts)},
          {"runs_of_other_versions", row.other_versions},
          {"runs", std::move(runs)}};
}

ReportJson trend_night_json(const NightReport& night) {
  return {{"night_id", night.night_id},
          {"started", night.started_utc},
          {"ended", night.ended_utc.empty() ? ReportJson() : ReportJson(night.ended_utc)},
          {"outcome", night_outcome_name(night.outcome)},
          {"ended_by", night.ended_by ? ReportJson(not_run_name(*night.ended_by)) : ReportJson()},
          {"why", night.why}};
}

}  // namespace

std::string render_trend_json(const TrendReport& trend) {
  ReportJson scenarios = ReportJson::array();
  for (const TrendScenario& row : trend.scenarios) scenarios.push_back(trend_scenario_json(row));
  ReportJson nights = ReportJson::array();
  for (const NightReport& night : trend.nights) nights.push_back(trend_night_json(night));
  ReportJson gaps = ReportJson::array();
  for (const TrendGap& gap : trend.gaps)
    gaps.push_back({{"after", gap.after_utc}, {"nights", gap.nights}});
  ReportJson thresholds = ReportJson::array();
  for (const PastThreshold& one : trend.thresholds)
    thresholds.push_back({{"scenario", one.scenario},
                          {"suite", one.suite_id},
                          {"started", one.started_utc},
                          {"vary", one.vary},
                          {"end", one.end},
                          {"held", one.held},
                          {"failed", one.failed}});
  const ReportJson root{{"schema_version", trend.schema_version},
                        {"cluster", trend.cluster},
                        {"at", trend.now_utc},
                        {"scenarios", std::move(scenarios)},
                        {"nights", std::move(nights)},
                        {"missing_nights", std::move(gaps)},
                        {"thresholds", std::move(thresholds)}};
  return root.dump(2, ' ', false, ReportJson::error_handler_t::replace);
}

}  // namespace ernstfall
