// way: the steps of a rehearsal that ask whether users would reach the service on the standby.
#pragma once

#include "harness/execution/path/path.h"
#include "harness/execution/rehearsal/node_call.h"

namespace ernstfall::way {

// What the rehearsal lends to these steps.
struct Site {
  const Cluster& cluster;
  const UserPath& path;
  std::string primary;
  std::string standby;
  std::string mark;                                // of the test pods
  NodeCall control;                                // for test_pod.sh
  std::function<NodeCall(const std::string&)> on;  // for connect.sh
  std::function<void(std::string_view step, const Result<Text>&, Json numbers)> record;
  std::stop_token stop = {};
};

// Records the step "path", from what `check` reads.
void read_way(const Site& site);
// Records "pod" and "way". The caller has journalled the undo of the test pods.
void try_way_to_pods(const Site& site);
// Records "way", for a unit or a container.
void try_way_to_node(const Site& site);

}  // namespace ernstfall::way
