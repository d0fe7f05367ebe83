// kubelet_limits: what a run does about a fault that crosses a limit of the kubelet.
#pragma once

#include "harness/run/preflight.h"

namespace ernstfall {

// A kubelet keeps its taint for five minutes after the shortage has ended, and no repair helps until
// then. Returns at once unless a fault of `plan` crosses a limit. Not stoppable, like the undo.
void wait_until_nodes_take_pods(const NodeSet& nodes, const PreflightResult& plan, const Say& say);

}  // namespace ernstfall
