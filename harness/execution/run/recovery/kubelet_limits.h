// kubelet_limits: what a run does about a fault that crosses a limit of the kubelet.
#pragma once

#include "harness/execution/run/context.h"

namespace ernstfall {

// A kubelet keeps its taint for five minutes after the shortage has ended, so it is restarted if users
// are cut off and repairs are allowed. Returns at once unless a fault crosses a limit. Not stoppable.
void wait_until_nodes_take_pods(RunContext& run);

}  // namespace ernstfall
