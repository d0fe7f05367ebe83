// run_advice: steps are numbered in their order; an alternative gets a list of its own.
#include "reports/pages/run_advice.h"

#include "harness/analysis/run/advice.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

Items first_steps(const RunReport& report) {
  const std::vector<Text>& all = report.next_steps;
  const bool has_cost = all.front().id == Msg::next_with_cost;
  const Text first = has_cost ? all.front().parts().front() : all.front();
  const Text title =
      with_note(Msg::heading_first_step, has_cost || all.size() > 1 ? Msg::run_more : Text());
  if (report.outage_step == 0) return {title, {first}};
  return {title,
          {labelled(Msg::run_against_loss, first),
           labelled(Msg::run_against_outage, all.at(report.outage_step))}};
}

}  // namespace

void add_advice(const RunReport& report, const View& view, Section& section) {
  const std::vector<Text>& all = report.next_steps;
  if (all.empty()) return;
  if (report.steps_seek_verdict) {
    section.parts.emplace_back(Items{Msg::heading_conclusive, {all.begin(), all.end()}});
    return;
  }
  // Where the data is in danger, the later steps are as urgent as the first.
  if (view.one_screen && report.cluster_class != ClusterClass::unsafe && !report.is_rehearsal()) {
    section.parts.emplace_back(first_steps(report));
    return;
  }
  const std::vector<Text>& instead = report.alternative.steps;
  section.parts.emplace_back(Items{Msg::heading_next, {all.begin(), all.end()}, true});
  section.parts.emplace_back(
      Items{title_of(report.alternative), {instead.begin(), instead.end()}, true});
}

}  // namespace ernstfall
