// catalogue: everything a scenario may name, from the catalogues of faults, probes, loads and checks.
#pragma once

#include "harness/input/scenario/scenario.h"

namespace ernstfall {

const Catalogue& catalogue();

}  // namespace ernstfall
