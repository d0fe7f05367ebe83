// dead_nodes: finds within seconds the nodes that `check` need not wait for, and tries the power
// controls that it relies on for that.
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

// Asks each for its state, which also keeps alive a token that expires when it is not used.
// In a hurry, a slow one is given up with Errc::cancelled.
std::map<std::string, Status> try_power_controls(const NodeSet& nodes, bool hurries,
                                                 const std::stop_token& stop);

}  // namespace ernstfall
