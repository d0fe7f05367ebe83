// missing_rules: an alert for a limit that has none in time, and promtool's test of it.
#pragma once

#include "harness/analysis/limits/exporter.h"
#include "harness/analysis/limits/grafana_rules.h"

namespace ernstfall {

// Appends to `report.rules`, `report.rules_test` and `report.grafana_rules`.
void add_missing_rule(LimitsReport& report, const WatchedLimit& watched,
                      std::vector<ExportedSeries> series, const GrafanaPlace& grafana);

}  // namespace ernstfall
