// exposure: whether a fault can discard what a node has acknowledged and not flushed. Pure.
#pragma once

#include <string>
#include <vector>

#include "harness/execution/run/preflight.h"

namespace ernstfall {

struct Exposure {
  enum class Kind {
    none,
    // The node may go on serving, or be reset at any moment. Holding its answers back would cause
    // the outage that the fault is to measure.
    may_be_reset,
    may_be_given_up,  // its users are cut off, and another node may take over
    volume_fails,
    node_dies,
  };
  std::string node;
  Kind kind = Kind::none;
  // Its cluster may still reset it so long after the fault began, even if that has ended by then.
  Nanos reset_within{};
};

// Of each node that would be exposed if it held users' data; see holds_data().
std::vector<Exposure> exposures_of(const PlannedStep& planned, const PreflightResult& plan,
                                   const Cluster& cluster);
// It is a Primary in `state`, or it runs a service that has no DRBD.
bool holds_data(const std::string& node, const ClusterFacts& state, const Cluster& cluster);
// It has a watchdog that resets it when it hangs or has lost its quorum.
bool fences_itself(const NodeFacts& node);

}  // namespace ernstfall
