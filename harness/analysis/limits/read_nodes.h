// read_nodes: today's values, and the limits that are settings.
#pragma once

#include "harness/analysis/limits/limits.h"
#include "harness/execution/facts/cluster_facts.h"

namespace ernstfall {

// From the sections of resources.sh.
LimitsReport limits_from(const ClusterFacts& facts);

}  // namespace ernstfall
