// stored_result: a run's summary from its result.json, also that of an earlier release.
#include <algorithm>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/analysis/table/summary.h"
#include "harness/analysis/verdict/check.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

// A shorter resync measures DRBD's slow start rather than the line.
constexpr double kTellingResyncMs = 30'000;

// meta.json and result.json share these fields.
void identity_fields(JsonFields& fields, RunSummary& run) {
  fields("cluster", run.cluster);
  fields("scenario", run.scenario);
  fields("started", run.started_utc);
}

void keep_worse(PastRehearsal& worst, const PastRehearsal& standby) {
  for (const auto most : {&PastRehearsal::mounted_ms, &PastRehearsal::service_up_ms,
                          &PastRehearsal::pause_ms, &PastRehearsal::predicted_outage_ms})
    worst.*most = std::max(worst.*most, standby.*most);
  if (standby.compared_share) {
    worst.compared_share = std::min(*standby.compared_share, worst.compared_share.value_or(1));
    worst.round_ms = std::max(worst.round_ms, standby.round_ms);
    worst.differing_bytes = std::max(worst.differing_bytes, standby.differing_bytes);
  }
  if (standby.cut_lost <= worst.cut_lost) return;
  worst.cut_acknowledged = standby.cut_acknowledged;
  worst.cut_lost = standby.cut_lost;
  worst.cut_window_ms = standby.cut_window_ms;
}

PastRehearsal rehearsal_in_result(const Json& result, const Json& check) {
  PastRehearsal worst;
  for (const Json& standby : objects_of(result, "rehearsals")) {
    auto figures = json_as<PastRehearsal>(standby);
    read_into(json_at(standby, {"coverage"}), figures);
    keep_worse(worst, figures);
  }
  if (worst.compared_share < 1) worst.round_ms.reset();
  worst.summary = text_of(check, "message");
  if (const auto verdict = value_named<Verdict>(text_of(check, "verdict"));
      verdict != Verdict::unknown)
    worst.could_take_over = verdict == Verdict::pass;
  return worst;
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

std::optional<double> takeover_ms_in_result(const Json& result, const RunSummary& run) {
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

// Earlier releases did not store it.
std::optional<bool> survived_in_result(const Json& result, const RunSummary& run) {
  if (result.contains("survived")) return json_as<std::optional<bool>>(result["survived"]);
  if ((run.verdict != RunVerdict::pass && run.verdict != RunVerdict::violated) ||
      !run.outage.lower_ms || result.contains("rehearsals") || result.contains("trial"))
    return std::nullopt;
  return run.recovered_by == RecoveredBy::itself || run.recovered_by == RecoveredBy::operator_steps;
}

void take_outages(RunSummary& run, const Json& result) {
  JsonFields rto(json_at(result, {"rto"}));
  rto("lower_ms", run.outage.lower_ms);
  rto("upper_ms", run.outage.upper_ms);
  rto("outage_observed", run.outage.observed);
  rto("recovered_by", run.recovered_by);
  rto("allowed_ms", run.outage_allowed_ms);
  rto("redundancy_restored_ms", run.one_copy_ms);
  run.way_back_ms = number_of(json_at(result, {"rto", "way_back"}), "upper_ms");
  run.outage.ended_by_test_ms = ended_by_test_in_result(result, run);
  auto own = json_as<std::optional<OutageValue>>(json_at(result, {"fault_outage_ms"}));
  if (lacks_own_outage(result)) own.emplace();
  run.set_outages(OutageValue(run.outage), own);
  read_into(json_at(result, {"all_outages_ms"}), run.all_outages);
  for (const Json& outage : objects_of(result, "outages"))
    if (flag_of(outage, "is_faults_own"))
      read_into(json_at(outage, {"recovered_by"}), run.recovered_by);
  run.survived = survived_in_result(result, run);
  run.takeover_ms = takeover_ms_in_result(result, run);
}

void take_impact(RunSummary& run, const Json& result) {
  for (const Json& fault : objects_of(result, "faults"))
    run.targets.push_back(text_of(fault, "node"));
  run.product = text_of(result, "product");
  read_into(json_at(result, {"price", "crash_resyncs"}), run.crash_costs);
  const Json& resync = json_at(result, {"resync"});
  const double took_ms = number_of(resync, "took_ms").value_or(0);
  const bool by_checksums = std::ranges::any_of(
      run.crash_costs, [](const CrashCost& cost) { return cost.resync.by_checksums; });
  if (took_ms >= kTellingResyncMs && !by_checksums)
    run.resync_bits_per_s = number_of(resync, "bytes").value_or(0) * 8000 / took_ms;
}

}  // namespace

RunSummary summary_of(const Json& result) {
  RunSummary run;
  JsonFields fields(result);
  identity_fields(fields, run);
  fields("run_id", run.run_id);
  fields("duration_s", run.duration_s);
  fields("attended", run.attended);
  fields("verdict", run.verdict);
  fields("why", run.why);
  fields("class", run.cluster_class);
  fields.if_set("accepted", run.accepted);
  fields.if_set("power_cuts", run.cuts);
  message_field(fields, "aborted", run.aborted);
  // This is the one rule for which runs count.
  run.counts = (run.verdict == RunVerdict::pass || run.verdict == RunVerdict::violated) &&
               run.aborted.empty() && !flag_of(result, "history_truncated");
  for (const Json& check : json_at(result, {"checks"})) {
    const std::string name = text_of(check, "name");
    if (text_of(check, "verdict") == name_of(Verdict::unknown)) run.not_judged.push_back(name);
    if (text_of(check, "verdict") == name_of(Verdict::fail)) run.failed.push_back(name);
    if (name == kRehearsal.name) run.rehearsal = rehearsal_in_result(result, check);
  }
  take_outages(run, result);
  run.latency_before_ms = number_of(json_at(result, {"latency", "before"}), "p50_ms");
  run.latency_during_ms = number_of(json_at(result, {"latency", "during"}), "p50_ms");
  JsonFields rpo(json_at(result, {"rpo"}));
  rpo("acknowledged", run.acknowledged);
  rpo("lost", run.lost);
  rpo("stuck", run.unreadable);
  rpo("unaudited", run.not_read);
  rpo("seen_on", run.loss_seen);
  take_impact(run, result);
  return run;
}

Result<RunSummary> read_summary(const std::filesystem::path& run_folder) {
  ERNSTFALL_TRY(const Json result, read_json(run_folder / "result.json"));
  RunSummary run = summary_of(result);
  if (!value_named<RunVerdict>(text_of(result, "verdict")) || run.scenario.empty())
    return fail_at(Errc::corrupt, (run_folder / "result.json").string(), "not the result of a run");
  run.folder = run_folder.string();
  if (run.run_id.empty()) run.run_id = run_folder.filename().string();
  Environment environment = read_environment(run_folder).value_or(Environment());
  add_versions(environment, json_as<Environment>(json_at(result, {"versions"})));
  run.settings = make_settings(std::move(environment));
  return run;
}

RunSummary read_meta(const std::filesystem::path& run_folder) {
  auto run =
      json_as<RunSummary>(read_json(run_folder / "meta.json").value_or(Json()), identity_fields);
  run.folder = run_folder.string();
  run.run_id = run_folder.filename().string();
  return run;
}

}  // namespace ernstfall
