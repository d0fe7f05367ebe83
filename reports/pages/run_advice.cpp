// run_advice: steps are numbered in their order; an alternative gets a list of its own.
#include "reports/pages/run_advice.h"

#include "harness/lang/messages.h"
#include "reports/analysis/run/advice.h"

namespace ernstfall {

void add_advice(const RunReport& report, const View& view, Section& section) {
  const std::vector<Text>& all = report.next_steps;
  if (all.empty()) return;
  if (report.verdict == RunVerdict::inconclusive && !report.is_rehearsal()) {
    section.parts.emplace_back(Items{Msg::h_conclusive, {all.begin(), all.end()}});
    return;
  }
  // Where the data is in danger, the later steps are as urgent as the first.
  if (view.one_screen && report.cluster_class != ClusterClass::unsafe && !report.is_rehearsal()) {
    Items first{Msg::h_first_step, {all.front()}};
    if (all.size() > 1) first.items.emplace_back(Msg::run_more);
    section.parts.emplace_back(std::move(first));
    return;
  }
  Items steps{Msg::h_next, {}, true};
  Items instead{other_way_title(report), {}, true};
  const std::size_t other = report.other_way_at.value_or(all.size());
  for (std::size_t i = 0; i < all.size(); ++i)
    (i >= other && i < other + 2 ? instead : steps).items.emplace_back(all[i]);
  section.parts.emplace_back(std::move(steps));
  section.parts.emplace_back(std::move(instead));
}

}  // namespace ernstfall
