// twin: a lab that copies a real cluster's nodes, roles and DRBD settings. Anything it cannot copy
// is recorded and shown at the top of reports.
//
//   cluster file + what its nodes say -> topology file -> `ernstfall lab up`
#pragma once

#include "harness/execution/facts/cluster_facts.h"
#include "lab/topology.h"

namespace ernstfall {

// The one that `lab up --like` makes, and those of `limits` and `plan`.
enum class TwinUse : std::uint8_t { own, limits, plan };
std::string twin_name(const Cluster& cluster, TwinUse use = TwinUse::own);  // "home-twin"
bool is_twin_name(const std::string& name, const std::string& of_cluster);

// Pure. Errc::unsupported if the cluster has no DRBD pair. `versions` is keyed as in reports:
// "drbd@prod". `kubernetes` holds the cluster's timeouts, or nothing if the lab cannot run it.
Result<Topology> twin_of(const Cluster& cluster, const std::vector<DrbdFacts>& drbd,
                         const std::map<std::string, std::string>& versions,
                         const GivenPrograms& programs,
                         const std::optional<LabK3s>& kubernetes = {}, const UserPath& path = {});
// Gives the twin's node the firewall and needrestart that hardening.sh has found on the real one.
void copy_hardening(const NodeFacts& said, std::size_t node, Topology& lab);
// Readable YAML for load_topology().
std::string topology_text(const Topology& topology);

}  // namespace ernstfall
