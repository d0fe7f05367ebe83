// shortest_run: the minimum duration of a scenario's run, shown before it starts.
#pragma once

#include "harness/foundation/core/clock.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// Baseline, faults, operator and stability, without settling.
Nanos shortest_run(const Scenario& scenario);

// How often a step is taken at least: only the nodes know how many daemons they have.
int times_taken(const FaultStep& step);

}  // namespace ernstfall
