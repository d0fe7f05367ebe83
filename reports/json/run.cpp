// run: result.json, schema version 1; docs/reference/json.md describes every field.

#include "harness/analysis/run/advice.h"
#include "harness/analysis/run/recovery/steps.h"
#include "harness/foundation/lang/stored.h"
#include "reports/json/outages.h"
#include "reports/json/parts.h"

namespace ernstfall {
namespace {

OrderedJson fault_json(const FaultResult& fault) {
  return {{"fault", fault.fault},
          {"node", fault.node},
          {"intended", fault.intended.english()},
          {"applied_at", at_ms(fault.applied_at)},
          {"confirmed_at", at_ms(fault.confirmed_at)},
          {"effect_at", at_ms(fault.effect_at)},
          {"undone_at", at_ms(fault.undone_at)},
          {"confirmed_by", fault.confirmed_by.english()},
          {"outcome", fault_outcome_name(fault.outcome)},
          {"dirty", fault.dirty},
          {"problem", fault.problem.english()}};
}

OrderedJson blind_json(const BlindStretch& stretch) {
  return {{"from_ms", to_ms(stretch.from)},
          {"until_ms", to_ms(stretch.until)},
          {"silent_nodes", stretch.silent_nodes},
          {"http_status", only_if(stretch.status > 0, stretch.status)},
          {"client_defect", or_null(stretch.client_defect)}};
}

OrderedJson rpo_json(const RunReport& report) {
  const RpoResult& rpo = report.rpo;
  OrderedJson json{{"acknowledged", rpo.acknowledged},
                   {"lost", rpo.lost},
                   {"lost_allowed", report.lost_allowed},
                   {"indeterminate", rpo.indeterminate},
                   {"stuck", rpo.stuck},
                   {"unaudited", rpo.unaudited},
                   {"seconds", or_null(rpo.seconds)},
                   {"rate_hz", rpo.rate_hz},
                   {"is_lower_bound", rpo.is_lower_bound},
                   {"broken", rpo.broken},
                   {"kept_in", or_null(rpo.kept_in)}};
  if (rpo.seen != LossSeen::on_cluster) json["seen_on"] = loss_seen_name(rpo.seen);
  return json;
}

OrderedJson blocks_json(const RunReport& report) {
  if (!report.blocks) return nullptr;
  const BlockResult& blocks = *report.blocks;
  return {{"acknowledged", blocks.acknowledged},
          {"lost", blocks.lost},
          {"torn", blocks.torn},
          {"out_of_order", blocks.out_of_order},
          {"indeterminate", blocks.indeterminate},
          {"unaudited", blocks.unaudited},
          {"last_before_ms", or_null(blocks.last_before_ms)},
          {"longest_write_ms", blocks.longest_write_ms}};
}

OrderedJson latency_part_json(const Latency& latency) {
  const auto value = [](const std::optional<Latency::Value>& of, double Latency::Value::*member) {
    return of ? OrderedJson((*of).*member) : OrderedJson();
  };
  return {{"p50_ms", value(latency.p50, &Latency::Value::ms)},
          {"p99_ms", value(latency.p99, &Latency::Value::ms)},
          {"p50_lower_ms", value(latency.p50, &Latency::Value::lower_ms)},
          {"p99_lower_ms", value(latency.p99, &Latency::Value::lower_ms)},
          {"answers", latency.answers},
          {"problem", latency.problem}};
}

OrderedJson latency_json(const RunReport& report) {
  if (report.latencies.empty()) return nullptr;
  OrderedJson probes = OrderedJson::array();
  for (const ProbeLatency& probe : report.latencies)
    probes.push_back({{"probe", probe.probe},
                      {"before", latency_part_json(probe.before)},
                      {"during", latency_part_json(probe.during)},
                      {"after", latency_part_json(probe.after)}});
  OrderedJson latency = probes.front();
  latency["allowed_ms"] = or_null(report.latency_allowed_ms);
  latency["probes"] = std::move(probes);
  return latency;
}

OrderedJson alarm_json(const RunReport& report) {
  if (!report.alarm) return nullptr;
  const AlarmResult& alarm = *report.alarm;
  return {{"after_lower_ms", or_null(lower_of(alarm.after_ms))},
          {"after_upper_ms", or_null(upper_of(alarm.after_ms))},
          {"watched_ms", alarm.watched_ms},
          {"problem", alarm.problem}};
}

OrderedJson check_json(const CheckResult& check) {
  OrderedJson evidence = OrderedJson::array();
  for (const Evidence& item : check.evidence)
    evidence.push_back({{"at_ms", to_ms(item.at)}, {"source", item.source}, {"text", item.text}});
  return {{"name", check.name},
          {"verdict", verdict_name(check.verdict)},
          {"message", check.message},
          {"evidence", std::move(evidence)}};
}

OrderedJson sibling_json(const RunSummary& sibling) {
  return {{"scenario", sibling.scenario},
          {"run_id", sibling.run_id},
          {"verdict", run_verdict_name(sibling.verdict)},
          {"class", cluster_class_name(sibling.cluster_class)},
          {"attended", sibling.attended},
          {"recovered_by", recovered_by_name(sibling.recovered_by)},
          {"outage_observed", sibling.longest_outage().observed},
          {"rto_lower_ms", or_null(sibling.longest_outage().lower_ms)},
          {"rto_upper_ms", or_null(sibling.longest_outage().upper_ms)},
          {"ended_by_test_ms", or_null(sibling.longest_outage().ended_by_test_ms)},
          {"fault_outage_ms", sibling.outage}};
}

OrderedJson names_of(const std::vector<const StepType*>& steps) {
  OrderedJson names = OrderedJson::array();
  for (const StepType* step : steps) names.push_back(step->name);
  return names;
}

OrderedJson recovery_json(const RecoverySteps& recovery) {
  OrderedJson boundaries = OrderedJson::array();
  for (const Boundary& boundary : recovery.boundaries)
    boundaries.push_back(
        {{"name", boundary.step->name},
         {"at_ms", at_ms(boundary.at)},
         {"lower_ms", boundary.at ? OrderedJson(to_ms(boundary.lower)) : OrderedJson()},
         {"upper_ms", boundary.at ? OrderedJson(to_ms(boundary.upper)) : OrderedJson()},
         {"proof", boundary.proof},
         {"gap", boundary.gap},
         {"unordered_with", names_of(boundary.unordered_with)}});
  return {{"boundaries", std::move(boundaries)},
          {"largest", recovery.largest == nullptr ? "" : recovery.largest->name},
          {"largest_governed_by", recovery.largest_governed_by},
          {"or_largest", names_of(recovery.or_largest)}};
}

OrderedJson predictions_json(const RunReport& report) {
  OrderedJson predictions = OrderedJson::array();
  for (const Prediction& prediction : report.predictions) {
    OrderedJson inputs = OrderedJson::array();
    for (const Prediction::Input& input : prediction.inputs)
      inputs.push_back({{"name", input.name}, {"value", input.value}, {"from", input.from}});
    predictions.push_back({{"name", prediction.name},
                           {"verdict", prediction_verdict_name(prediction.verdict)},
                           {"lower_ms", or_null(prediction.lower_ms)},
                           {"upper_ms", or_null(prediction.upper_ms)},
                           {"measured_lower_ms", or_null(prediction.measured_lower_ms)},
                           {"measured_upper_ms", or_null(prediction.measured_upper_ms)},
                           {"formula", prediction.formula},
                           {"source", prediction.source},
                           {"inputs", std::move(inputs)},
                           {"finding", prediction.finding},
                           {"why", prediction.why}});
  }
  return predictions;
}

OrderedJson clocks_json(const RunReport& report) {
  OrderedJson clocks = OrderedJson::array();
  for (const NodeClockSummary& clock : report.clocks) {
    OrderedJson steps = OrderedJson::array();
    for (const ClockStep& step : clock.steps)
      steps.push_back({{"from_ms", to_ms(step.from)},
                       {"until_ms", to_ms(step.until)},
                       {"by_lower_ms", to_ms(step.by.lower_ns)},
                       {"by_upper_ms", to_ms(step.by.upper_ns)}});
    OrderedJson rates = OrderedJson::array();
    for (const ClockRate& rate : clock.rates)
      rates.push_back({{"from_ms", to_ms(rate.from)},
                       {"until_ms", to_ms(rate.until)},
                       {"lower_ppm", rate.lower_ppm},
                       {"upper_ppm", rate.upper_ppm}});
    const auto& offset = clock.offset;
    const auto& drift = clock.drift;
    clocks.push_back(
        {{"node", clock.node},
         {"round_trips", clock.round_trips},
         {"one_way", clock.one_way},
         {"silent", clock.silent},
         {"offset_ms", offset ? OrderedJson(to_ms(offset->middle_ns())) : OrderedJson()},
         {"uncertainty_ms", offset ? OrderedJson(to_ms(offset->uncertainty_ns())) : OrderedJson()},
         {"at_ms", offset ? OrderedJson(to_ms(clock.offset_at)) : OrderedJson()},
         {"uncertainty_max_ms",
          offset ? OrderedJson(to_ms(clock.uncertainty_max_ns)) : OrderedJson()},
         {"drift_lower_ppm", drift ? OrderedJson(drift->lower_ppm) : OrderedJson()},
         {"drift_upper_ppm", drift ? OrderedJson(drift->upper_ppm) : OrderedJson()},
         {"rates", std::move(rates)},
         {"steps", std::move(steps)}});
  }
  return clocks;
}

OrderedJson rates_json_of(const RunReport& report) {
  if (!report.rates) return nullptr;
  OrderedJson sources = OrderedJson::array();
  for (const RateFacts::Rate& rate : report.rates->rates)
    sources.push_back({{"name", rate.source},
                       {"rate_hz", rate.rate_hz},
                       {"wanted_hz", rate.wanted_hz},
                       {"fixed", rate.fixed}});
  OrderedJson limit = nullptr;
  if (const auto& seen = report.rates->limit)
    limit = {{"name", seen->source},
             {"trouble", seen->late ? "late" : "failing"},
             {"took_ms", seen->late ? OrderedJson(to_ms(seen->took_ns)) : OrderedJson()},
             {"alone_ms", seen->late ? OrderedJson(to_ms(seen->alone_ns)) : OrderedJson()},
             {"said", seen->said}};
  return {{"known", report.rates->known},
          {"lowered", report.rates->lowered()},
          {"sources", std::move(sources)},
          {"limit", std::move(limit)}};
}

OrderedJson lists_json(const RunReport& report) {
  OrderedJson reasons = OrderedJson::array();
  for (const ClassReason& reason : report.class_reasons)
    reasons.push_back({{"rule", reason.rule},
                       {"holds", reason.known ? OrderedJson(reason.holds) : OrderedJson()},
                       {"evidence", reason.evidence}});
  OrderedJson probes = OrderedJson::array();
  for (const ProbeSummary& probe : report.probes)
    probes.push_back({{"name", probe.name},
                      {"node", probe.node},
                      {"period_ms", probe.period_ms},
                      {"good", probe.good},
                      {"bad", probe.bad},
                      {"held_back", probe.held_back},
                      {"missed", probe.missed},
                      {"p50_ms", probe.p50_ms},
                      {"p99_ms", probe.p99_ms},
                      {"max_ms", probe.max_ms}});
  OrderedJson skews = OrderedJson::array();
  for (const StartSkew& skew : report.start_skews)
    skews.push_back({{"step", skew.step},
                     {"fault", skew.fault},
                     {"nodes", skew.nodes},
                     {"skew_ms", to_ms(skew.skew_ns)},
                     {"uncertainty_ms", to_ms(skew.uncertainty_ns)},
                     {"by_nodes_clocks", skew.by_nodes}});
  return {{"start_skew", std::move(skews)},
          {"class_reasons", std::move(reasons)},
          {"phases", phases_json(report.phases)},
          {"recovery", recovery_json(report.recovery)},
          {"predictions", predictions_json(report)},
          {"clocks", clocks_json(report)},
          {"probes", std::move(probes)},
          {"rates", rates_json_of(report)}};
}

OrderedJson difference_json(const DiskCoverage::Difference& difference) {
  return {{"offset_bytes", difference.offset_bytes},
          {"bytes", difference.bytes},
          {"file", difference.file.empty() ? OrderedJson() : OrderedJson(difference.file)}};
}

OrderedJson coverage_json(const std::optional<DiskCoverage>& coverage) {
  if (!coverage) return nullptr;
  return {{"compared_bytes", coverage->compared_bytes},
          {"used_bytes", coverage->used_bytes},
          {"compared_share", coverage->compared_share},
          {"round_ms", or_null(coverage->round_ms)},
          {"differing_bytes", coverage->differing_bytes()},
          {"differences", json_list(coverage->differences, difference_json)}};
}

OrderedJson copy_steps_json(const std::vector<RehearsalResult::Step>& steps) {
  OrderedJson all;
  for (const RehearsalResult::Step& step : steps)
    all[std::string(step.name)] = {{"verdict", verdict_name(step.verdict)}, {"what", step.what}};
  return all;
}

OrderedJson power_cut_json(const RpoMeasurement& cut) {
  if (cut.seen == LossSeen::nowhere) return {{"unknown_because", cut.unseen_because}};
  return {{"acknowledged", cut.acknowledged},
          {"lost", cut.lost.size() + cut.stuck},
          {"unaudited", cut.unaudited},
          {"window_ms", cut.seconds ? OrderedJson(*cut.seconds * 1000) : OrderedJson()},
          {"is_lower_bound", cut.is_lower_bound},
          {"takes_uploads", cut.takes_uploads}};
}

OrderedJson rehearsal_json(const RehearsalResult& rehearsal) {
  OrderedJson json{{"node", rehearsal.node},
                   {"verdict", verdict_name(rehearsal.verdict)},
                   {"summary", rehearsal.summary},
                   {"evidence_level", rehearsal.evidence_level},
                   {"mounted_ms", or_null(rehearsal.mounted_ms)},
                   {"service_up_ms", or_null(rehearsal.service_up_ms)},
                   {"pause_ms", or_null(rehearsal.pause_ms)},
                   {"resync_bytes", or_null(rehearsal.resync_bytes)},
                   {"predicted_outage_ms", or_null(rehearsal.predicted_outage_ms)},
                   {"coverage", coverage_json(rehearsal.coverage)},
                   {"tried", rehearsal.tried},
                   {"only_read", rehearsal.only_read},
                   {"not_covered", rehearsal.not_covered},
                   {"steps", copy_steps_json(rehearsal.steps)}};
  if (rehearsal.power_cut) json["power_cut"] = power_cut_json(*rehearsal.power_cut);
  return json;
}

// Each member is there only if it has something to say.
void add_aftermath_json(const RunReport& report, OrderedJson& root) {
  const Aftermath& aftermath = report.aftermath;
  if (!aftermath.price_json.empty())
    root["price"] = OrderedJson::parse(aftermath.price_json, nullptr, false);
  if (aftermath.protection_took_ns)
    root["protection"] = {{"took_ms", to_ms(*aftermath.protection_took_ns)}};
  if (const auto& files = aftermath.files_at_risk)
    root["files_at_risk"] = {{"count", files->count},
                             {"first", files->first},
                             {"problem", or_null(files->problem.english())}};
  if (aftermath.resync_bytes > 0)
    root["resync"] = {{"bytes", aftermath.resync_bytes},
                      {"took_ms", to_ms(aftermath.resync_took_ns)}};
  if (!report.pending.empty()) root["pending"] = report.pending;
  for (const OperatorFacts& step : aftermath.repairs)
    root["repairs"].push_back({{"step", step.step},
                               {"node", step.node},
                               {"begin_ms", to_ms(step.begin)},
                               {"problem", step.detail}});
  if (!aftermath.emergency.empty()) root["emergency"] = aftermath.emergency;
  for (const Aftermath::Note& note : aftermath.notes)
    root["notes"].push_back(
        {{"node", note.node}, {"section", note.section}, {"was", note.was}, {"is", note.is}});
  if (const auto& accepted = report.accepted_residue)
    root["accepted_residue"] = {{"at", accepted->utc},
                                {"reason", accepted->reason},
                                {"differences", accepted->differences}};
}

}  // namespace

std::string render_json(const RunReport& report, const View& /*view*/) {
  OrderedJson power = OrderedJson::object();
  for (const NodePower& node : report.power) power[node.node] = node.kind;
  OrderedJson root{
      {"schema_version", report.schema_version},
      {"verdict", run_verdict_name(report.verdict)},
      {"class", cluster_class_name(report.cluster_class)},
      {"run_id", report.run_id},
      {"cluster", report.cluster},
      {"scenario", report.scenario},
      {"title", report.title},
      {"attended", report.attended},
      {"started", report.started_utc},
      {"duration_s", report.duration_s},
      {"seed", report.seed},
      {"versions", report.versions},
      {"power", std::move(power)},
      {"evidence_level", report.evidence_level},
      {"why", report.why},
      {"next_steps", steps_in_one_list(report)},
      {"fault", report.faults.empty() ? OrderedJson() : fault_json(report.faults.front())},
      {"faults", json_list(report.faults, fault_json)},
      {"survived", or_null(report.survived())},
      {"rto", rto_json(report)},
      {"outages", outages_json(report)},
      {"fault_outage_ms", report.rto.outage()},
      {"all_outages_ms", report.all_outages()},
      {"latency", latency_json(report)},
      {"rpo", rpo_json(report)},
      {"blocks", blocks_json(report)},
      {"alarm", alarm_json(report)},
      {"checks", json_list(report.checks, check_json)}};
  root.update(lists_json(report));
  root["sibling"] = report.sibling ? sibling_json(*report.sibling) : OrderedJson();
  root["not_measured"] = report.not_measured;
  root["history_truncated"] = report.history_truncated;
  root["aborted"] = report.aborted.english();
  if (!report.aborted.empty()) root.update(put_message("aborted", report.aborted, {}));
  if (!report.blind.empty()) root["blind"] = json_list(report.blind, blind_json);
  if (report.survival)
    root["survival"] = {{"expected", report.survival->is_expected},
                        {"means", or_null(report.survival->means.english())}};
  if (!report.product.empty()) root["product"] = report.product;
  if (report.trial) root["trial"] = *report.trial;
  if (!report.rehearsals.empty()) root["rehearsals"] = json_list(report.rehearsals, rehearsal_json);
  if (!report.household.empty()) root["household"] = report.household;
  if (!report.capacity.empty()) root["capacity"] = report.capacity;
  if (report.accepted) root["accepted"] = acceptance_json(report.accepted);
  if (report.twin)
    root["twin"] = {{"of", report.twin->name},
                    {"versions", report.twin->versions},
                    {"lacks", report.twin->lacks}};
  OrderedJson refusing = OrderedJson::array();
  for (const StorageTrouble::Volume& volume : report.storage.refusing)
    refusing.push_back({{"node", volume.node},
                        {"volume", volume.what},
                        {"journal_aborted", volume.journal_aborted}});
  root["storage"] = {{"primary_without_quorum", report.storage.without_quorum},
                     {"refusing_writes", refusing}};
  root["journal_problem"] = report.journal_problem;
  add_aftermath_json(report, root);
  add_steps_json(report, root);
  // Node output may hold any bytes; they must not keep a result from being written.
  return dump_json(root, 2);
}

void to_json(OrderedJson& json, const TrialResult& trial) {
  json = {{"node", trial.node},
          {"verdict", verdict_name(trial.verdict)},
          {"summary", trial.summary},
          {"downtime_ms", or_null(trial.downtime_ms)},
          {"migration_ms", or_null(trial.migration_ms)},
          {"rollback", verdict_name(trial.rollback)},
          {"all_users", trial.all_users},
          {"not_tried", trial.not_tried},
          {"counts", only_if(!trial.counts.empty(), trial.counts)},
          {"steps", copy_steps_json(trial.steps)}};
}

}  // namespace ernstfall
