// kubelet_limits: what a run does about a fault that comes near a limit of the kubelet, or crosses it.
#pragma once

#include "harness/run/preflight.h"

namespace ernstfall {

// `said` is what a precondition printed on `node`; see harness/faults/kubelet.sh.
void take_kubelet_limit(PlannedStep& planned, const std::string& node, const std::string& said);

// A kubelet keeps its taint for five minutes after the shortage has ended, and no repair helps until
// then. Returns at once unless a fault of `plan` crosses a limit. Not stoppable, like the undo.
void wait_until_nodes_take_pods(const NodeSet& nodes, const PreflightResult& plan, const Say& say);

}  // namespace ernstfall
