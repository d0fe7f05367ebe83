// nodes_ready: whether every Kubernetes node is Ready, and since when, according to the API server.
// Pure.
#pragma once

#include <optional>
#include <set>
#include <string>

#include "harness/history/history.h"

namespace ernstfall {

struct NodesReady {
  std::set<std::string> nodes;    // that the API told of
  std::set<std::string> missing;  // not Ready when it was last heard
  bool heard_at_end = false;
  bool kept = false;  // none was missing after the fault, and the API was heard all the time
  // When the last one that was missing after the fault was Ready again: between these.
  struct Back {
    std::string node;
    TimeNs lower = 0;
    TimeNs at = 0;
  };
  std::optional<Back> back;
};

NodesReady nodes_ready(const History& history, TimeNs effect);

}  // namespace ernstfall
