// bans: finds out during a run whether failing probes are only this machine's trouble.
#pragma once

#include "harness/execution/run/context.h"

namespace ernstfall {

// Returns at the stop.
void watch_for_bans(RunContext& run, const std::stop_token& stop);
// The verdict then leaves out the probes that fail in the same way around this moment.
void record_turned_away(RunContext& run, const Sight& here);

}  // namespace ernstfall
