// recovery_results: a report's outages, each with its phases and cause, and the run's timeline.
#pragma once

#include "harness/analysis/run/run_report.h"
#include "harness/analysis/verdict/drbd_timeline.h"

namespace ernstfall {

// Needs the report's checks, and whether the run is a soak or a series.
void take_recovery(RunReport& report, const AssembleInput& input, const RunFacts& facts,
                   const DrbdTimeline& drbd);

}  // namespace ernstfall
