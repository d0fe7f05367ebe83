// ladder: plan.json, schema version 1; docs/reference/json.md describes the fields.
#include "reports/analysis/ladder/ladder.h"

#include <array>

#include "reports/json/parts.h"

namespace ernstfall {
namespace ladder_json {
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
          {"loss", name_of(fault.loss)},
          {"one_copy", name_of(fault.one_copy)}};
}

OrderedJson of_rung(const Rung& rung) {
  const Remedy& remedy = rung.step.remedy;
  return {
      {"remedy", remedy.name},
      {"title", remedy.title.english},
      {"state", rung_state_name(rung.state)},
      {"detail", or_null(rung.detail)},
      {"outdated", rung.is_outdated},
      {"needs", remedy.needs},
      {"lacks", rung.step.lacks},
      {"excluded_by", rung.step.excluded_by},
      {"unset", rung.step.unset},
      {"cost", remedy.cost.english},
      {"unproven", or_null(remedy.unproven.english)},
      {"files", only_if(rung.is_recommended(), "files/" + rung.folder)},
      {"class", rung.assessment ? OrderedJson(cluster_class_name(rung.assessment->cluster_class))
                                : OrderedJson()},
      {"year", rung.assessment ? year_json(rung.assessment->year) : OrderedJson()},
      {"upload_before_ms", or_null(rung.upload_before_ms)},
      {"upload_ms", or_null(rung.upload_ms)},
      {"faults", json_list(rung.faults, of_fault)}};
}

OrderedJson of_count(const JournalCount& count) {
  return {{"event", year_event(count.event).key},
          {"node", count.node},
          {"count", count.count},
          {"days", count.days}};
}

OrderedJson of_best(const std::optional<Stage>& best) {
  if (!best) return {};
  return best->rung == nullptr ? "as-it-is" : best->rung->step.remedy.name;
}

OrderedJson of_assessment(const std::optional<Assessment>& assessment) {
  return assessment ? OrderedJson::parse(render_json(*assessment)) : OrderedJson();
}

}  // namespace
}  // namespace ladder_json

std::string render_json(const Ladder& ladder, const View& /*view*/) {
  const OrderedJson root{{"schema_version", 1},
                         {"cluster", ladder.cluster},
                         {"not_asked", or_null(ladder.not_asked)},
                         {"target_ms", ladder.target_ms},
                         {"round_trip_ms", or_null(ladder.round_trip_ms)},
                         {"volume_bytes", or_null(ladder.volume_bytes)},
                         {"journals", json_list(ladder.journals, ladder_json::of_count)},
                         {"best_step", ladder_json::of_best(best_stage(ladder))},
                         {"steps", json_list(ladder.rungs, ladder_json::of_rung)},
                         {"start", ladder_json::of_assessment(ladder.start)},
                         {"end", ladder_json::of_assessment(ladder.end)}};
  return dump_json(root, 2);
}

}  // namespace ernstfall
