// night_metrics: the metrics of a nightly run.
#pragma once

#include "harness/analysis/limits/limits.h"
#include "harness/analysis/night/night.h"

namespace ernstfall {

// In the Prometheus text format, without timestamps. `past` includes the night's own runs.
std::string render_night_metrics(const NightReport& night, const std::vector<RunSummary>& past,
                                 const std::vector<Limit>& limits = {});
// Writes FOLDER/ernstfall-CLUSTER.prom atomically: the node exporter may read it at any time.
Status write_night_metrics(const std::filesystem::path& folder, const NightReport& night,
                           const std::vector<RunSummary>& past,
                           const std::vector<Limit>& limits = {});

}  // namespace ernstfall
