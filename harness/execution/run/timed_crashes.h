// timed_crashes: what a run does around power cuts that end at a time which was set beforehand.
#pragma once

#include "harness/execution/run/context.h"

namespace ernstfall {

// Plans the step's crashes anew, so that they last for `longest_hold`. Other faults stay as they are.
Status lengthen_crashes(const NodeSet& nodes, PlannedStep& planned, Nanos longest_hold,
                        std::uint64_t seed, const std::stop_token& stop);

// Before an undo that comes early. Returns for how much longer the node has to be waited for.
Nanos cut_crash_short(RunContext& run, FaultPlan& plan, Deadline restarts_at);

// After the undo of a crash that has run its course.
void note_return(RunContext& run, const FaultPlan& plan, Deadline restarts_at);

}  // namespace ernstfall
