// steer_pods: carries out faults/k8s/to_volume.sh on a control node.
#include "harness/execution/run/recovery/steer_pods.h"

#include "harness/execution/faults/node_script.h"
#include "harness/execution/inject/injector.h"
#include "harness/foundation/core/json.h"
#include "harness/input/cluster/pods_runbook.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

constexpr Nanos kSteeringStepMax = std::chrono::seconds(45);  // scaled

// The plan's node is the one with the volume. None if no control node can steer pods there now.
std::optional<FaultPlan> plan_steering(const NodeSet& nodes, bool only_if_stranded,
                                       const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  if (!cluster.serves_from_pods() || !cluster.drbd || cluster.drbd->mount.empty())
    return std::nullopt;
  const auto soon = [&cluster] { return Deadline::after(cluster.scaled(kSteeringStepMax)); };
  const Node* home = cluster.find_node(ask_primary(nodes, stop));
  if (home == nullptr ||
      !exec_ok(*nodes.remote(home->name), {"findmnt", cluster.drbd->mount}, soon(), stop))
    return std::nullopt;
  Argv workloads;
  for (const Workload& one : workloads_of(cluster))
    if (!one.is_cron_job()) workloads.push_back(one.pods.name_space + ":" + one.pods.selector);
  for (const std::string& control : nodes_with_api_key(cluster)) {
    FaultPlan plan = plan_scripts({*cluster.find_node(control), {}, &cluster, make_token()},
                                  {embedded::k8s_to_volume_sh, true},
                                  {home->name, join(home->addresses(), " "),
                                   only_if_stranded ? "yes" : "no", join(workloads, " ")},
                                  {}, "every pod has a node");
    plan.fault = "k8s.cordon to keep pods";
    plan.node = home->name;
    if (Executor(nodes).look(plan.preconditions.front(), soon(), stop)) return plan;
  }
  return std::nullopt;
}

Status steer_during(NodeSet& nodes, Journal& journal, const FaultPlan& plan,
                    const std::function<Status()>& work, const std::stop_token& stop) {
  const Nanos step_max = nodes.cluster().scaled(kSteeringStepMax);
  const UndoEntry undo = undo_of(kSteeringUndoId, plan);
  Executor executor(nodes);
  // Planning the same id again would erase an undo that is still owed.
  if (const JournalState state = journal.state(); const UndoEntry* owed = state.open(undo.id))
    ERNSTFALL_CHECK(carry_out_undo(executor, *owed, Deadline::after(step_max), stop));
  ERNSTFALL_CHECK(journal.record(Record::undo_planned, undo_to_json(undo)));
  Status done = [&]() -> Status {
    NodeDeadMen dead_men(nodes, step_max);
    if (plan.dead_man) ERNSTFALL_CHECK(dead_men.arm(*plan.dead_man, stop));
    ERNSTFALL_CHECK(journal.record(Record::applying, {{"id", undo.id}}));
    ERNSTFALL_CHECK(executor.perform(plan.apply.front(), stop));
    ERNSTFALL_CHECK(work());
    // A pod that does not fit there gets its node once the others are open again.
    (void)executor.observe(plan.confirm.front(), Deadline::after(step_max), stop);
    return {};
  }();
  ERNSTFALL_CHECK(carry_out_undo(executor, undo, Deadline::after(2 * step_max), {}));
  journal.note(Record::clean, {{"id", undo.id}});
  return done;
}

}  // namespace

bool bring_pods_to_volume(NodeSet& nodes, Journal& journal, const StepReport& report,
                          const std::stop_token& stop) {
  const auto plan = plan_steering(nodes, true, stop);
  if (!plan) return false;
  const RemoteAction step{"bring the stranded pod to its volume", plan->node, {}};
  report(step, "begin", "");
  const Status done = steer_during(
      nodes, journal, *plan, [] { return Status(); }, stop);
  report(step, done ? "done" : "failed", done ? "" : to_string(done.error()));
  return true;
}

Status with_pods_steered(NodeSet& nodes, Journal& journal, const std::function<Status()>& work,
                         const std::stop_token& stop) {
  const auto plan = plan_steering(nodes, false, stop);
  return plan ? steer_during(nodes, journal, *plan, work, stop) : work();
}

}  // namespace ernstfall
