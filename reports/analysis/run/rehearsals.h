// rehearsals: what a run's report says if the run was a rehearsal or an upgrade trial.
#pragma once

#include "probes/checks/drbd_timeline.h"
#include "probes/checks/run_facts.h"
#include "reports/analysis/run/run_report.h"

namespace ernstfall {

// Nothing failed in a rehearsal, so it has no recovery and shows no class. The report of any other
// run keeps both.
void take_rehearsals(RunReport& report, const AssembleInput& input, const RunFacts& facts,
                     const DrbdTimeline& drbd);

}  // namespace ernstfall
