// rollout: how to carry an upgrade out, what users will notice of it, and the way back. Pure.
#pragma once

#include "harness/analysis/outage/situation.h"
#include "harness/execution/facts/cluster_facts.h"

namespace ernstfall {

struct Rollout {
  Text summary = {};
  std::vector<Procedure> stages = {};  // in their order
  std::vector<Procedure> way_back = {};
  // The downtime of a new version of the service, the trial's figure included.
  std::optional<double> expected_ms = {};
  std::optional<double> at_most_ms = {};  // none: it includes the time of a person

  bool empty() const { return stages.empty(); }
};

// For the version in the facts' target, which has passed a trial with this downtime.
Rollout version_rollout(const ClusterFacts& facts, double trial_ms);
// For packages and kernels, or for the target's Kubernetes. `found` are the rules that found something.
Rollout node_rollout(const ClusterFacts& facts, const Argv& found);

// Adds commands that hold no secret, so that a page shows them whole.
void add_open_step(Procedure& procedure, const std::string& node, const Argv& run);
void add_open_steps(Procedure& procedure, const std::vector<OperatorStep>& steps);

}  // namespace ernstfall
