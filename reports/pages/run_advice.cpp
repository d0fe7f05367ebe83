// run_advice: steps are numbered in their order; an alternative gets a list of its own.
#include "reports/pages/run_advice.h"

#include "harness/lang/messages.h"
#include "reports/analysis/run/advice.h"

namespace ernstfall {

void add_advice(const RunReport& report, const View& view, Section& section) {
  const std::vector<Text>& all = report.next_steps;
  if (all.empty()) return;
  if (report.steps_seek_verdict) {
    section.parts.emplace_back(Items{Msg::heading_conclusive, {all.begin(), all.end()}});
    return;
  }
  // Where the data is in danger, the later steps are as urgent as the first.
  if (view.one_screen && report.cluster_class != ClusterClass::unsafe && !report.is_rehearsal()) {
    const bool has_cost = all.front().id == Msg::next_with_cost;
    Items first{Msg::heading_first_step, {has_cost ? all.front().parts().front() : all.front()}};
    if (has_cost || all.size() > 1) first.items.emplace_back(Msg::run_more);
    section.parts.emplace_back(std::move(first));
    return;
  }
  const std::vector<Text>& instead = report.alternative.steps;
  section.parts.emplace_back(Items{Msg::heading_next, {all.begin(), all.end()}, true});
  section.parts.emplace_back(
      Items{title_of(report.alternative), {instead.begin(), instead.end()}, true});
}

}  // namespace ernstfall
