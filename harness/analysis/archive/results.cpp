// results: reads results back, also those of other versions.
#include "harness/analysis/archive/results.h"

#include <algorithm>

#include "harness/analysis/archive/folders.h"
#include "harness/analysis/run/recovery/steps.h"
#include "harness/analysis/verdict/check.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

// meta.json and result.json share these fields.
RunSummary identity_from(const Json& json, const std::filesystem::path& run_folder) {
  RunSummary run;
  run.folder = run_folder.string();
  run.run_id = run_folder.filename().string();
  run.cluster = text_of(json, "cluster");
  run.scenario = text_of(json, "scenario");
  run.started_utc = text_of(json, "started");
  return run;
}

constexpr std::pair<const char*, std::optional<double> PastRehearsal::*> kRehearsedTimes[] = {
    {"mounted_ms", &PastRehearsal::mounted_ms},
    {"service_up_ms", &PastRehearsal::service_up_ms},
    {"pause_ms", &PastRehearsal::pause_ms},
    {"predicted_outage_ms", &PastRehearsal::predicted_outage_ms}};

constexpr std::pair<const char*, std::optional<double> PastRehearsal::*> kComparedNumbers[] = {
    {"compared_share", &PastRehearsal::compared_share},
    {"round_ms", &PastRehearsal::round_ms},
    {"differing_bytes", &PastRehearsal::differing_bytes}};

constexpr std::pair<const char*, std::optional<double> PastRehearsal::*> kCutNumbers[] = {
    {"acknowledged", &PastRehearsal::cut_acknowledged},
    {"lost", &PastRehearsal::cut_lost},
    {"window_ms", &PastRehearsal::cut_window_ms}};

// Of several standbys, the worst counts.
void take_power_cut(PastRehearsal& rehearsal, const Json& owner) {
  const Json& cut = json_at(owner, {"power_cut"});
  if (number_of(cut, "lost") <= rehearsal.cut_lost) return;
  for (const auto& [key, number] : kCutNumbers) rehearsal.*number = number_of(cut, key);
}

// Of several standbys, the worst counts.
void take_coverage(PastRehearsal& rehearsal, const Json& result) {
  for (const Json& standby : objects_of(result, "rehearsals")) {
    const Json& coverage = json_at(standby, {"coverage"});
    const auto share = number_of(coverage, "compared_share");
    if (!share) continue;
    rehearsal.compared_share = std::min(*share, rehearsal.compared_share.value_or(1));
    rehearsal.round_ms = std::max(rehearsal.round_ms, number_of(coverage, "round_ms"));
    rehearsal.differing_bytes =
        std::max(rehearsal.differing_bytes, number_of(coverage, "differing_bytes"));
  }
  if (rehearsal.compared_share < 1) rehearsal.round_ms.reset();
}

std::optional<PastRehearsal> rehearsal_in_result(const Json& result) {
  for (const Json& check : objects_of(result, "checks")) {
    if (text_of(check, "name") != "rehearsal") continue;
    PastRehearsal rehearsal;
    // Of several standbys, the slowest counts.
    for (const Json& standby : objects_of(result, "rehearsals"))
      for (const auto& [key, time] : kRehearsedTimes)
        rehearsal.*time = std::max(rehearsal.*time, number_of(standby, key));
    take_coverage(rehearsal, result);
    for (const Json& standby : objects_of(result, "rehearsals")) take_power_cut(rehearsal, standby);
    rehearsal.summary = text_of(check, "message");
    if (const std::string verdict = text_of(check, "verdict"); verdict != name_of(Verdict::unknown))
      rehearsal.could_take_over = verdict == name_of(Verdict::pass);
    return rehearsal;
  }
  return std::nullopt;
}

bool has_phase_until(const Json& result, const StepType& step) {
  return std::ranges::any_of(objects_of(result, "phases"), [&](const Json& phase) {
    return text_of(phase, "until") == step.name;
  });
}

// Whatever the scenario is called: a node lost its power, and then one was promoted.
bool promoted_after_power_cut(const Json& result) {
  const auto cuts_power = [](const Json& fault) {
    const FaultType* type = find_fault(text_of(fault, "fault"));
    return type != nullptr && type->node_fate == NodeFate::off;
  };
  return std::ranges::any_of(objects_of(result, "faults"), cuts_power) &&
         has_phase_until(result, step::kPromoted);
}

