// monitoring: adds what Prometheus knows to a report: peaks, growth, and whether its alerts come in time.
#pragma once

#include "harness/analysis/limits/limits.h"
#include "harness/execution/inject/world.h"

namespace ernstfall {

// Only reads. What does not work ends up in `report.missing`.
void add_monitoring(LimitsReport& report, const Cluster& cluster, const World& world,
                    const std::stop_token& stop);

}  // namespace ernstfall
