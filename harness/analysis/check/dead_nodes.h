// dead_nodes: finds within seconds the nodes that `check` need not wait for.
#pragma once

#include "harness/execution/inject/executor.h"

namespace ernstfall {

struct DeadNode {
  Error why;
  bool is_off = false;  // by its power control
};
using DeadNodes = std::map<std::string, DeadNode>;

// A node that is only slow is not among them.
DeadNodes find_dead_nodes(const NodeSet& nodes, const std::stop_token& stop);

}  // namespace ernstfall
