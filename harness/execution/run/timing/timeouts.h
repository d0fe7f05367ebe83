// timeouts: the times after which DRBD, Corosync, a watchdog, Kubernetes or the ingress act on a silence.
#pragma once

#include "harness/execution/run/preflight.h"
#include "harness/execution/suite/sweep.h"

namespace ernstfall {

// Shortest first, each once. `said` has what timeouts.sh printed, on any of the nodes. Pure.
std::vector<ClusterTimeout> cluster_timeouts(const PreflightResult& plan,
                                             const std::vector<std::string>& said);
// A node that does not answer only adds none.
std::vector<ClusterTimeout> read_timeouts(const NodeSet& nodes, const PreflightResult& plan,
                                          const std::stop_token& stop);

}  // namespace ernstfall
