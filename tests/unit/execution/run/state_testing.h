// state_testing: a run's facts, made by hand.
#pragma once

#include "harness/execution/facts/cluster_facts.h"

namespace ernstfall {

// Adds a node's replica of r0. The result holds until the next one is added.
inline DrbdNodeState& add_replica(ClusterFacts& state, const std::string& node) {
  if (state.find(node) == nullptr) state.nodes.emplace_back(node, "== end");
  DrbdFacts& added = state.drbd.emplace_back(DrbdFacts{{node, "== end"}, "r0"});
  added.state = DrbdNodeState();
  return *added.state;
}

}  // namespace ernstfall
