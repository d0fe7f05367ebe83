// rates: differences between runs caused only by different request rates: a slow probe misses short
// outages, and a fast writer loses more writes in the same time.
#pragma once

#include <vector>

#include "harness/analysis/archive/measures.h"
#include "harness/analysis/compare/comparison.h"

namespace ernstfall {

// Where a run saw no outage, one of up to a period may have fallen between two requests. `outage`
// is the first of measures_of() these reports.
void add_unseen_outages(MeasureValues& outage, const std::vector<const RunReport*>& base,
                        const std::vector<const RunReport*>& candidate);

// Withdraws the lost-writes outcome if the sides wrote at different rates and equal rates might
// change it.
void weigh_write_rates(Measure& loss, const std::vector<const RunReport*>& base,
                       const std::vector<const RunReport*>& candidate);

}  // namespace ernstfall
