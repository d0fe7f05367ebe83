// row: sums up the runs of one scenario, or of one cluster.
#pragma once

#include "harness/analysis/archive/overview/overview.h"

namespace ernstfall {

// `runs`: of one scenario in one version on one cluster, the oldest first; never empty. Fills
// everything but the version.
OverviewScenario overview_row(const std::vector<const StoredRun*>& runs);
OverviewCluster overview_cluster(const std::string& name,
                                 const std::vector<const StoredRun*>& runs);

}  // namespace ernstfall
