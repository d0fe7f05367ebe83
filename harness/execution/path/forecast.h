// forecast: what the loss of a node takes away from users, and for about how long. Pure.
#pragma once

#include "harness/execution/path/path.h"

namespace ernstfall {

struct HopLoss {
  // What ends it, from best to worst. `not_ready`: other pods serve, and some requests fail meanwhile.
  enum class Until : std::uint8_t { not_ready, failover, eviction, unknown, node_back };
  Hop hop;
  Until until = Until::node_back;
  double wait_ms = 0;  // after the failover for `failover`, else after the loss
  Text why = {};       // it cannot run elsewhere, or the time is unknown
  Text obstacle = {};  // of an unknown time: what stays in the way, unless that part removes it

  std::string_view until_name() const;
  Text how_long() const;
};

struct NodeLoss {
  std::string node;
  std::vector<HopLoss> hops = {};  // the slowest first
  bool has_second_copy = false;
  bool is_only_control = false;  // the API stops with it
  Argv only_here = {};
};

NodeLoss forecast_loss(const UserPath& path, const Cluster& cluster, const std::string& node);
// Parts of the path that may depend on any node.
std::vector<Text> unplaced_parts(const UserPath& path);

struct PathFinding {
  const Hop* hop = nullptr;
  Text what;
};
// Pods that make a single point of failure of a node whose loss users could otherwise outlast.
std::vector<PathFinding> lone_pods(const UserPath& path, const Cluster& cluster);
// Whatever would keep the Primary's pods from running elsewhere.
std::vector<PathFinding> blocked_pods(const UserPath& path);

// The pods' share in a failover, as a run stores it for its prediction.
struct PodFailover {
  double start_ms = 0;     // after the volume is mounted
  double eviction_ms = 0;  // after the loss; 0: no pod waits for one
  Text slowest = {};
  Text blocked = {};          // why it cannot succeed
  Text unknown = {};          // why its time is not known
  Text perhaps_blocked = {};  // not stored
};
PodFailover forecast_failover(const UserPath& path, const Cluster& cluster);
void json_fields(JsonFields& fields, PodFailover& failover);

}  // namespace ernstfall
