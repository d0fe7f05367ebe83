// failovers: real failovers next to what rehearsals predicted, and what all runs cost per month.
#include <algorithm>

#include "harness/analysis/trend/trend.h"

namespace ernstfall {

std::vector<TrendFailover> failovers_of(const std::vector<RunSummary>& runs) {
  std::vector<TrendFailover> failovers;
  const RunSummary* prediction = nullptr;
  for (const RunSummary& run : runs) {
    if (run.rehearsal && run.rehearsal->predicted_outage_ms) prediction = &run;
    if (!run.takeover_ms) continue;
    TrendFailover& failover = failovers.emplace_back();
    failover.run = run;
    if (prediction == nullptr || !had_primary(*prediction, run.settings->primary)) continue;
    failover.predicted_ms = prediction->rehearsal->predicted_outage_ms;
    failover.predicted_utc = prediction->started_utc;
  }
  std::ranges::reverse(failovers);
  return failovers;
}

std::vector<TrendMonth> months_of(const std::vector<RunSummary>& runs) {
  std::vector<TrendMonth> months;
  for (auto run = runs.rbegin(); run != runs.rend(); ++run) {
    const std::string name = run->started_utc.substr(0, 7);
    if (months.empty() || months.back().month != name) months.push_back({name});
    TrendMonth& month = months.back();
    ++(run->rehearsal ? month.rehearsals : month.other_runs);
    const OutageValue outage = run->all_outages.value_or(run->longest_outage());
    if (outage.observed) month.outage_ms += outage.upper_ms.value_or(outage.lower_ms.value_or(0));
    if (!run->all_outages) month.outage_ms += run->way_back_ms.value_or(0);
    if (!outage.upper_ms) ++month.unmeasured;
  }
  return months;
}

}  // namespace ernstfall
