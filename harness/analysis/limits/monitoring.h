// monitoring: adds what Prometheus knows to a report: peaks, growth, and whether its alerts come in time.
#pragma once

#include <stop_token>

#include "harness/analysis/limits/rule_sources.h"

namespace ernstfall {

// Only reads. What does not work ends up in `report.missing`.
void add_monitoring(LimitsReport& report, const Cluster& cluster, const MonitoringApi& api,
                    const std::stop_token& stop);

}  // namespace ernstfall
