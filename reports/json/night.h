// night: reads night.json back, and writes the metrics of a night.
#pragma once

#include "harness/analysis/limits/limits.h"
#include "harness/analysis/night/night.h"

namespace ernstfall {

Result<NightReport> parse_night(const std::string& text, const std::filesystem::path& night_folder);

// In the Prometheus text format, without timestamps. `past` includes the night's own runs.
std::string render_night_metrics(const NightReport& night, const std::vector<RunSummary>& past,
                                 const std::vector<Limit>& limits = {});
// Writes FOLDER/ernstfall-CLUSTER.prom atomically: the node exporter may read it at any time.
Status write_night_metrics(const std::filesystem::path& folder, const NightReport& night,
                           const std::vector<RunSummary>& past,
                           const std::vector<Limit>& limits = {});

}  // namespace ernstfall
