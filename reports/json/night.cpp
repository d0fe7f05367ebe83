// night: night.json, written and read back.
#include "reports/json/night.h"

#include <algorithm>

#include "harness/foundation/core/json.h"
#include "harness/foundation/lang/stored.h"
#include "reports/json/parts.h"

namespace ernstfall {
namespace {

OrderedJson night_run_json(const NightRun& one) {
  const RunSummary& run = one.run;
  OrderedJson json = run;
  json.update({{"scenario", run.scenario},
               {"duration_s", run.duration_s},
               {"why", run.why},
               {"not_judged", run.not_judged},
               {"aborted", run.aborted},
               {"news", named(kNightNews, one.news).name},
               {"since", one.since_utc},
               {"longer_since", one.longer_since_utc},
               {"can_be_accepted", one.can_be_accepted},
               {"last_survived", or_null(one.last_survived_utc)},
               {"outage_before_ms", or_null(one.outage_before)}});
  if (!run.aborted.empty()) json.update(put_message("aborted", run.aborted, {}));
  return json;
}

OrderedJson shortage_json(const NightShortage& one) {
  return {{"node", one.node}, {"resource", one.resource}, {"place", one.place}};
}

OrderedJson night_finding_json(const NightFinding& one) {
  OrderedJson json{{"rule", one.rule},
                   {"node", or_null(one.node)},
                   {"severity", one.is_error ? "error" : "warning"},
                   {"new", one.is_new},
                   {"stale", one.is_stale},
                   {"key", or_null(one.key)}};
  json.update(put_message("what", one.what, {}));
  return json;
}

NightRun night_run_from(const Json& json, const std::filesystem::path& runs,
                        const std::string& cluster) {
  NightRun one;
  RunSummary& run = one.run;
  run.scenario = text_of(json, "scenario");
  run.run_id = text_of(json, "run_id");
  run.folder = (runs / run.run_id).string();
  run.cluster = cluster;
  run.started_utc = text_of(json, "started");
  run.duration_s = number_of(json, "duration_s").value_or(0);
  run.verdict = value_named<RunVerdict>(text_of(json, "verdict")).value_or(run.verdict);
  run.counts = flag_of(json, "counts");
  run.why = text_of(json, "why");
  run.not_judged = texts_of(json, "not_judged");
  run.aborted = message_at(json, "aborted");
  run.way_back_ms = number_of(json, "way_back_ms");
  run.outage = outage_from(json.value("outage_ms", Json::object()));
  take_outages(run, json);
  run.outage_allowed_ms = number_of(json, "outage_allowed_ms");
  run.latency_before_ms = number_of(json, "latency_before_ms");
  run.latency_during_ms = number_of(json, "latency_during_ms");
  run.lost = static_cast<std::uint64_t>(std::max(0.0, number_of(json, "lost").value_or(0)));
  run.accepted = acceptance_from(json.value("accepted", Json()), run.scenario);
  run.rehearsal = past_rehearsal_from(json_at(json, {"rehearsal"}));
  one.news = value_named(kNightNews, text_of(json, "news")).value_or(one.news);
  one.since_utc = text_of(json, "since");
  one.longer_since_utc = text_of(json, "longer_since");
  one.last_survived_utc = text_of(json, "last_survived");
  one.can_be_accepted = flag_of(json, "can_be_accepted");
  if (json.contains("outage_before_ms") && json["outage_before_ms"].is_object())
    one.outage_before = outage_from(json["outage_before_ms"]);
  return one;
}

}  // namespace

std::string render_json(const NightReport& night, const View& /*view*/) {
  OrderedJson passed_over = OrderedJson::array();
  for (const NightPassedOver& one : night.passed_over)
    passed_over.push_back(
        {{"scenario", one.scenario}, {"reason", not_run_name(one.reason)}, {"detail", one.detail}});
  OrderedJson doubts = OrderedJson::array();
  for (const NightDoubt& doubt : night.doubts)
    doubts.push_back(
        {{"scenario", doubt.scenario}, {"runs", doubt.runs}, {"answer", doubt.answer}});
  OrderedJson root{
      {"schema_version", night.schema_version},
      {"night_id", night.night_id},
      {"cluster", night.cluster},
      {"outcome", night_outcome_name(night.outcome)},
      {"started", night.started_utc},
      {"ended", or_null(night.ended_utc)},
      {"ended_by", night.ended_by ? OrderedJson(not_run_name(*night.ended_by)) : OrderedJson()},
      {"why", night.why},
      {"night_before", night.night_before},
      {"night_before_cut", night.night_before_cut},
      {"finished", night.finished},
      {"nights_for_all", night.nights_for_all},
      {"runs", json_list(night.runs, night_run_json)},
      {"doubts", std::move(doubts)},
      {"shortages", json_list(night.shortages, shortage_json)},
      {"primary", or_null(night.primary)},
      {"checked", night.was_checked},
      {"findings", json_list(night.findings, night_finding_json)},
      {"unknown_rules", night.unknown_rules},
      {"passed_over", std::move(passed_over)},
      {"changes", night.changes},
      {"told", night.told},
      {"not_told", night.not_told}};
  if (night.why.id != Msg::name_only) root.update(put_message("why", night.why, {}));
  if (!night.move.empty()) root.update(put_message("move", night.move, {}));
  return dump_json(root, 2);
}

Result<NightReport> parse_night(const std::string& text,
                                const std::filesystem::path& night_folder) {
  const Json json = Json::parse(text, nullptr, false);
  if (!json.is_object())
    return fail_at(Errc::corrupt, (night_folder / kNightFile).string(), "not a JSON object");
  NightReport night;
  night.night_id = night_folder.filename().string();
  night.cluster = text_of(json, "cluster");
  night.started_utc = text_of(json, "started");
  night.ended_utc = text_of(json, "ended");
  night.outcome = value_named(kNightOutcomes, text_of(json, "outcome")).value_or(night.outcome);
  night.ended_by = not_run_named(text_of(json, "ended_by"));
  night.why = json.contains("why_message") ? message_at(json, "why") : Text(text_of(json, "why"));
  night.night_before = text_of(json, "night_before");
  night.night_before_cut = flag_of(json, "night_before_cut");
  night.finished = texts_of(json, "finished");
  night.nights_for_all = static_cast<int>(number_of(json, "nights_for_all").value_or(1));
  for (const Json& run : objects_of(json, "runs"))
    night.runs.push_back(night_run_from(run, night_folder.parent_path(), night.cluster));
  for (const Json& one : objects_of(json, "doubts"))
    night.doubts.push_back({text_of(one, "scenario"),
                            static_cast<std::size_t>(number_of(one, "runs").value_or(0)),
                            text_of(one, "answer")});
  for (const Json& one : objects_of(json, "shortages"))
    night.shortages.push_back(
        {text_of(one, "node"), text_of(one, "resource"), text_of(one, "place")});
  night.primary = text_of(json, "primary");
  night.move = message_at(json, "move");
  night.was_checked = flag_of(json, "checked");
  for (const Json& one : objects_of(json, "findings"))
    night.findings.push_back({text_of(one, "rule"), text_of(one, "node"),
                              text_of(one, "severity") == "error", message_at(one, "what"),
                              flag_of(one, "new"), flag_of(one, "stale"), text_of(one, "key")});
  night.unknown_rules = texts_of(json, "unknown_rules");
  for (const Json& one : objects_of(json, "passed_over"))
    night.passed_over.push_back({text_of(one, "scenario"),
                                 not_run_named(text_of(one, "reason")).value_or(NotRun::not_begun),
                                 text_of(one, "detail")});
  for (const Json& one : objects_of(json, "changes"))
    night.changes.push_back({text_of(one, "what"), text_of(one, "before"), text_of(one, "now")});
  if (const auto told = json.find("told"); told != json.end() && told->is_object())
    for (const auto& [who, news] : told->items()) night.told[who] = texts_of(*told, who.c_str());
  night.not_told = texts_of(json, "not_told");
  return night;
}

}  // namespace ernstfall