std::optional<double> failover_ms_in_result(const Json& result, const RunSummary& run) {
  const bool by_operator = run.recovered_by == RecoveredBy::operator_steps;
  const bool taken_over = by_operator || run.recovered_by == RecoveredBy::itself;
  if (!run.counts || !taken_over || !run.outage.observed || !promoted_after_power_cut(result))
    return std::nullopt;
  if (!by_operator || !run.outage.upper_ms) return run.outage.upper_ms;
  // The wait begins where a rehearsal's prediction expects it to: for a pod at once, and otherwise
  // when DRBD has noticed, because an automatic failover would have had to wait for that too.
  const StepType& waits_from =
      has_phase_until(result, step::kScheduled) ? step::kFirstFailure : step::kDrbd;
  std::optional<double> waits_from_ms;
  for (const Json& phase : objects_of(result, "phases")) {
    const std::string until = text_of(phase, "until");
    const auto end_ms = number_of(phase, "end_ms");
    if (until == waits_from.name) waits_from_ms = end_ms;
    if (until == step::kOperatorBegins.name && end_ms)
      return *run.outage.upper_ms - (*end_ms - waits_from_ms.value_or(*end_ms));
  }
  return std::nullopt;
}

// Earlier releases stored only when the power came back, or when the undo was complete.
std::optional<double> undo_ms_in_result(const Json& result) {
  auto undone_ms = number_of(json_at(result, {"fault"}), "undone_at");
  for (const Json& phase : objects_of(result, "phases"))
    if (text_of(phase, "until") == step::kPowerBack.name) undone_ms = number_of(phase, "end_ms");
  return undone_ms;
}

std::optional<double> ended_by_test_in_result(const Json& result, const RunSummary& run) {
  const Json& rto = json_at(result, {"rto"});
  if (rto.contains("ended_by_test_ms")) return number_of(rto, "ended_by_test_ms");
  const auto undone_ms = undo_ms_in_result(result);
  const auto down_ms = number_of(rto, "down_at");
  if (run.recovered_by != RecoveredBy::undo || !run.outage.lower_ms || !down_ms ||
      undone_ms <= down_ms)
    return std::nullopt;
  return std::min(*run.outage.lower_ms, *undone_ms - *down_ms);
}

// Releases up to 1.3.0 stored only the longest outage, which may have come after the fault.
bool lacks_own_outage(const Json& result) {
  if (result.contains("fault_outage_ms") || objects_of(result, "faults").size() != 1) return false;
  const auto down_ms = number_of(json_at(result, {"rto"}), "down_at");
  const auto undone_ms = undo_ms_in_result(result);
  return undone_ms && down_ms > undone_ms;
}

}  // namespace

OutageValue outage_from(const Json& json) {
  return {number_of(json, "lower"), number_of(json, "upper"), flag_of(json, "observed"),
          number_of(json, "ended_by_test")};
}

void take_outages(RunSummary& run, const Json& json) {
  if (const Json& own = json_at(json, {"fault_outage_ms"}); own.is_object()) {
    const OutageValue longest = std::exchange(run.outage, outage_from(own));
    if (longest.lower_ms != run.outage.lower_ms || longest.upper_ms != run.outage.upper_ms)
      run.longer_outage = longest;
  }
  if (const Json& all = json_at(json, {"all_outages_ms"}); all.is_object())
    run.all_outages = outage_from(all);
  run.unreadable =
      static_cast<std::uint64_t>(std::max(0.0, number_of(json, "unreadable").value_or(0)));
  if (json_at(json, {"survived"}).is_boolean()) run.survived = flag_of(json, "survived");
  run.loss_seen =
      value_named<LossSeen>(text_of(json, "loss_seen_on")).value_or(LossSeen::on_cluster);
}

