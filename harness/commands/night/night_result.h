// night_result: what a night says of one of its runs, also if that run's result found no room.
#pragma once

#include "harness/commands/run/one_run.h"

namespace ernstfall {

// The stored summary, or else the same from the report in memory.
RunSummary summary_in_any_case(const MadeRun& made);
// For a run without a stored result: what it did to the cluster, and why there is no result.
Text what_was_done(const MadeRun& made);
// For a dirty run: its emergency, or what it still owes.
Text what_is_left(const RunReport& report);

}  // namespace ernstfall
