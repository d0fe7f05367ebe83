// overview_chart: how long users were cut off, run by run, as inline SVG with its text.
#pragma once

#include <span>

#include "reports/analysis/run/run_report.h"
#include "reports/document.h"

namespace ernstfall {

// `runs`: at least one, the oldest first; `changed`: starts of those before which outages changed for
// good. A bar has a sign and a shape beside its colour, and a title.
Picture outage_chart(std::span<const RunSummary> runs, Language language,
                     const std::vector<std::string>& changed = {});

}  // namespace ernstfall
