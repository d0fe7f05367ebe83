// cluster_state: the cluster's state at one moment, read from every node by one short script; and
// what differs between two such moments (residue).
#pragma once

#include <map>
#include <nlohmann/json_fwd.hpp>
#include <optional>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/core/say.h"
#include "harness/drbd/events2.h"
#include "harness/inject/executor.h"
#include "harness/run/residue.h"

namespace ernstfall {

struct NodeState {
  // Section -> text; see state.sh for the names, and residue.h for how they are compared.
  std::map<std::string, std::string> sections;
  std::string canaries;    // folders of block canaries; not compared
  std::string lock_owner;  // holder of the cluster lock; not compared
  std::optional<DrbdNodeState> drbd;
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

// Why the data is not on every replica now; empty when it is. Also empty for a cluster without
// DRBD.
std::string redundancy_trouble(const ClusterState& state, const Cluster& cluster);

nlohmann::json state_to_json(const ClusterState& state);
// "kernel@prod", "drbd@prod", "k3s@prod" ...
std::map<std::string, std::string> versions_of(const ClusterState& state);
// The same, queried now. Errc::unreachable if a node does not answer.
Result<std::map<std::string, std::string>> ask_versions(const NodeSet& nodes,
                                                        const std::stop_token& stop);

// Waits until nothing differs from `before` (from state_to_json()) and every volume is writable;
// returns the remaining differences. Gives up early if none of them can resolve on its own. Reports
// differences to `say` while waiting.
std::vector<StateDifference> wait_until_same(const NodeSet& nodes, const nlohmann::json& before,
                                             Deadline deadline, const std::stop_token& stop,
                                             const Say& say);
// The DRBD nodes with a StandAlone connection; empty unless all DRBD nodes were observed.
std::string stand_alone(const ClusterState& state, const Cluster& cluster);

// Waits for redundancy; returns any remaining problem. Gives up early if DRBD is StandAlone.
std::string wait_until_redundant(const NodeSet& nodes, Deadline deadline,
                                 const std::stop_token& stop);

}  // namespace ernstfall
