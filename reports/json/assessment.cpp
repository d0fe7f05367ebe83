// assessment: assessment.json, schema version 1; docs/reference/json.md describes
// every field. Sentences are English, whatever language other reports have.
#include "harness/analysis/assess/everyday.h"
#include "reports/json/parts.h"

namespace ernstfall {
namespace {

void assessed_outage_fields(JsonFields& fields, const OutageValue& outage) {
  fields("lower_ms", outage.lower_ms);
  fields("upper_ms", outage.upper_ms);
  fields("outage_observed", outage.observed);
  fields("ended_by_test_ms", outage.ended_by_test_ms);
}

void run_link_fields(JsonFields& fields, const RunRow& run) {
  fields("run_id", run.run_id);
  fields("scenario", run.scenario);
  fields("folder", run.folder);
}

void need_fields(JsonFields& fields, const NeedResult& result) {
  const bool alone = result.outcome != NeedOutcome::untested;
  fields("id", result.need.id());
  fields("title", result.need.title());
  fields("pair", result.need.is_pair());
  fields("outcome", result.outcome);
  fields("attended_outcome", result.attended);
  fields.only_if(alone, "shortest", result.best, assessed_outage_fields);
  fields.only_if(alone, "longest", result.worst, assessed_outage_fields);
  fields("attended_longest", result.with_operator, assessed_outage_fields);
  fields("acknowledged", result.acknowledged);
  fields("lost", result.lost);
  fields.only_if(!result.runs.empty(), "invariants_held", result.safe);
  fields("runs", result.runs, run_link_fields);
  fields("left_out", result.left_out, left_out_fields);
}

void everyday_fields(JsonFields& fields, const EverydayResult& result) {
  const EverydayEntry& entry = everyday_entry(result.kind);
  const bool tested = !result.runs.empty();
  fields("id", entry.id);
  fields("title", Text(entry.title));
  fields("judged", entry.is_judged);
  fields("steps", result.steps);
  fields.only_if(tested, "downloads_longest", result.downloads, assessed_outage_fields);
  fields.only_if(tested, "uploads_longest", result.uploads, assessed_outage_fields);
  fields("resets", result.resets);
  fields.only_if(tested, "disturbed", !result.harm.empty());
  fields("lost", result.lost);
  fields("runs", result.runs, run_link_fields);
}

void year_part_fields(JsonFields& fields, const YearPart& part) {
  const bool known = part.each.has_value();
  const Downtime each = part.each.value_or(Downtime());
  fields("id", part.id);
  fields("title", part.title);
  fields("key", year_event(part.event).key);
  fields("per_year", part.frequency.per_year);
  fields("source", part.frequency.source);
  fields.only_if(known, "needs", part.needs);
  fields.only_if(known, "downloads_each_ms", each.downloads_ms);
  fields.only_if(known, "uploads_each_ms", each.uploads_ms);
  fields.only_if(known, "downloads_min", part.a_year().downloads_ms / kMsPerMinute);
  fields.only_if(known, "uploads_min", part.a_year().uploads_ms / kMsPerMinute);
  fields("lost", part.lost);
}

void rule_fields(JsonFields& fields, const RuleResult& result, const Assessment& assessment) {
  const RuleEntry& entry = rule_entry(result.rule);
  fields("id", entry.id);
  fields("title", Text(entry.title));
  fields("needed_for", entry.needed);
  fields("breaks", entry.breaks);
  fields("state", named(kRuleVerdicts, result.state).name);
  fields("waived", false);  // no rule is, but the key is promised
  fields("evidence", result.statements, [&assessment](JsonFields& one, const RunFinding& found) {
    one("state", named(kRuleVerdicts, found.verdict).name);
    one.or_null("fault", found.need ? assessment.needs[*found.need].need.id() : "");
    one("text", found.text);
    one("run", found.run, run_link_fields);
  });
}

void time_cost_fields(JsonFields& fields, const TimeCost& time) {
  fields("basis", time.basis);
  fields("until", time.until);
  fields("ms", time.ms);
  fields("text", clauses(time.words, time.note));
}

void node_cost_fields(JsonFields& fields, const NodeCost& cost) {
  fields("node", cost.node);
  fields("outage", cost.time, time_cost_fields);
  fields("predicted_outage", cost.predicted, time_cost_fields);
  fields("data", cost.data, [](JsonFields& one, const DataCost& data) {
    one("basis", data.basis);
    one.only_if(data.basis != Basis::unknown, "lost", data.lost);
    one("acknowledged", data.acknowledged);
    one("text", clauses(data.words, data.note));
  });
}

void gap_fields(JsonFields& fields, const Gap& gap) {
  fields("rule", rule_entry(gap.rule).id);
  fields("state", named(kRuleVerdicts, gap.state).name);
  fields("missing", gap.missing);
  fields("evidence", gap.evidence);
  fields("options", gap.options, [](JsonFields& one, const GapOption& option) {
    one("what", option.what);
    one("price", option.trade_off);
  });
}

}  // namespace

void json_fields(JsonFields& fields, const Year& year) {
  fields("downloads_min", year.sum().downloads_ms / kMsPerMinute);
  fields("uploads_min", year.sum().uploads_ms / kMsPerMinute);
  fields("unmeasured", year.unmeasured());
  fields("with_loss", year.with_loss());
  fields.ms("reaction_ms", year.config.reaction);
  fields.ms("repair_ms", year.config.repair);
  fields("parts", year.parts, year_part_fields);
}

void json_fields(JsonFields& fields, const Assessment& assessment) {
  fields("schema_version", 1);
  fields("cluster", assessment.cluster);
  fields("class", assessment.cluster_class);
  fields("at_most", assessment.at_most);
  fields("why", sentences(assessment.why));
  fields("target_ms", assessment.settings.target_ms);
  fields("from", assessment.from_utc);
  fields("to", assessment.to_utc);
  fields("counted", assessment.counted);
  fields("rules", assessment.rules, [&assessment](JsonFields& one, const RuleResult& rule) {
    rule_fields(one, rule, assessment);
  });
  fields("nodes", assessment.nodes, node_cost_fields);
  fields("changes", assessment.changes, [](JsonFields& one, const BestChange& change) {
    one("what", change.what);
    one("gain", change.gain);
  });
  fields("rehearsal", assessment.rehearsal, run_link_fields);
  fields("faults", assessment.needs, need_fields);
  fields("everyday", assessment.everyday, everyday_fields);
  fields("year", assessment.year);
  fields("single_points_of_failure", assessment.single_points,
         [&assessment](JsonFields& one, const SinglePoint& point) {
           one("component", point.component);
           one("fault", assessment.needs[point.need].need.id());
           one("text", point.why);
           one("operator_helps", point.operator_helps);
           one("basis", point.run ? Basis::measured : Basis::predicted);
           one("run", point.run, run_link_fields);
         });
  fields("next", assessment.next, [](JsonFields& one, const NextClass& next) {
    one("class", next.value);
    one("gaps", next.gaps, gap_fields);
  });
  fields("left_out", assessment.left_out, left_out_fields);
  fields("other_runs", assessment.other_runs, run_link_fields);
  fields("differences", assessment.differences, difference_fields);
}

std::string render_json(const Assessment& assessment, const View& /*view*/) {
  return dump_json(json_of(assessment), 2);
}

}  // namespace ernstfall
