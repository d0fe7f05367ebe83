// rates: what differs between runs only because they asked the service at other rates:
// a slow probe misses short outages, and a fast writer loses more writes in the same moment.
#pragma once

#include <vector>

#include "reports/analysis/archive/measures.h"
#include "reports/analysis/compare/comparison.h"

namespace ernstfall {

// Where a run saw no outage, one of up to a period may have passed between two questions.
// `outage` is the first of measures_of() these reports.
void add_unseen_outages(MeasureValues& outage, const std::vector<const RunReport*>& base,
                        const std::vector<const RunReport*>& candidate);

// Takes back the outcome of the measure of lost writes where the sides wrote at different rates,
// and at one rate it might be another one.
void weigh_write_rates(Measure& loss, const std::vector<const RunReport*>& base,
                       const std::vector<const RunReport*>& candidate);

}  // namespace ernstfall
