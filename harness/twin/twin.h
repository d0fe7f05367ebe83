// twin: a laboratory like a cluster that there is: its nodes, their roles, DRBD's settings. What a laboratory cannot copy is
// named, and reports say it first.
//
//   cluster file + what its nodes say -> topology file -> `ernstfall lab up`
#pragma once

#include <map>
#include <string>

#include "harness/lint/facts.h"
#include "lab/topology.h"

namespace ernstfall {

std::string twin_name(const Cluster& cluster);  // of the laboratory: "home-twin"

// Pure. Errc::unsupported: there is no pair of replicas, and nothing to copy. `versions`: as reports
// name them, "drbd@prod". `kubernetes`: its timeouts; none: the lab cannot run it.
Result<Topology> twin_of(const Cluster& cluster, const std::vector<DrbdFacts>& drbd,
                         const std::map<std::string, std::string>& versions,
                         const GivenPrograms& programs,
                         const std::optional<LabK3s>& kubernetes = {});
// As a person would write it; load_topology() reads it.
std::string topology_text(const Topology& topology);

}  // namespace ernstfall
