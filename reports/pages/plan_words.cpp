// plan_words: a step's title, and its result in a few words.
#include "reports/pages/plan_words.h"

#include <array>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

bool has_a_price(const PlanStep& planned) {
  return planned.upload == Change::worse ||
         std::ranges::any_of(planned.faults, [](const FaultChange& fault) {
           return contains(std::array{fault.outage, fault.one_copy}, Change::worse);
         });
}

// A node that is missing has no address either.
std::vector<std::string> lacking(const Step& step) {
  std::vector<std::string> names = step.lacks;
  for (const std::string& name : step.lacks) std::erase(names, name + "_address");
  return names;
}

std::vector<std::string> refusing_nodes(const PlanStep& planned, StepRefusal::Kind kind,
                                        const std::string& reason = {}) {
  std::vector<std::string> nodes;
  for (const StepRefusal& one : planned.refusals)
    if (one.kind == kind && (reason.empty() || one.reason == reason)) add_once(nodes, one.node);
  return nodes;
}

Text expected_downtime(const Remedy& remedy) {
  if (remedy.stops_service) return Msg::plan_downtime_stops;
  return remedy.restarts_pod ? Msg::plan_downtime_pod : Msg::plan_downtime_none;
}

Text noticed_downtime(const OutageValue& downtime) {
  if (!downtime.lower_ms) return Msg::plan_downtime_unknown;
  return downtime.observed ? Text(downtime) : Text(Msg::plan_downtime_unnoticed);
}

Cell step_state_cell(const PlanStep& planned) {
  switch (planned.state) {
    case StepState::in_place:
      return {Msg::plan_in_place, Tone::good};
    case StepState::left_out:
      return planned.detail.empty() ? Text(Msg::plan_left_out)
                                    : Text(Msg::plan_lacks_step, {planned.detail});
    case StepState::does_not_fit:
      if (planned.step.fits())
        return Text(Msg::plan_refused_by,
                    {join(refusing_nodes(planned, StepRefusal::Kind::does_not_fit), ", ")});
      if (planned.step.lacks.empty())
        return Text(Msg::plan_excluded, {join(planned.step.excluded_by, ", ")});
      return Text(Msg::plan_does_not_fit,
                  {join(pluck(lacking(planned.step), source_of_variable), ", ")});
    case StepState::failed:
      return with_notes({Msg::plan_failed, Tone::bad}, {planned.detail});
    case StepState::unclear:
      return {Msg::plan_unclear, Tone::unclear};
    case StepState::nothing:
      return {Msg::plan_nothing, Tone::between};
    case StepState::helps:
      return {has_a_price(planned) ? Msg::plan_helps_at_a_price : Msg::plan_helps, Tone::good};
    case StepState::worse:
      return {Msg::plan_worse, Tone::bad};
    case StepState::harms:
      return {Msg::plan_harms, Tone::alarm};
    case StepState::unproven:
      break;
  }
  return {planned.awaits_twin() ? Msg::plan_unproven : Msg::plan_not_measurable, Tone::unclear};
}

}  // namespace

Text plan_step_title(const PlanReport& report, const PlanStep& planned) {
  Text title(fmt::format("{}. ", &planned - report.steps.data() + 1));
  return title += planned.step.remedy.title;
}

Cell plan_step_result(const PlanReport& report, const PlanStep& planned) {
  Cell cell = step_state_cell(planned);
  const std::vector<std::string> later = report.needed_by(planned);
  if ((planned.state == StepState::nothing || planned.state == StepState::worse) && !later.empty())
    cell.text = clauses(cell.text, {Msg::plan_needed_by, {join(later, ", ")}});
  if (planned.is_outdated) cell.text = clauses(cell.text, Msg::plan_outdated);
  if (planned.is_recommended() &&
      contains(planned.refusals, &StepRefusal::kind, StepRefusal::Kind::until_mended))
    cell.text = clauses(cell.text, Msg::plan_would_refuse);
  return cell;
}

Text plan_step_downtime(const PlanStep& planned) {
  if (planned.downtime) return noticed_downtime(*planned.downtime);
  return planned.is_recommended() ? expected_downtime(planned.step.remedy) : Text();
}

Text plan_step_downtime_in_full(const PlanStep& planned) {
  Text text = expected_downtime(planned.step.remedy);
  if (planned.downtime)
    text =
        clauses(text, {Msg::plan_downtime_on_twin, {inner(noticed_downtime(*planned.downtime))}});
  return labelled(Msg::plan_downtime_long, text);
}

std::vector<Cell> plan_step_refusals(const PlanStep& planned) {
  std::vector<Cell> cells;
  for (const StepRefusal& one : planned.refusals) {
    const Text text(
        one.kind == StepRefusal::Kind::unknown ? Msg::plan_refusal_unknown : Msg::plan_refusal,
        {planned.step.remedy.name, join(refusing_nodes(planned, one.kind, one.reason), ", "),
         one.reason});
    if (!contains(cells, &Cell::text, text)) cells.emplace_back(text);
  }
  return cells;
}

}  // namespace ernstfall
