// night: night.json, written and read back.
#include "reports/analysis/night/night.h"

#include <algorithm>
#include <nlohmann/json.hpp>

#include "reports/analysis/run/stored.h"
#include "reports/json/night_parts.h"
#include "reports/render.h"

namespace ernstfall {
namespace {

using NightJson = nlohmann::json;

OutageValue night_outage_from(const NightJson& json) {
  return {number_of(json, "lower"), number_of(json, "upper"), flag_of(json, "observed")};
}

ReportJson night_run_json(const NightRun& one) {
  const RunSummary& run = one.run;
  ReportJson json{{"scenario", run.scenario},
                  {"run_id", run.run_id},
                  {"started", run.started_utc},
                  {"duration_s", run.duration_s},
                  {"verdict", run_verdict_name(run.verdict)},
                  {"counts", run.counts},
                  {"why", run.why},
                  {"not_judged", run.not_judged},
                  {"aborted", run.aborted},
                  {"outage_ms", outage_bounds_json(run.outage)},
                  {"outage_allowed_ms", number_or_null(run.outage_allowed_ms)},
                  {"latency_before_ms", number_or_null(run.latency_before_ms)},
                  {"latency_during_ms", number_or_null(run.latency_during_ms)},
                  {"lost", run.lost},
                  {"news", named(kNightNews, one.news).name},
                  {"since", one.since_utc},
                  {"longer_since", one.longer_since_utc},
                  {"can_be_accepted", one.can_be_accepted},
                  {"outage_before_ms",
                   one.outage_before ? outage_bounds_json(*one.outage_before) : ReportJson()}};
  if (run.accepted) json["accepted"] = acceptance_json(run.accepted);
  return json;
}

NightRun night_run_from(const NightJson& json, const std::filesystem::path& runs,
                        const std::string& cluster) {
  NightRun one;
  RunSummary& run = one.run;
  run.scenario = text_of(json, "scenario");
  run.run_id = text_of(json, "run_id");
  run.folder = (runs / run.run_id).string();
  run.cluster = cluster;
  run.started_utc = text_of(json, "started");
  run.duration_s = number_of(json, "duration_s").value_or(0);
  run.verdict = run_verdict_named(text_of(json, "verdict")).value_or(run.verdict);
  run.counts = flag_of(json, "counts");
  run.why = text_of(json, "why");
  run.not_judged = texts_of(json, "not_judged");
  run.aborted = text_of(json, "aborted");
  run.outage = night_outage_from(json.value("outage_ms", NightJson::object()));
  run.outage_allowed_ms = number_of(json, "outage_allowed_ms");
  run.latency_before_ms = number_of(json, "latency_before_ms");
  run.latency_during_ms = number_of(json, "latency_during_ms");
  run.lost = static_cast<std::uint64_t>(std::max(0.0, number_of(json, "lost").value_or(0)));
  run.accepted = acceptance_from(json.value("accepted", NightJson()), run.scenario);
  one.news = value_named(kNightNews, text_of(json, "news")).value_or(one.news);
  one.since_utc = text_of(json, "since");
  one.longer_since_utc = text_of(json, "longer_since");
  one.can_be_accepted = flag_of(json, "can_be_accepted");
  if (json.contains("outage_before_ms") && json["outage_before_ms"].is_object())
    one.outage_before = night_outage_from(json["outage_before_ms"]);
  return one;
}

}  // namespace

ReportJson outage_bounds_json(const OutageValue& outage) {
  return {{"lower", number_or_null(outage.lower_ms)},
          {"upper", number_or_null(outage.upper_ms)},
          {"observed", outage.observed}};
}

ReportJson setting_change_json(const SettingChange& change) {
  return {{"what", change.what}, {"before", change.before}, {"now", change.now}};
}

std::string render_night_json(const NightReport& night) {
  ReportJson runs = ReportJson::array();
  for (const NightRun& run : night.runs) runs.push_back(night_run_json(run));
  ReportJson passed_over = ReportJson::array();
  for (const NightPassedOver& one : night.passed_over)
    passed_over.push_back(
        {{"scenario", one.scenario}, {"reason", not_run_name(one.reason)}, {"detail", one.detail}});
  ReportJson changes = ReportJson::array();
  for (const SettingChange& change : night.changes) changes.push_back(setting_change_json(change));
  ReportJson doubts = ReportJson::array();
  for (const NightDoubt& doubt : night.doubts)
    doubts.push_back(
        {{"scenario", doubt.scenario}, {"runs", doubt.runs}, {"answer", doubt.answer}});
  const ReportJson root{
      {"schema_version", night.schema_version},
      {"night_id", night.night_id},
      {"cluster", night.cluster},
      {"outcome", night_outcome_name(night.outcome)},
      {"started", night.started_utc},
      {"ended", night.ended_utc.empty() ? ReportJson() : ReportJson(night.ended_utc)},
      {"ended_by", night.ended_by ? ReportJson(not_run_name(*night.ended_by)) : ReportJson()},
      {"why", night.why},
      {"night_before", night.night_before},
      {"night_before_cut", night.night_before_cut},
      {"nights_for_all", night.nights_for_all},
      {"runs", std::move(runs)},
      {"doubts", std::move(doubts)},
      {"passed_over", std::move(passed_over)},
      {"changes", std::move(changes)},
      {"told", night.told},
      {"not_told", night.not_told}};
  return root.dump(2, ' ', false, ReportJson::error_handler_t::replace);
}

Result<NightReport> parse_night(const std::string& text,
                                const std::filesystem::path& night_folder) {
  const NightJson json = NightJson::parse(text, nullptr, false);
  if (!json.is_object())
    return fail_at(Errc::corrupt, (night_folder / kNightFile).string(), "not a JSON object");
  NightReport night;
  night.night_id = night_folder.filename().string();
  night.cluster = text_of(json, "cluster");
  night.started_utc = text_of(json, "started");
  night.ended_utc = text_of(json, "ended");
  night.outcome = value_named(kNightOutcomes, text_of(json, "outcome")).value_or(night.outcome);
  night.ended_by = not_run_named(text_of(json, "ended_by"));
  night.why = text_of(json, "why");
  night.night_before = text_of(json, "night_before");
  night.night_before_cut = flag_of(json, "night_before_cut");
  night.nights_for_all = static_cast<int>(number_of(json, "nights_for_all").value_or(1));
  for (const NightJson& run : objects_of(json, "runs"))
    night.runs.push_back(night_run_from(run, night_folder.parent_path(), night.cluster));
  for (const NightJson& one : objects_of(json, "doubts"))
    night.doubts.push_back({text_of(one, "scenario"),
                            static_cast<std::size_t>(number_of(one, "runs").value_or(0)),
                            text_of(one, "answer")});
  for (const NightJson& one : objects_of(json, "passed_over"))
    night.passed_over.push_back({text_of(one, "scenario"),
                                 not_run_named(text_of(one, "reason")).value_or(NotRun::not_begun),
                                 text_of(one, "detail")});
  for (const NightJson& one : objects_of(json, "changes"))
    night.changes.push_back({text_of(one, "what"), text_of(one, "before"), text_of(one, "now")});
  if (const auto told = json.find("told"); told != json.end() && told->is_object())
    for (const auto& [who, news] : told->items()) night.told[who] = texts_of(*told, who.c_str());
  night.not_told = texts_of(json, "not_told");
  return night;
}

}  // namespace ernstfall
