// shortest_run: the minimum duration of a scenario's run, shown before it starts.
#pragma once

#include "harness/core/clock.h"
#include "harness/scenario/scenario.h"

namespace ernstfall {

// Baseline, faults, operator and stability, without settling.
Nanos shortest_run(const Scenario& scenario);

}  // namespace ernstfall
