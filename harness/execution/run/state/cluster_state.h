// cluster_state: the facts that a run reads of its nodes, by state.sh; and what differs between two
// such moments (residue).
#pragma once

#include <set>

#include "harness/execution/facts/cluster_facts.h"
#include "harness/execution/inject/executor.h"
#include "harness/execution/run/state/residue.h"
#include "harness/foundation/core/say.h"

namespace ernstfall {

// Replaces the state of a unit that is not active yet in section "units".
constexpr std::string_view kStartingUnit = "starting";
// Begins the section "kubernetes" if the API hangs or refuses; " in time" or ": REASON" follows.
constexpr std::string_view kSilentApi = "the API does not answer";
constexpr const char* kIfOnlySlow =
    "; if the node is only slow, raise time_scale in the cluster file";

// replicas: DRBD alone, on the nodes that run it: a light query for a recovering cluster. health:
// also failed units and our marks, on every node. fingerprint: also everything that a fault could
// leave behind (links, qdiscs, filters, nft rules, mounts, device-mapper tables, sysctls, masked
// and active units), versions and inventory. proof: instead of those, whether each mounted volume
// is writable, which only a write can tell. writes: that alone. These two are not read-only.
enum class StateDepth { replicas, writes, health, fingerprint, proof };

// state_script.cpp: adds a node and its DRBD from what state.sh has printed. Its sections have no
// counters, times or sizes of the current boot, so that an unchanged node gives the same lines.
// `resource` is empty on a node that does not run the one of the cluster file.
void add_node_state(ClusterFacts& state, const std::string& name, const std::string& resource,
                    const Result<std::string>& printed);
// Guards, waits and the proof all rest on the fingerprint. So a node that could not tell a part of
// it is not whole, and no run begins.
void demand_whole_fingerprint(NodeFacts& node);
// Of a node that has passed that, so empty means that it has no such thing.
Argv fingerprint_lines(const NodeFacts& node, const std::string& section);
DrbdOptions all_drbd_options(const NodeFacts& node);  // of every resource, from the fingerprint

// All nodes at once, sorted by name.
ClusterFacts observe_cluster(const NodeSet& nodes, StateDepth depth, Deadline deadline,
                             const std::stop_token& stop);
// The same, with the time that `fingerprint` and `proof` need even if Kubernetes does not answer.
ClusterFacts observe_cluster(const NodeSet& nodes, StateDepth depth, const std::stop_token& stop);
// DRBD alone, on these nodes.
ClusterFacts observe_replicas(const NodeSet& nodes, const std::set<std::string>& names,
                              const std::stop_token& stop);
// The nodes of the cluster file's resource, and those that have any in `state` (state_to_json()).
std::set<std::string> drbd_nodes(const Cluster& cluster, const nlohmann::json& state);
// Of the cluster file's resource; empty: there is none, or more than one.
std::string ask_primary(const NodeSet& nodes, const std::stop_token& stop);

// The state as Cluster::further_resources() would have seen it: with that resource as `drbd`.
ClusterFacts seen_for(const Cluster& view, ClusterFacts state);

std::string why_unseen(const ClusterFacts& state,
                       const std::string& name);  // empty: it has answered
// Why the data is not on every replica now; empty when it is. Also empty for a cluster without
// DRBD.
std::string redundancy_trouble(const ClusterFacts& state, const Cluster& cluster);

// Node -> section -> text, of the sections that are stored and compared.
nlohmann::json state_to_json(const ClusterFacts& state);
// "kernel@prod", "drbd@prod", "k3s@prod" ...
std::map<std::string, std::string> versions_of(const ClusterFacts& state);
// Both are Errc::unreachable if a node does not answer.
Result<ClusterFacts> ask_fingerprint(const NodeSet& nodes, const std::stop_token& stop);
Result<std::map<std::string, std::string>> ask_versions(const NodeSet& nodes,
                                                        const std::stop_token& stop);

// Waits until nothing that the run may have caused differs from `before` (from state_to_json()) and
// every volume is writable; returns the remaining differences, other people's too. Gives up early if
// none of ours can resolve on its own. Reports differences to `say` while waiting.
std::vector<StateDifference> wait_until_same(const NodeSet& nodes, const nlohmann::json& before,
                                             const Footprint& footprint, Deadline deadline,
                                             const std::stop_token& stop, const Say& say);

}  // namespace ernstfall
