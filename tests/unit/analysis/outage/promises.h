// promises: what must hold of the advice for any state. It reads only the state's fields.
#pragma once

#include "harness/analysis/outage/advice.h"

namespace ernstfall::outage {

// A line for each promise that the advice breaks.
Argv broken_promises(const State& state, const Advice& advice);

std::string describe(const State& state, const Advice& advice);

}  // namespace ernstfall::outage
