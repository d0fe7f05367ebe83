// plan: plan.json, schema version 1; docs/reference/json.md describes the fields.
#include <array>

#include "harness/analysis/plan/plan_report.h"
#include "reports/json/parts.h"

namespace ernstfall {
namespace {

std::string_view name_of(Change change) {
  static constexpr std::array<std::string_view, 4> kNames{"unknown", "same", "better", "worse"};
  return kNames.at(static_cast<std::size_t>(change));
}

OrderedJson of_figures(const FaultFigures& figures) {
  return {{"folder", figures.run.folder},
          {"counts", figures.counts},
          {"harmful", figures.is_harmful},
          {"outage", figures.outage},
          {"later_outages", figures.later_outages},
          {"lost", figures.lost},
          {"loss_window_ms", or_null(figures.loss_window_ms)},
          {"one_copy", or_null(figures.one_copy)},
          {"upload_ms", or_null(figures.upload_ms)}};
}

OrderedJson of_fault(const FaultChange& fault) {
  return {{"scenario", fault.after.run.scenario},
          {"before", fault.before ? of_figures(*fault.before) : OrderedJson()},
          {"after", of_figures(fault.after)},
          {"outage", name_of(fault.outage)},
          {"later_outages", name_of(fault.later_outages)},
          {"loss", name_of(fault.loss)},
          {"one_copy", name_of(fault.one_copy)}};
}

OrderedJson of_refusal(const StepRefusal& refusal) {
  return {{"node", refusal.node},
          {"kind", refusal_kind_name(refusal.kind)},
          {"reason", refusal.reason}};
}

OrderedJson of_downtime(const PlanStep& planned) {
  const Remedy& remedy = planned.step.remedy;
  return {{"expected", remedy.stops_service  ? "service-stops"
                       : remedy.restarts_pod ? "pod-restarts"
                                             : "none"},
          {"measured", or_null(planned.downtime)}};
}

OrderedJson of_step(const PlanStep& planned) {
  const Remedy& remedy = planned.step.remedy;
  return {{"remedy", remedy.name},
          {"title", remedy.title.english},
          {"state", step_state_name(planned.state)},
          {"detail", or_null(planned.detail)},
          {"outdated", planned.is_outdated},
          {"needs_rollback", planned.needs_rollback},
          {"recorded", planned.is_recorded},
          {"needs", remedy.needs},
          {"lacks", planned.step.lacks},
          {"excluded_by", planned.step.excluded_by},
          {"unset", planned.step.unset},
          {"refusals", json_list(planned.refusals, of_refusal)},
          {"twin_needs", planned.twin_needs},
          {"downtime", of_downtime(planned)},
          {"cost", remedy.cost.english},
          {"unproven", or_null(remedy.unproven.english)},
          {"files", only_if(planned.is_recommended(), "files/" + planned.folder)},
          {"class", planned.assessment ? OrderedJson(name_of(planned.assessment->cluster_class))
                                       : OrderedJson()},
          {"year", planned.assessment ? year_json(planned.assessment->year) : OrderedJson()},
          {"upload_before_ms", or_null(planned.upload_before_ms)},
          {"upload_ms", or_null(planned.upload_ms)},
          {"faults", json_list(planned.faults, of_fault)}};
}

OrderedJson of_count(const JournalCount& count) {
  return {{"event", year_event(count.event).key},
          {"node", count.node},
          {"count", count.count},
          {"days", count.days}};
}

OrderedJson of_best(const std::optional<Stage>& best) {
  if (!best) return {};
  return best->planned == nullptr ? "as-it-is" : best->planned->step.remedy.name;
}

OrderedJson of_assessment(const std::optional<Assessment>& assessment) {
  return assessment ? OrderedJson::parse(render_json(*assessment)) : OrderedJson();
}

}  // namespace

std::string render_json(const PlanReport& report, const View& /*view*/) {
  const OrderedJson root{{"schema_version", 1},
                         {"cluster", report.cluster},
                         {"not_asked", or_null(report.not_asked)},
                         {"entry_assumed", or_null(report.entry_assumed)},
                         {"variables", report.variables},
                         {"target_ms", report.target_ms},
                         {"round_trip_ms", or_null(report.round_trip_ms)},
                         {"volume_bytes", or_null(report.volume_bytes)},
                         {"journals", json_list(report.journals, of_count)},
                         {"path_findings", report.path_findings},
                         {"best_step", of_best(best_stage(report))},
                         {"steps", json_list(report.steps, of_step)},
                         {"start", of_assessment(report.start)},
                         {"end", of_assessment(report.end)}};
  return dump_json(root, 2);
}

}  // namespace ernstfall
