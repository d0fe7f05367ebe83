// row: what the runs of one scenario, and those of one cluster, come to.
#pragma once

#include "reports/analysis/overview/overview.h"

namespace ernstfall {

// `runs`: of one scenario in one version on one cluster, the oldest first; never empty. Fills
// everything but the version.
OverviewScenario overview_row(const std::vector<const StoredRun*>& runs);
OverviewCluster overview_cluster(const std::string& name,
                                 const std::vector<const StoredRun*>& runs);

}  // namespace ernstfall
