// power: whether an unresponsive node has power. Fencing powers off a node hit by an injected
// fault; without this, nothing would show that the node was not Primary meanwhile.
//
// Queries power control only for DRBD nodes, and only while the node.reach probe gets no answer:
// the control may be a provider's API.
#pragma once

#include <stop_token>

#include "harness/execution/inject/executor.h"
#include "harness/execution/run/traffic/live_board.h"
#include "harness/foundation/core/parallel.h"

namespace ernstfall {

// Starts threads that record kinds::kPowerSeen.
Status watch_power(Threads& threads, const NodeSet& nodes, LiveBoard& board, SourceId source);

}  // namespace ernstfall
