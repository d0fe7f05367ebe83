// limits_page: reads a cluster's limits, and writes their page.
#pragma once

#include "harness/limits/limits.h"
#include "harness/workflows/one_run.h"

namespace ernstfall {

// Only reads the cluster; writes limits-CLUSTER.* into `request.runs`.
Result<LimitsReport> refresh_limits(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                                    const RunRequest& request, const std::stop_token& stop);
Result<ExitCode> show_limits(const RunRequest& request);

}  // namespace ernstfall
