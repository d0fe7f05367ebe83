// measured_cost: what runs of this cluster have shown of a finding of `check`. The rule says what
// would show it (LintCost), a run that counts says whether that has happened.
#pragma once

#include <vector>

#include "harness/lint/lint.h"
#include "reports/analysis/archive/results.h"

namespace ernstfall {

// Sets `measured` of what was found. `past`: runs of the cluster, the oldest first; of each scenario
// the newest that counts is asked, as far as its folder is still there.
void add_measured_costs(LintReport& report, const std::vector<RunSummary>& past);

}  // namespace ernstfall
