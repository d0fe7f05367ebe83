// restart_guard: finds the nodes that a run may restart, and asks the rules about them.
#include "harness/commands/check/restart_guard.h"

#include "harness/analysis/check/lint.h"
#include "harness/execution/facts/read_facts.h"
#include "harness/execution/run/protection/exposure.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

Restarts restarts_in(const Cluster& cluster, const Scenario& scenario,
                     const PreflightResult& plan) {
  // The owner's own automation starts the service as an operator would, and a lab has no users.
  Restarts restarts{.is_attended = scenario.attended || cluster.takeover_after > Nanos() ||
                                   cluster.disposable};
  for (const PlannedStep& planned : plan.faults)
    for (const FaultPlan& fault : planned.plans) {
      if (cluster.find_node(fault.node)->is_in_docker()) continue;
      const bool cuts_link = fault.traits.has_any({FaultTrait::link_cut, FaultTrait::quorum_lost});
      for (const NodeFacts& node : plan.state.nodes)
        if (fences_itself(node) && (cuts_link || fault.node_fate == NodeFate::away))
          add_once(restarts.nodes, node.node);
      if (loses_memory(fault.node_fate)) add_once(restarts.nodes, fault.node);
      if (cluster.runs_drbd(fault.node) && (planned.step.at || planned.plans.size() > 1))
        restarts.peer_is_away = true;
    }
  return restarts;
}

}  // namespace

Status check_restarts(const NodeSet& nodes, const Scenario& scenario, const PreflightResult& plan,
                      bool is_unattended, const std::stop_token& stop) {
  Restarts restarts = restarts_in(nodes.cluster(), scenario, plan);
  restarts.needs_certainty = is_unattended && !nodes.cluster().disposable;
  if (restarts.nodes.empty()) return {};
  const ClusterFacts facts = read_boot_facts(nodes, stop);
  for (const NodeFacts& host : facts.nodes)
    if (contains(restarts.nodes, host.node) && host.is_silent())
      return fail_at(Errc::unreachable, host.node,
                     "guard restart: cannot ask about its next boot: {}", host.whole.error().what);
  const Argv findings = findings_against(restarts, facts);
  if (findings.empty()) return {};
  return fail(Errc::refused,
              "guard restart: a node might not come back whole.\n  {}\n"
              "Fix that, or list the finding under `ignore` in the cluster file",
              join(findings, "\n  "));
}

}  // namespace ernstfall
