// series: a step that stands for many: a `sweep` of lengths, or `for_each` node or daemon.
//
// After each of them the run waits until any reset that it set off has happened and the cluster is
// whole again, and reads the boot ids. So every outage and every reset belongs to one step.
#pragma once

#include <vector>

#include "harness/execution/run/state/cluster_state.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// The single steps of a `for_each`, those on the Primary last; any other step as it is. Pure.
std::vector<FaultStep> single_steps(const FaultStep& step, const ClusterFacts& state,
                                    const Cluster& cluster);

}  // namespace ernstfall
