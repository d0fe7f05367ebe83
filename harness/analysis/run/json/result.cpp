// result: result.json, schema version 1; docs/reference/json.md describes every field.
#include "harness/analysis/run/json/result.h"

#include "harness/analysis/run/advice.h"

namespace ernstfall {
namespace {

void fault_fields(JsonFields& fields, const FaultResult& fault) {
  fields("fault", fault.fault);
  fields("node", fault.node);
  fields("intended", fault.intended);
  fields.ms("applied_at", fault.applied_at);
  fields.ms("confirmed_at", fault.confirmed_at);
  fields.ms("effect_at", fault.effect_at);
  fields.ms("undone_at", fault.undone_at);
  fields("confirmed_by", fault.confirmed_by);
  fields("outcome", fault.outcome);
  fields("dirty", fault.dirty);
  fields("problem", fault.problem);
}

void blind_fields(JsonFields& fields, const BlindStretch& stretch) {
  fields.ms("from_ms", stretch.from);
  fields.ms("until_ms", stretch.until);
  fields("silent_nodes", stretch.silent_nodes);
  fields.or_null("http_status", stretch.status);
  fields.or_null("client_defect", stretch.client_defect);
}

void rpo_fields(JsonFields& fields, const RunReport& report) {
  const RpoResult& rpo = report.rpo;
  fields("acknowledged", rpo.acknowledged);
  fields("lost", rpo.lost);
  fields("lost_allowed", report.lost_allowed);
  fields("indeterminate", rpo.indeterminate);
  fields("stuck", rpo.stuck);
  fields("unaudited", rpo.unaudited);
  fields("seconds", rpo.seconds);
  fields("rate_hz", rpo.rate_hz);
  fields("is_lower_bound", rpo.is_lower_bound);
  fields("broken", rpo.broken);
  fields.or_null("kept_in", rpo.kept_in);
  fields.if_set("seen_on", rpo.seen);
}

void blocks_fields(JsonFields& fields, const CanaryMeasurement& blocks) {
  fields("acknowledged", blocks.acknowledged);
  fields("lost", blocks.lost.size());
  fields("torn", blocks.torn);
  fields("out_of_order", blocks.out_of_order.size());
  fields("indeterminate", blocks.indeterminate);
  fields("unaudited", blocks.unaudited);
  fields("last_before_ms", blocks.last_before_ms);
  fields("longest_write_ms", blocks.longest_write_ms);
}

void latency_fields(JsonFields& fields, const Latency& latency) {
  const auto [p50_ms, p50_lower_ms] = latency.p50.value_or(Latency::Value());
  const auto [p99_ms, p99_lower_ms] = latency.p99.value_or(Latency::Value());
  fields.only_if(latency.p50.has_value(), "p50_ms", p50_ms);
  fields.only_if(latency.p99.has_value(), "p99_ms", p99_ms);
  fields.only_if(latency.p50.has_value(), "p50_lower_ms", p50_lower_ms);
  fields.only_if(latency.p99.has_value(), "p99_lower_ms", p99_lower_ms);
  fields("answers", latency.answers);
  fields("problem", latency.problem);
}

void probe_latency_fields(JsonFields& fields, const ProbeLatency& probe) {
  fields("probe", probe.probe);
  fields("before", probe.before, latency_fields);
  fields("during", probe.during, latency_fields);
  fields("after", probe.after, latency_fields);
}

void latencies_fields(JsonFields& fields, const RunReport& report) {
  probe_latency_fields(fields, report.latencies.front());
  fields("allowed_ms", report.latency_allowed_ms);
  fields("probes", report.latencies, probe_latency_fields);
}

void alarm_fields(JsonFields& fields, const AlarmResult& alarm) {
  fields("after_lower_ms", lower_of(alarm.after_ms));
  fields("after_upper_ms", upper_of(alarm.after_ms));
  fields("watched_ms", alarm.watched_ms);
  fields("problem", alarm.problem);
}

void evidence_fields(JsonFields& fields, const Evidence& evidence) {
  fields.ms("at_ms", evidence.at);
  fields("source", evidence.source);
  fields("text", evidence.text);
}

void check_fields(JsonFields& fields, const CheckResult& check) {
  fields("name", check.name);
  fields("verdict", check.verdict);
  fields("message", check.message);
  fields("evidence", check.evidence, evidence_fields);
}

void skew_fields(JsonFields& fields, const StartSkew& skew) {
  fields("step", skew.step);
  fields("fault", skew.fault);
  fields("nodes", skew.nodes);
  fields.ms("skew_ms", skew.skew_ns);
  fields.ms("uncertainty_ms", skew.uncertainty_ns);
  fields("by_nodes_clocks", skew.by_nodes);
}

void class_reason_fields(JsonFields& fields, const ClassReason& reason) {
  fields("rule", reason.rule);
  fields.only_if(reason.verdict != Verdict::unknown, "holds", reason.verdict == Verdict::pass);
  fields("evidence", reason.evidence);
}

void probe_summary_fields(JsonFields& fields, const ProbeSummary& probe) {
  fields("name", probe.name);
  fields("node", probe.node);
  fields("period_ms", probe.period_ms);
  fields("good", probe.good);
  fields("bad", probe.bad);
  fields("held_back", probe.held_back);
  fields("missed", probe.missed);
  fields("p50_ms", probe.p50_ms);
  fields("p99_ms", probe.p99_ms);
  fields("max_ms", probe.max_ms);
}

void rate_fields(JsonFields& fields, const RateFacts::Rate& rate) {
  fields("name", rate.source);
  fields("rate_hz", rate.rate_hz);
  fields("wanted_hz", rate.wanted_hz);
  fields("fixed", rate.fixed);
}

void rate_limit_fields(JsonFields& fields, const RateFacts::Limit& limit) {
  fields("name", limit.source);
  fields("trouble", limit.trouble);
  fields.only_if(limit.trouble == RateFacts::Trouble::late, "took_ms", to_ms(limit.took.count()));
  fields.only_if(limit.trouble == RateFacts::Trouble::late, "alone_ms", to_ms(limit.alone.count()));
  fields("said", limit.said);
}

void rates_fields(JsonFields& fields, const RateFacts& rates) {
  fields("known", rates.known());
  fields("lowered", rates.lowered());
  fields("sources", rates.rates, rate_fields);
  fields("limit", rates.limit, rate_limit_fields);
}

void sibling_fields(JsonFields& fields, const RunSummary& sibling) {
  fields("scenario", sibling.scenario);
  fields("run_id", sibling.run_id);
  fields("verdict", sibling.verdict);
  fields("class", sibling.cluster_class);
  fields("attended", sibling.attended);
  fields("recovered_by", sibling.recovered_by);
  fields("outage_observed", sibling.longest_outage().observed);
  fields("rto_lower_ms", sibling.longest_outage().lower_ms);
  fields("rto_upper_ms", sibling.longest_outage().upper_ms);
  fields("ended_by_test_ms", sibling.longest_outage().ended_by_test_ms);
  fields("fault_outage_ms", sibling.outage);
}

void refusing_fields(JsonFields& fields, const RefusingVolume& volume) {
  fields("node", volume.node);
  fields("volume", volume.what);
  fields("journal_aborted", volume.journal_aborted);
}

void repair_fields(JsonFields& fields, const OperatorFacts& step) {
  fields("step", step.step);
  fields("node", step.node);
  fields.ms("begin_ms", step.begin);
  fields("problem", step.detail);
}

// Each member is there only if it has something to say.
void aftermath_fields(JsonFields& fields, const RunReport& report) {
  const Aftermath& aftermath = report.aftermath;
  if (!aftermath.price_json.empty())
    fields("price", OrderedJson::parse(aftermath.price_json, nullptr, false));
  if (const auto took_ns = aftermath.protection_took_ns)
    fields("protection", OrderedJson{{"took_ms", to_ms(*took_ns)}});
  if (!aftermath.overdue_order.empty()) fields("overdue_order", aftermath.overdue_order);
  if (const auto& files = aftermath.files_at_risk)
    fields(
        "files_at_risk",
        OrderedJson{{"count", files->count},
                    {"first", files->first},
                    {"problem", files->problem.empty() ? OrderedJson() : json_of(files->problem)}});
  if (aftermath.resync_bytes > 0)
    fields("resync", OrderedJson{{"bytes", aftermath.resync_bytes},
                                 {"took_ms", to_ms(aftermath.resync_took_ns)}});
  fields.if_set("pending", report.pending);
  fields.if_set("repairs", aftermath.repairs, repair_fields);
  fields.if_set("emergency", aftermath.emergency);
  fields.if_set("notes", aftermath.notes);
  if (const auto& accepted = report.accepted_residue)
    fields("accepted_residue", OrderedJson{{"at", accepted->utc},
                                           {"reason", accepted->reason},
                                           {"differences", accepted->differences}});
}

void series_fields(JsonFields& fields, const SeriesFacts& series) {
  fields("planned_steps", series.planned);
  fields("timeouts", series.timeouts);
  fields.or_null("ended_because", series.ended_because);
}

void result_fields(JsonFields& fields, const RunReport& report) {
  fields("schema_version", report.schema_version);
  fields("verdict", report.verdict);
  fields("class", report.cluster_class);
  fields("run_id", report.run_id);
  fields("cluster", report.cluster);
  fields("scenario", report.scenario);
  fields("title", report.title);
  fields("attended", report.attended);
  fields("started", report.started_utc);
  fields("duration_s", report.duration_s);
  fields("seed", report.seed);
  fields("versions", report.versions);
  fields.object("power", [&report](JsonFields& by_node) {
    for (const NodePower& node : report.power) by_node(node.node, node.kind);
  });
  fields("evidence_level", report.evidence_level);
  fields("why", report.why);
  fields("next_steps", steps_in_one_list(report));
  fields("fault", report.faults.empty() ? nullptr : &report.faults.front(), fault_fields);
  fields("faults", report.faults, fault_fields);
  fields("survived", report.survived());
  outages_fields(fields, report);
  fields.only_if(!report.latencies.empty(), "latency", report, latencies_fields);
  fields("rpo", report, rpo_fields);
  fields("blocks", report.blocks, blocks_fields);
  fields("alarm", report.alarm, alarm_fields);
  fields("checks", report.checks, check_fields);
  fields("start_skew", report.start_skews, skew_fields);
  fields("class_reasons", report.class_reasons, class_reason_fields);
  timeline_fields(fields, report);
  fields("probes", report.probes, probe_summary_fields);
  fields("rates", report.rates, rates_fields);
  fields("sibling", report.sibling, sibling_fields);
  fields("not_measured", report.not_measured);
  fields("history_truncated", report.history_truncated);
  fields("aborted", report.aborted);
  if (Text aborted = report.aborted; !aborted.empty()) message_field(fields, "aborted", aborted);
  fields.if_set("blind", report.blind, blind_fields);
  if (const auto& survival = report.survival)
    fields("survival", OrderedJson{{"expected", survival->is_expected},
                                   {"means", survival->means.empty() ? OrderedJson()
                                                                     : json_of(survival->means)}});
  fields.if_set("product", report.product);
  fields.if_set("trial", report.trial);
  fields.if_set("rehearsals", report.rehearsals);
  fields.if_set("power_cuts", report.power_cuts);
  fields.if_set("household", report.household);
  fields.if_set("capacity", report.capacity);
  fields.if_set("accepted", report.accepted);
  if (const auto& twin = report.twin)
    fields("twin",
           OrderedJson{{"of", twin->name}, {"versions", twin->versions}, {"lacks", twin->lacks}});
  fields.object("storage", [&report](JsonFields& storage) {
    storage("primary_without_quorum", report.storage.without_quorum);
    storage("refusing_writes", report.storage.refusing, refusing_fields);
  });
  fields("journal_problem", report.journal_problem);
  aftermath_fields(fields, report);
  fields("steps", report.impacts);
  if (report.is_series()) fields("series", report.series, series_fields);
}

}  // namespace

OrderedJson result_json(const RunReport& report) {
  return json_of(report, result_fields);
}

}  // namespace ernstfall
