// power: whether a silent node has power. A cluster that fences cuts the power of what a
// fault of ours has hit; without this nobody could say that the node was not Primary meanwhile.
//
// Asked is only the power control of a node that runs DRBD, and only while the probe node.reach
// gets no answer from it: a control may be an interface of a provider.
#pragma once

#include <stop_token>

#include "harness/core/parallel.h"
#include "harness/inject/executor.h"
#include "harness/run/live_board.h"

namespace ernstfall {

// Starts threads that record kinds::kPowerSeen.
Status watch_power(Threads& threads, const Cluster& cluster, LiveBoard& board, SourceId source);

}  // namespace ernstfall
