// nodes_ready: whether every Kubernetes node is Ready, and since when, according to the API server.
// Pure.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "harness/foundation/history/history.h"

namespace ernstfall {

// How long the API may take to report a stored change, and a node to poll again.
constexpr TimeNs kToldWithin = kNsPerSecond;

struct NodesReady {
  std::set<std::string> nodes;    // reported by the API
  std::set<std::string> missing;  // not Ready when last reported
  bool heard_at_end = false;
  bool kept = false;  // none was missing after the fault, and the API stream had no gaps
  // Bounds on when the last node missing after the fault was Ready again.
  struct Back {
    std::string node;
    TimeNs lower = 0;
    TimeNs at = 0;
  };
  std::optional<Back> back;
};

NodesReady nodes_ready(const History& history, TimeNs effect);

}  // namespace ernstfall
