// path: every hop between a user and the disk, and the nodes that each depends on. Nodes are named as
// in the cluster file.
#pragma once

#include <map>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "harness/foundation/core/json_fwd.h"
#include "harness/foundation/core/node_facts.h"
#include "harness/foundation/lang/named.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/cluster/step.h"

namespace ernstfall {

// In the order of the path. `admission` is a webhook that has to approve each new pod.
enum class HopKind : std::uint8_t {
  name,
  entry,
  tunnel,
  ingress,
  service,
  pod,
  unit,
  container,
  dns,
  dependency,
  admission,
  volume,
  drbd
};
NameTable<HopKind> enum_names(HopKind);

// What would keep a new pod from running on a node.
struct Obstacle {
  enum class Stage : std::uint8_t {
    creation,
    scheduling,
    start,
    pull
  };  // a pull only fails without its registry
  Stage stage = Stage::creation;
  Text what;
  std::string node = {};
};

struct Hop {
  HopKind kind = HopKind::name;
  std::string name;
  std::vector<std::string> nodes = {};   // where it is now; once for each pod
  std::vector<std::string> spares = {};  // where else it could be
  bool is_certain = true;                // false: nothing proves that users need it
  bool on_volume = false;                // it works only where the replicated volume is mounted

  // The rest is about pods.
  Workload workload = {};
  std::string labels = {};
  bool follows_volume = false;
  bool has_claims = false;
  bool is_node_local = false;           // each pod gets only the requests of its own node
  std::optional<double> stays_ms = {};  // on a NotReady node, until it is replaced; none: for ever
  double start_ms = 0;                  // estimated from its containers and probes
  std::vector<std::string> required_folders = {};
  std::vector<std::string> schedulable = {};   // other nodes that the scheduler may choose now
  std::vector<std::string> starts_empty = {};  // those where it would start without its volume
  std::vector<Obstacle> obstacles = {};
  std::vector<Text> unrecognised =
      {};  // what decides about a new pod, in a way that we do not know

  bool has_pods() const { return !workload.name.empty(); }
  bool moves_with_volume() const {
    return on_volume && has_pods() && !workload.name.starts_with("daemonset/");
  }
  bool is_need() const {
    return kind == HopKind::dns || kind == HopKind::dependency || kind == HopKind::admission;
  }
  bool is_only_on(const std::string& node) const;
  Text title() const;  // "the ingress controller Traefik"
};

struct PathNode {
  std::string in_api;
  bool is_cordoned = false;
  bool takes_users = false;  // it passes the web ports on to the ingress controller
  double memory_bytes = 0;
  std::string labels = {};
  bool has_etcd = false;
};

struct UserPath {
  std::vector<Hop> hops;
  std::string primary;
  std::vector<std::string> standbys;
  std::map<std::string, PathNode> kubernetes;
  double node_grace_ms = 0;             // until a silent node is NotReady
  double kubectl_ms = 0;                // one call on the control node
  std::vector<std::string> unread;      // optional lists that the API refused
  std::vector<Text> unrecognised;       // parts of the path whose nodes are not known
  std::map<std::string, Argv> only_on;  // by node: what runs nowhere else, apart from the hops
  std::vector<StepCommand> failover;
  std::shared_ptr<const NodeFacts>
      lists;  // of the API; they hold ConfigMaps, so are never recorded

  const Hop* find(HopKind kind) const;
  void add(Hop hop);  // in its place in the order
  std::string in_api(const std::string& node) const;
};

// As far as the cluster file alone tells it. `primary` overrides the file's roles.
UserPath path_of(const Cluster& cluster, const std::string& primary = {});
// Narrows the entry to the node that has this address, if one has.
void enter_at(UserPath& path, const Cluster& cluster, const std::string& address);
// Whether a folder lies on a replicated volume, or holds one.
bool touches_volume(const Cluster& cluster, const std::string& folder);

// Each hop with its places and obstacles, for a run's history and for `check --json`.
void json_fields(JsonFields& fields, Hop& hop);

}  // namespace ernstfall
