// ranges: fits a search to the cluster's own disk, memory, processors and line.
#pragma once

#include "harness/analysis/limits/limits.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// Changes only a search with `threshold.fit`. A range stays as written where today's value is not
// known. Errc::refused: too little is free to search in.
Result<Scenario> fit_search(Scenario search, const LimitsReport& today);

}  // namespace ernstfall
