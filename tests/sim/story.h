// story: what a seed makes of a cluster, a scenario, the neighbours and the harness's luck.
#pragma once

#include "tests/sim/simulation.h"

namespace ernstfall::sim {

Traits random_traits();
Scenario random_scenario(const Simulation& simulation);
// Both act during the next run.
void plan_neighbours(Simulation& simulation);
void plan_mishaps(Simulation& simulation, const Scenario& scenario);

}  // namespace ernstfall::sim
