// status_sections: the parts of the status page that have files of their own.
#pragma once

#include "harness/analysis/status/status.h"
#include "reports/render.h"

namespace ernstfall {

Section faults_section(const ClusterStatus& status, const View& view);
std::vector<Section> trend_sections(const TrendReport& trend, const View& view);

// To the run's page, or to its folder if it has none.
Link link_to_run(const std::filesystem::path& folder, Text label, const View& view);

}  // namespace ernstfall
