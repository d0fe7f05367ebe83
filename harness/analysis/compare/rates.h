// rates: differences between runs caused only by different request rates: a slow probe misses short
// outages, and a fast writer loses more writes in the same time.
#pragma once

#include "harness/analysis/compare/comparison.h"

namespace ernstfall {

// Where a run saw no outage, one of up to a period may have fallen between two requests.
MeasuredValues with_unseen_outages(const Rows& runs);

// Withdraws the lost-writes outcome if the sides wrote at different rates and equal rates might
// change it.
void weigh_write_rates(Measure& loss, const Rows& base, const Rows& candidate);

}  // namespace ernstfall
