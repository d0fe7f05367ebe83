// cluster_state: the cluster's state at one moment, read from every node by one short script; and
// what differs between two such moments (residue).
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/execution/inject/executor.h"
#include "harness/execution/run/state/residue.h"
#include "harness/foundation/core/say.h"
#include "harness/foundation/drbd/events2.h"
#include "harness/foundation/drbd/options.h"

namespace ernstfall {

struct NodeState {
  // Section -> text; see state.sh for the names, and residue.h for how they are compared.
  std::map<std::string, std::string> sections;
  std::string canaries;               // folders of block canaries; not compared
  std::string lock_owner;             // holder of the cluster lock; not compared
  std::optional<DrbdNodeState> drbd;  // the resource of the cluster file
  DrbdResources other_resources;
  std::string drbd_unreadable;         // why DRBD, which is there, could not be read
  DrbdOptions drbd_options;            // of every resource
  std::vector<std::string> addresses;  // on its interfaces
  std::string kernel;
  std::string drbd_version;
  std::map<std::string, std::string> versions;  // of "os", "drbd-utils", "k3s", "virtualization"
};

struct ClusterState {
  std::map<std::string, NodeState> nodes;
  std::map<std::string, std::string> unreachable;  // node -> why
};

// replicas: DRBD alone, on the nodes that run it: a light query for a recovering cluster. health:
// also failed units and our marks, on every node. fingerprint: also everything that a fault could
// leave behind (links, qdiscs, filters, nft rules, mounts, device-mapper tables, sysctls, masked
// and active units), and the versions. proof: instead of those, whether each mounted volume still
// is writable, which only a write can tell. writes: that alone. These two are not read-only.
enum class StateDepth { replicas, writes, health, fingerprint, proof };

// All nodes at once, each in its own thread.
ClusterState observe_cluster(const NodeSet& nodes, StateDepth depth, Deadline deadline,
                             const std::stop_token& stop);
// The same, with the time that `fingerprint` and `proof` need even if Kubernetes does not answer.
ClusterState observe_cluster(const NodeSet& nodes, StateDepth depth, const std::stop_token& stop);
// DRBD alone, on these nodes.
ClusterState observe_replicas(const NodeSet& nodes, const std::set<std::string>& names,
                              const std::stop_token& stop);
// The nodes of the cluster file's resource, and those that have any in `state` (state_to_json()).
std::set<std::string> drbd_nodes(const Cluster& cluster, const nlohmann::json& state);
// Of the cluster file's resource; empty: there is none, or more than one.
std::string primary_in(const ClusterState& state);

// The state as Cluster::further_resources() would have seen it: with that resource as `drbd`.
ClusterState seen_for(const Cluster& view, ClusterState state);

// Why the data is not on every replica now; empty when it is. Also empty for a cluster without
// DRBD.
std::string redundancy_trouble(const ClusterState& state, const Cluster& cluster);

nlohmann::json state_to_json(const ClusterState& state);
// "kernel@prod", "drbd@prod", "k3s@prod" ...
std::map<std::string, std::string> versions_of(const ClusterState& state);
// The same, queried now. Errc::unreachable if a node does not answer.
Result<std::map<std::string, std::string>> ask_versions(const NodeSet& nodes,
                                                        const std::stop_token& stop);

// Waits until nothing that the run may have caused differs from `before` (from state_to_json()) and
// every volume is writable; returns the remaining differences, other people's too. Gives up early if
// none of ours can resolve on its own. Reports differences to `say` while waiting.
std::vector<StateDifference> wait_until_same(const NodeSet& nodes, const nlohmann::json& before,
                                             const Footprint& footprint, Deadline deadline,
                                             const std::stop_token& stop, const Say& say);

}  // namespace ernstfall
