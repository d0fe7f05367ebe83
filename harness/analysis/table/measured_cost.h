// measured_cost: evidence from this cluster's runs for a `check` finding. The rule defines the
// evidence (LintCost); a run that counts shows whether it occurred.
#pragma once

#include <vector>

#include "harness/analysis/check/lint.h"
#include "harness/analysis/table/summary.h"

namespace ernstfall {

// Sets `measured` on the findings. `past`: the cluster's runs, oldest first; uses each scenario's
// newest run that counts, if its folder still exists.
void add_measured_costs(LintReport& report, const std::vector<RunSummary>& past);

}  // namespace ernstfall
