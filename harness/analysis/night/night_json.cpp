// night_json: night.json, as it is written and read back.
#include "harness/analysis/compare/comparison.h"
#include "harness/analysis/night/night.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

void night_run_fields(JsonFields& fields, NightRun& one) {
  ending_fields(fields, one.run);
  fields("news", one.news);
  fields.if_set("newly_failed", one.newly_failed);
  fields("since", one.since_utc);
  fields("longer_since", one.longer_since_utc);
  fields("can_be_accepted", one.can_be_accepted);
  fields.or_null("last_survived", one.last_survived_utc);
  fields("outage_before_ms", one.outage_before);
  optional_message_field(fields, "aborted", one.run.aborted);
}

void night_users_fields(JsonFields& fields, UsersState& users) {
  fields("state", users.state);
  message_field(fields, "why", users.why);
  if (fields.input() != nullptr)
    users.reason = users_named_in(users.why).value_or(UsersState()).reason;
}

void doubt_fields(JsonFields& fields, NightDoubt& doubt) {
  fields("scenario", doubt.scenario);
  fields("runs", doubt.runs);
  std::string answer(named(kComparisonVerdicts, doubt.answer).name);
  fields("answer", answer);
  if (fields.input() == nullptr) return;
  for (const Named<Verdict>& one : kComparisonVerdicts)
    if (one.name == answer) doubt.answer = one.value;
}

void told_field(JsonFields& fields, std::map<std::string, std::vector<News>>& told) {
  std::map<std::string, Argv> stored;
  for (const auto& [name, news] : told) stored[name] = pluck(news, stored_spelling);
  fields("told", stored);
  if (fields.input() == nullptr) return;
  for (const auto& [name, spellings] : stored) told[name] = pluck(spellings, parse_news);
}

void shortage_fields(JsonFields& fields, NightShortage& one) {
  fields("node", one.node);
  fields("resource", one.resource);
  fields("place", one.place);
}

void night_finding_fields(JsonFields& fields, NightFinding& one) {
  std::string severity = one.is_error ? "error" : "warning";
  fields("rule", one.rule);
  fields.or_null("node", one.node);
  fields("severity", severity);
  fields("new", one.is_new);
  fields("stale", one.is_stale);
  fields.or_null("key", one.key);
  message_field(fields, "what", one.what);
  if (fields.input() != nullptr) one.is_error = severity == "error";
}

void passed_over_fields(JsonFields& fields, NightPassedOver& one) {
  fields("scenario", one.scenario);
  fields("reason", one.reason);
  fields("detail", one.detail);
}

}  // namespace

void json_fields(JsonFields& fields, NightReport& night) {
  fields("schema_version", night.schema_version);
  fields("night_id", night.night_id);
  fields("cluster", night.cluster);
  fields("outcome", night.outcome);
  fields("started", night.started_utc);
  fields.or_null("ended", night.ended_utc);
  fields("ended_by", night.ended_by);
  fields("why", night.why);
  fields.if_set("users", night.users, night_users_fields);
  fields("night_before", night.night_before);
  fields("night_before_cut", night.night_before_cut);
  fields("finished", night.finished);
  fields("nights_for_all", night.nights_for_all);
  fields("runs", night.runs, night_run_fields);
  fields("doubts", night.doubts, doubt_fields);
  fields("shortages", night.shortages, shortage_fields);
  fields.or_null("primary", night.primary);
  fields("checked", night.was_checked);
  fields("findings", night.findings, night_finding_fields);
  fields("unknown_rules", night.unknown_rules);
  fields("risks", night.risks);
  fields("new_risks", night.new_risks);
  fields("passed_over", night.passed_over, passed_over_fields);
  fields("changes", night.changes);
  told_field(fields, night.told);
  fields("not_told", night.not_told);
  fields.if_set("heard", night.heard_utc);
  // What a node or the program said has no message.
  const Json* const input = fields.input();
  if (input != nullptr ? input->contains("why_message") : night.why.id != Msg::name_only)
    message_field(fields, "why", night.why);
  optional_message_field(fields, "move", night.move);
  if (input != nullptr)
    night.was_terminated = night.ended_by == NotRun::stopped && !night.why.empty();
}

NightReport night_from(const Json& json, const std::filesystem::path& night_folder) {
  auto night = json_as<NightReport>(json);
  night.folder = night_folder;
  night.night_id = night_folder.filename().string();
  for (NightRun& one : night.runs) {
    one.run.folder = (night_folder.parent_path() / one.run.run_id).string();
    one.run.cluster = night.cluster;
  }
  return night;
}

}  // namespace ernstfall
