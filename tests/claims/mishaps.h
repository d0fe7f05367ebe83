// mishaps: what can happen to the observer of a run. It misses slots, stalls, is stopped or killed.
#pragma once

#include <cstdint>

#include "harness/foundation/history/history.h"

namespace ernstfall::claims {

// Leaves about half of all seeds alone.
void add_mishaps(History& history, std::uint64_t seed);

}  // namespace ernstfall::claims
