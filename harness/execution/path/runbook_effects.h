// runbook_effects: what a runbook does to pods, as far as its commands show it.
#pragma once

#include "harness/execution/path/path.h"
#include "harness/input/cluster/pods_runbook.h"

namespace ernstfall {

// The API's objects as the failover's commands would leave them. `name` is the node's own.
Json node_after_failover(const UserPath& path, const std::string& name, Json node);
Json spec_after_failover(const UserPath& path, const Hop& hop, Json pod_spec);
// Whether the failover ends the hop's pods on the Primary, so that nobody waits for their eviction.
bool replaces_pods(const UserPath& path, const Hop& hop);
// What a runbook has to know to steer this path's pods between the Primary and `standby`.
PodSteering steering_for(const UserPath& path, const std::string& standby);

struct FailbackDefect {
  Text what;
  std::string lines;  // to add to `restore`, with comments that say where
};
// None if the failback should work, or calls a program of which nothing is known.
std::optional<FailbackDefect> failback_defect(const UserPath& path, const Cluster& cluster,
                                              const Runbook& runbook);

}  // namespace ernstfall