std::optional<bool> survived_in_result(const Json& result) {
  if (result.contains("survived"))
    return result["survived"].is_boolean() ? std::optional(flag_of(result, "survived"))
                                           : std::nullopt;
  const Json& rto = json_at(result, {"rto"});
  const auto verdict = value_named<RunVerdict>(text_of(result, "verdict"));
  if ((verdict != RunVerdict::pass && verdict != RunVerdict::violated) ||
      !number_of(rto, "lower_ms") || lacks_own_outage(result) || result.contains("rehearsals") ||
      result.contains("trial"))
    return std::nullopt;
  const RecoveredBy by =
      value_named<RecoveredBy>(text_of(rto, "recovered_by")).value_or(RecoveredBy::nobody);
  return by == RecoveredBy::itself || by == RecoveredBy::operator_steps;
}

nlohmann::ordered_json past_rehearsal_json(const std::optional<PastRehearsal>& rehearsal) {
  if (!rehearsal) return nullptr;
  const auto nullable = [](const auto& value) {
    return value ? OrderedJson(*value) : OrderedJson();
  };
  OrderedJson json{{"could_take_over", nullable(rehearsal->could_take_over)},
                   {"summary", rehearsal->summary}};
  for (const auto& [key, time] : kRehearsedTimes) json[key] = nullable((*rehearsal).*time);
  for (const auto& [key, number] : kComparedNumbers) json[key] = nullable((*rehearsal).*number);
  if (rehearsal->cut_lost)
    for (const auto& [key, number] : kCutNumbers)
      json["power_cut"][key] = nullable((*rehearsal).*number);
  return json;
}

std::optional<PastRehearsal> past_rehearsal_from(const Json& json) {
  if (!json.is_object()) return std::nullopt;
  PastRehearsal rehearsal;
  if (json_at(json, {"could_take_over"}).is_boolean())
    rehearsal.could_take_over = flag_of(json, "could_take_over");
  rehearsal.summary = text_of(json, "summary");
  for (const auto& [key, time] : kRehearsedTimes) rehearsal.*time = number_of(json, key);
  for (const auto& [key, number] : kComparedNumbers) rehearsal.*number = number_of(json, key);
  take_power_cut(rehearsal, json);
  return rehearsal;
}

RunSummary read_meta(const std::filesystem::path& run_folder) {
  return identity_from(read_json(run_folder / "meta.json").value_or(Json()), run_folder);
}

Result<RunSummary> read_summary(const std::filesystem::path& run_folder) {
  ERNSTFALL_TRY(const Json json, read_json(run_folder / "result.json"));
  RunSummary run = identity_from(json, run_folder);
  run.duration_s = number_of(json, "duration_s").value_or(0);
  const auto verdict = value_named<RunVerdict>(text_of(json, "verdict"));
  if (!verdict || run.scenario.empty())
    return fail_at(Errc::corrupt, (run_folder / "result.json").string(), "not the result of a run");
  run.verdict = *verdict;
  if (const std::string id = text_of(json, "run_id"); !id.empty()) run.run_id = id;
  run.cluster_class =
      value_named<ClusterClass>(text_of(json, "class")).value_or(ClusterClass::unknown);
  run.attended = flag_of(json, "attended");
  run.aborted = message_at(json, "aborted");
  run.why = text_of(json, "why");
  for (const Json& check : objects_of(json, "checks"))
    if (text_of(check, "verdict") == name_of(Verdict::unknown))
      run.not_judged.push_back(text_of(check, "name"));
  run.counts = (run.verdict == RunVerdict::pass || run.verdict == RunVerdict::violated) &&
               run.aborted.empty() && !flag_of(json, "history_truncated");
  const Json& rto = json_at(json, {"rto"});
  run.outage = {number_of(rto, "lower_ms"), number_of(rto, "upper_ms"),
                flag_of(rto, "outage_observed")};
  run.recovered_by =
      value_named<RecoveredBy>(text_of(rto, "recovered_by")).value_or(RecoveredBy::nobody);
  run.outage.ended_by_test_ms = ended_by_test_in_result(json, run);
  take_outages(run, json);
  if (lacks_own_outage(json)) run.longer_outage = std::exchange(run.outage, {});
  for (const Json& outage : objects_of(json, "outages"))
    if (flag_of(outage, "is_faults_own"))
      run.recovered_by =
          value_named<RecoveredBy>(text_of(outage, "recovered_by")).value_or(RecoveredBy::nobody);
  run.survived = survived_in_result(json);
  run.way_back_ms = number_of(json_at(rto, {"way_back"}), "upper_ms");
  run.outage_allowed_ms = number_of(rto, "allowed_ms");
  const Json& latency = json_at(json, {"latency"});
  run.latency_before_ms = number_of(json_at(latency, {"before"}), "p50_ms");
  run.latency_during_ms = number_of(json_at(latency, {"during"}), "p50_ms");
  run.lost = static_cast<std::uint64_t>(
      std::max(0.0, number_of(json_at(json, {"rpo"}), "lost").value_or(0)));
  run.unreadable = static_cast<std::uint64_t>(
      std::max(0.0, number_of(json_at(json, {"rpo"}), "stuck").value_or(0)));
  run.accepted = acceptance_from(json_at(json, {"accepted"}), run.scenario);
  run.rehearsal = rehearsal_in_result(json);
  run.loss_seen =
      value_named<LossSeen>(json_text_at(json, {"rpo", "seen_on"})).value_or(LossSeen::on_cluster);
  run.takeover_ms = failover_ms_in_result(json, run);
  std::map<std::string, std::string> versions;
  const Json& stored_versions = json_at(json, {"versions"});
  for (const auto& [name, version] : stored_versions.items())
    if (version.is_string()) versions[name] = version.get<std::string>();
  run.settings = make_settings(read_settings(run_folder, versions));
  return run;
}

