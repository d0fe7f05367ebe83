// runbook_parts: the pieces of the owner's runbook that the advice uses, with the nodes filled in.
#pragma once

#include "harness/input/cluster/cluster.h"

namespace ernstfall::outage {

using Steps = std::vector<OperatorStep>;

// `gone` begins with the former Primary.
Result<Steps> failover_steps(const Cluster& cluster, const Argv& gone, const std::string& standby);
Result<Steps> failback_steps(const Cluster& cluster, const std::string& from,
                             const std::string& to);
// The failback's two halves: what it does on the node that it leaves, and all the rest.
Result<Steps> leaving_steps(const Cluster& cluster, const std::string& from, const std::string& to);
Result<Steps> arriving_steps(const Cluster& cluster, const std::string& from,
                             const std::string& to);

// Whether a step does this to the volume at `mount`, or to the resource.
bool mounts(const OperatorStep& step, const std::string& mount);
bool unmounts(const OperatorStep& step, const std::string& mount);
bool promotes(const OperatorStep& step, const std::string& resource);
// A forced demotion does not count: it only ends the waiting of those who hold the volume.
bool demotes(const OperatorStep& step, const std::string& resource);

}  // namespace ernstfall::outage
