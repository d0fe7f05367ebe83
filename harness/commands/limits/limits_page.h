// limits_page: reads a cluster's limits, and writes their page.
#pragma once

#include "harness/analysis/limits/measurements.h"
#include "harness/analysis/limits/rule_sources.h"
#include "harness/commands/run/one_run.h"

namespace ernstfall {

// What selects the same cluster, runs and scenarios on another command line.
Argv options_for(const Cluster& cluster, const RunRequest& request);

// What the nodes and past runs say.
struct LimitsSurvey {
  LimitsReport report;
  std::vector<Measurement> missing;
};
Result<LimitsSurvey> survey_limits(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                                   const RunRequest& request, const std::stop_token& stop);

// Only reads the cluster; writes limits-CLUSTER.* into `request.runs`.
Result<LimitsReport> refresh_limits(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                                    const RunRequest& request, const std::stop_token& stop);
Result<ExitCode> print_limits(const Cluster& cluster, const RunRequest& request,
                              const std::stop_token& stop);

// Asks the servers that the cluster file names.
MonitoringApi monitoring_api(const Cluster& cluster, const World& world,
                             const std::stop_token& stop);

}  // namespace ernstfall