Result<PastThreshold> read_past_threshold(const std::filesystem::path& suite_folder) {
  ERNSTFALL_TRY(const Json json, read_json(suite_folder / "threshold.json"));
  const Json& found = json_at(json, {"threshold"});
  PastThreshold past;
  past.suite_id = suite_folder.filename().string();
  past.folder = suite_folder.string();
  past.cluster = text_of(json, "cluster");
  past.scenario = text_of(json, "scenario");
  past.started_utc = text_of(json, "started");
  past.vary = text_of(found, "fault") + ": " + text_of(found, "vary");
  past.end = text_of(found, "end");
  past.held = text_of(json_at(found, {"last_held"}), "level");
  past.failed = text_of(json_at(found, {"first_failed"}), "level");
  if (past.scenario.empty() || past.end.empty())
    return fail_at(Errc::corrupt, (suite_folder / "threshold.json").string(),
                   "not the result of a search for a threshold");
  return past;
}

std::string primary_of_run(const RunSummary& run) {
  const std::string prefix = "cluster: nodes.";
  const Environment& values = run.settings->values;
  for (auto at = values.lower_bound(prefix); at != values.end() && at->first.starts_with(prefix);
       ++at)
    if (at->second == "drbd-primary")
      return at->first.substr(prefix.size(), at->first.rfind(".roles.") - prefix.size());
  return {};
}

bool had_primary(const RunSummary& run, const std::string& primary) {
  const std::string own = primary_of_run(run);
  return own.empty() || primary.empty() || own == primary;
}

const RunSummary* newest_proof(const std::vector<RunSummary>& runs, const std::string& scenario) {
  const auto newest = std::find_if(runs.rbegin(), runs.rend(), [&scenario](const RunSummary& run) {
    return run.counts && run.scenario == scenario;
  });
  return newest == runs.rend() ? nullptr : &*newest;
}

std::optional<RunSummary> Siblings::newest(const std::filesystem::path& run_folder,
                                           const std::string& scenario,
                                           const std::string& cluster) {
  if (scenario.empty()) return std::nullopt;
  std::error_code ec;
  const std::filesystem::path self = std::filesystem::canonical(run_folder, ec);
  const auto [entry, is_new] = listed_.try_emplace(self.parent_path());
  std::vector<RunSummary>& runs = entry->second;
  if (is_new) {
    for (const auto& folder : folders_in(self.parent_path())) runs.push_back(read_meta(folder));
    std::ranges::sort(runs, [](const RunSummary& a, const RunSummary& b) {
      return std::tie(a.started_utc, a.folder) > std::tie(b.started_utc, b.folder);
    });
  }
  for (const RunSummary& run : runs) {
    if (run.scenario != scenario || run.cluster != cluster || run.folder == self) continue;
    if (!results_.contains(run.folder)) results_.emplace(run.folder, read_summary(run.folder));
    if (const auto& result = results_.at(run.folder)) return *result;
  }
  return std::nullopt;
}

}  // namespace ernstfall
