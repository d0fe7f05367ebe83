// plan: plan.json, schema version 1; docs/reference/json.md describes the fields.
#include "harness/analysis/plan/plan_report.h"
#include "reports/json/parts.h"

namespace ernstfall {
namespace {

void fault_figures_fields(JsonFields& fields, const FaultFigures& figures) {
  fields("folder", figures.run->folder);
  fields("counts", figures.counts);
  fields("harmful", figures.is_harmful);
  fields("outage", figures.outage);
  fields("later_outages", figures.later_outages);
  fields("lost", figures.lost);
  fields("loss_window_ms", figures.loss_window_ms);
  fields("one_copy", figures.one_copy);
  fields("upload_ms", figures.upload_ms);
}

void fault_change_fields(JsonFields& fields, const FaultChange& fault) {
  fields("scenario", fault.after.run->scenario);
  fields("before", fault.before, fault_figures_fields);
  fields("after", fault.after, fault_figures_fields);
  fields("outage", fault.outage);
  fields("later_outages", fault.later_outages);
  fields("loss", fault.loss);
  fields("one_copy", fault.one_copy);
}

void refusal_fields(JsonFields& fields, const StepRefusal& refusal) {
  fields("node", refusal.node);
  fields("kind", refusal.kind);
  fields("reason", refusal.reason);
}

void plan_step_fields(JsonFields& fields, const PlanStep& planned) {
  const Remedy& remedy = planned.step.remedy;
  const std::optional<Assessment>& then = planned.assessment;
  fields("remedy", remedy.name);
  fields("title", remedy.title.english);
  fields("state", planned.state);
  fields.or_null("detail", planned.detail);
  fields("outdated", planned.is_outdated);
  fields("needs_rollback", planned.needs_rollback);
  fields("recorded", planned.is_recorded);
  fields("needs", remedy.needs);
  fields("lacks", planned.step.lacks);
  fields("excluded_by", planned.step.excluded_by);
  fields("unset", planned.step.unset);
  fields("refusals", planned.refusals, refusal_fields);
  fields("twin_needs", planned.twin_needs);
  fields.object("downtime", [&](JsonFields& downtime) {
    downtime("expected", remedy.stops_service  ? "service-stops"
                         : remedy.restarts_pod ? "pod-restarts"
                                               : "none");
    downtime("measured", planned.downtime);
  });
  fields("cost", remedy.cost.english);
  fields.or_null("unproven", remedy.unproven.english);
  fields.only_if(planned.is_recommended(), "files", "files/" + planned.folder);
  fields("class", then ? &then->cluster_class : nullptr);
  fields("year", then ? &then->year : nullptr);
  fields("upload_before_ms", planned.upload_before_ms);
  fields("upload_ms", planned.upload_ms);
  fields("faults", planned.faults, fault_change_fields);
}

void journal_count_fields(JsonFields& fields, const JournalCount& count) {
  fields("event", year_event(count.event).key);
  fields("node", count.node);
  fields("count", count.count);
  fields("days", count.days);
}

std::string name_of_stage(const std::optional<Stage>& stage) {
  if (!stage) return {};
  return stage->planned == nullptr ? "as-it-is" : stage->planned->step.remedy.name;
}

void plan_fields(JsonFields& fields, const PlanReport& report) {
  fields("schema_version", 1);
  fields("cluster", report.cluster);
  fields.or_null("not_asked", report.not_asked);
  fields.or_null("entry_assumed", report.entry_assumed);
  fields("variables", report.variables);
  fields("target_ms", report.target_ms);
  fields("round_trip_ms", report.round_trip_ms);
  fields("volume_bytes", report.volume_bytes);
  fields("journals", report.journals, journal_count_fields);
  fields("path_findings", report.path_findings);
  fields.or_null("best_step", name_of_stage(best_stage(report)));
  fields("steps", report.steps, plan_step_fields);
  fields("start", report.start);
  fields("end", report.end);
}

}  // namespace

std::string render_json(const PlanReport& report, const View& /*view*/) {
  return dump_json(json_of(report, plan_fields), 2);
}

}  // namespace ernstfall
