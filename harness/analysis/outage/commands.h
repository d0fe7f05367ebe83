// commands: what to type for the actions of the advice. Pure.
#pragma once

#include "harness/analysis/outage/advice.h"
#include "harness/foundation/drbd/events2.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall::outage {

// One resource on one member.
struct Replica {
  std::string node;
  std::string resource;
  std::string mount = {};   // where the volume belongs; empty: the kubelet mounts it
  std::string device = {};  // that holds the file system; empty: not known
  bool is_mounted = false;
  bool is_version_8 = false;
  std::optional<DrbdNodeState> state = {};  // none: it is not up
  std::string kubelet_unit = {};
};

struct Commands {
  std::vector<OperatorStep> steps;
  Text note = {};  // what they lack
};

// The owner's runbook is used wherever it has steps for an action, without those that are done.
Commands commands_for(const std::vector<Action>& actions, const State& state,
                      const Cluster& cluster, const std::vector<Replica>& replicas);

}  // namespace ernstfall::outage
