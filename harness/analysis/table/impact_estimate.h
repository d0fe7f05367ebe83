// impact_estimate: what a cluster's latest runs say about the impact of its next ones. `past` is
// its runs, the oldest first.
#pragma once

#include "harness/analysis/table/summary.h"

namespace ernstfall {

EarlierRuns earlier_runs(const std::vector<RunSummary>& past, const std::string& scenario);
// With DRBD's settings as the newest run found them, or else its defaults.
Price estimate_impact(const Scenario& scenario, const Cluster& cluster,
                      const std::vector<RunSummary>& past);
// What the reader of a list of such estimates has to know; may be empty.
std::string estimate_caveats(const Cluster& cluster, const std::vector<RunSummary>& past);

}  // namespace ernstfall
