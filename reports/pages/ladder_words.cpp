// ladder_words: a step's title, and its result in a few words.
#include "reports/pages/ladder_words.h"

#include <array>

#include "harness/core/lists.h"
#include "harness/lang/messages.h"

namespace ernstfall {
namespace {

bool has_a_price(const Rung& rung) {
  return rung.upload == Change::worse ||
         std::ranges::any_of(rung.faults, [](const FaultChange& fault) {
           return contains(std::array{fault.outage, fault.one_copy}, Change::worse);
         });
}

// A node that is missing has no address either.
std::vector<std::string> lacking(const Step& step) {
  std::vector<std::string> names = step.lacks;
  for (const std::string& name : step.lacks) std::erase(names, name + "_address");
  return names;
}

Cell rung_state_cell(const Rung& rung) {
  switch (rung.state) {
    case RungState::in_place:
      return {Msg::la_in_place, Tone::good};
    case RungState::left_out:
      return rung.detail.empty() ? Text(Msg::la_left_out) : Text(Msg::la_lacks_step, {rung.detail});
    case RungState::does_not_fit:
      if (rung.step.lacks.empty())
        return Text(Msg::la_excluded, {join(rung.step.excluded_by, ", ")});
      return Text(Msg::la_does_not_fit,
                  {join(pluck(lacking(rung.step), source_of_variable), ", ")});
    case RungState::failed:
      return with_notes({Msg::la_failed, Tone::bad}, {rung.detail});
    case RungState::unclear:
      return {Msg::la_unclear, Tone::unclear};
    case RungState::nothing:
      return {Msg::la_nothing, Tone::between};
    case RungState::helps:
      return {has_a_price(rung) ? Msg::la_helps_at_a_price : Msg::la_helps, Tone::good};
    case RungState::worse:
      return {Msg::la_worse, Tone::bad};
    case RungState::harms:
      return {Msg::la_harms, Tone::alarm};
    case RungState::unproven:
      break;
  }
  return {Msg::la_unproven, Tone::unclear};
}

}  // namespace

Text rung_title(const Ladder& ladder, const Rung& rung) {
  Text title(fmt::format("{}. ", &rung - ladder.rungs.data() + 1));
  return title += rung.step.remedy.title;
}

Cell rung_result(const Ladder& ladder, const Rung& rung) {
  Cell cell = rung_state_cell(rung);
  const std::vector<std::string> later = ladder.needed_by(rung);
  if ((rung.state == RungState::nothing || rung.state == RungState::worse) && !later.empty())
    cell.text = clauses(cell.text, {Msg::la_needed_by, {join(later, ", ")}});
  if (rung.is_outdated) cell.text = clauses(cell.text, Msg::la_outdated);
  return cell;
}

}  // namespace ernstfall
