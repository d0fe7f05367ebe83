// read_nodes: today's values, and the limits that are settings.
#pragma once

#include "harness/analysis/limits/limits.h"
#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/answers.h"

namespace ernstfall {

// `answers`: of resources.sh, for each of the cluster's nodes in turn.
LimitsReport limits_from(const Cluster& cluster, std::vector<Answers> answers);
LimitsReport read_limits(const NodeSet& nodes, const std::stop_token& stop);

}  // namespace ernstfall
