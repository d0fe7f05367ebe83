// sums: sums up the runs of one scenario, or of one cluster.
#pragma once

#include "harness/analysis/overview/overview.h"

namespace ernstfall {

// `runs`: of one scenario in one version on one cluster, the oldest first; never empty. Fills
// everything but the version.
OverviewScenario sum_up_scenario(const Rows& runs);
OverviewCluster sum_up_cluster(const Rows& runs);

}  // namespace ernstfall
