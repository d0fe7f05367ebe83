// rehearsals: what a run's report says if the run was a rehearsal or an upgrade trial.
#pragma once

#include "harness/analysis/run/run_report.h"
#include "harness/analysis/verdict/drbd_timeline.h"
#include "harness/analysis/verdict/run_facts.h"

namespace ernstfall {

// Nothing failed in a rehearsal, so it has no recovery and shows no class. The report of any other
// run keeps both.
void take_rehearsals(RunReport& report, const AssembleInput& input, const RunFacts& facts,
                     const DrbdTimeline& drbd);

}  // namespace ernstfall
