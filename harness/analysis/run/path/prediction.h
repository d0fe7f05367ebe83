// prediction: how long a failover would take, from a rehearsal and the slowest hop of the user's path.
#pragma once

#include "harness/analysis/run/run_report.h"

namespace ernstfall {

// Sets `predicted_outage_ms` and `predicted_by`.
void predict_failover(RehearsalResult& rehearsal, const AssembleInput& input);

}  // namespace ernstfall
