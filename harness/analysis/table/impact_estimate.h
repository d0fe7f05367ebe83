// impact_estimate: what a cluster's latest runs say about the impact of its next ones. `past` is
// its runs, the oldest first.
#pragma once

#include "harness/analysis/table/summary.h"

namespace ernstfall {

EarlierRuns earlier_runs(const std::vector<RunSummary>& past, const Scenario& scenario);
// Adds when the cluster last survived the scenario. That makes a run hold its fault for longer, so
// only recent runs count whose folders are still in `runs`.
EarlierRuns with_survival(EarlierRuns earlier, const std::vector<RunSummary>& past,
                          const std::string& scenario, const std::filesystem::path& runs);
// The data changes even if the cluster does not.
inline constexpr std::chrono::weeks kCutsCountFor(5);
// The power cuts on copies that still count.
std::vector<CountedCuts> recent_cuts(const std::vector<RunSummary>& past,
                                     std::chrono::system_clock::time_point now);
// With DRBD's settings as the newest run found them, or else its defaults.
Price estimate_impact(const Scenario& scenario, const Cluster& cluster,
                      const std::vector<RunSummary>& past);
// What the reader of a list of such estimates has to know; may be empty.
std::string estimate_caveats(const Cluster& cluster, const std::vector<RunSummary>& past);

}  // namespace ernstfall
