// outage_chart: how long users were cut off, run by run, as inline SVG with its text.
#pragma once

#include <span>

#include "harness/analysis/table/summary.h"
#include "reports/document.h"

namespace ernstfall {

// `runs`: at least one, oldest first; `changed`: start times of runs that follow a lasting change
// in outages. A bar has a symbol, shape and title as well as a colour.
Picture outage_chart(std::span<const RunSummary> runs, Language language,
                     const std::vector<std::string>& changed = {});

}  // namespace ernstfall
