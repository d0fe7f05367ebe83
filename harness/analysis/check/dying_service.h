// dying_service: whether a part of the service keeps ending on a node, as a unit, container or pod.
#pragma once

#include "harness/analysis/outage/state.h"
#include "harness/execution/facts/cluster_facts.h"

namespace ernstfall {

// None: no part does, or the node was not asked. What it could not tell goes into `unknown`.
std::optional<outage::DyingPart> dying_part_of(const ClusterFacts& facts, const std::string& node,
                                               Unknowns& unknown);

}  // namespace ernstfall
