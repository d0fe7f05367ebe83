// fit_to_docker: adapts a scenario to nodes in Docker, which have no DRBD.
#pragma once

#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// Comes before the words in braces are replaced.
void fit_to_docker(Scenario& scenario, const Cluster& cluster);

}  // namespace ernstfall
