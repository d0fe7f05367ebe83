// runbook_reach: holds each step against the nodes that will be gone, and against DRBD's roles.
#include "harness/execution/path/forecast.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/recovery/runbook_steps.h"
#include "harness/execution/suite/timetable.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/step.h"
#include "harness/input/scenario/directions.h"

namespace ernstfall {
namespace {

// By the fault to which the operator reacts, and by those that are in effect beside it by then.
Argv nodes_hit(const Cluster& cluster, const Scenario& scenario, const PreflightResult& plan,
               FaultTraits traits) {
  Argv hit;
  const std::vector<WrittenTime> times = written_times(scenario.faults);
  if (times.empty()) return hit;
  const std::size_t attended = attended_step(scenario, cluster);
  const Nanos reacts = times[attended].begin + scenario.attended.value_or(Operator()).reaction;
  for (std::size_t i = 0; i < std::min(times.size(), plan.faults.size()); ++i) {
    const bool is_beside =
        times[i].is_exact && times[i].begin <= reacts && times[i].end > times[attended].begin;
    if (i != attended && !is_beside) continue;
    for (const FaultPlan& fault : plan.faults[i].plans)
      if (fault.node_fate == NodeFate::off || fault.traits.has_any(traits))
        add_once(hit, fault.node);
  }
  return hit;
}

bool promotes_its_node(const RemoteAction& step) {
  const ParsedStep parsed = parse_step(step.argv);
  const StepCommand* const command = parsed.only();
  return command != nullptr && !command->is_nested && command->action == StepAction::promote;
}

// Otherwise the run would end with the service on another node than it began.
Status check_failback_leads_home(const PreflightResult& plan) {
  const std::string primary = plan.state.primary();
  for (const RemoteAction& step : plan.restore_steps)
    if (!primary.empty() && step.node != primary && promotes_its_node(step))
      return fail(Errc::refused,
                  "the runbook's failback promotes {}, but the Primary is {}. `ernstfall init` "
                  "writes a runbook for both directions",
                  step.node, primary);
  return {};
}

// Without a node as its argument, and in release 1.2.0, it leads only to the preferred Primary.
Status check_failback_script(const NodeSet& nodes, const RemoteAction& step,
                             const std::string& primary, const std::stop_token& stop) {
  if (step.argv.front() != "/usr/local/sbin/fail-back") return {};
  const auto script = nodes.remote(step.node)->exec(
      {{"cat", step.argv.front()}}, Deadline::after(nodes.cluster().scaled(step.timeout)), stop);
  ERNSTFALL_CHECK(script);
  const std::string accepts = step.argv.size() > 1 ? "*${1:-*" : "*${1:-" + primary + "}*";
  if (!matches_glob("*run fail-back on*", script->out) || matches_glob(accepts, script->out))
    return {};
  return fail(Errc::refused,
              "fail-back on {} could not bring the service back to {}. Renew the changes of "
              "`ernstfall plan`, and take the cluster file that it writes",
              step.node, primary);
}

// The failover opens a standby that an earlier, real one has left cordoned.
void restore_cordon(const Cluster& cluster, PreflightResult& plan) {
  const auto node = plan.path.kubernetes.find(cluster.moved_from);
  if (node == plan.path.kubernetes.end() || !node->second.is_cordoned) return;
  const std::string& name = node->second.in_api;
  const auto step = std::ranges::find_if(plan.operator_steps, [&name](const RemoteAction& one) {
    return parse_step(one.argv).only_does(StepAction::uncordon,
                                          kubernetes_target("node", {}, name));
  });
  if (step != plan.operator_steps.end())
    plan.restore_steps.push_back({"keep pods off " + node->first,
                                  step->node,
                                  {"kubectl", "cordon", name},
                                  step->timeout,
                                  step->attempts});
}

}  // namespace

Status fit_failover(const Cluster& cluster, const Scenario& scenario, PreflightResult& plan) {
  if (!scenario.attended) return {};
  const Argv gone = nodes_hit(cluster, scenario, plan, {FaultTrait::node_hangs});
  ERNSTFALL_TRY(auto steps, steps_without(scenario.attended->steps, cluster, gone));
  for (const std::string& node : gone)
    if (std::ranges::any_of(steps, calls_kubectl) &&
        forecast_loss(plan.path, cluster, node).is_only_control)
      return fail(Errc::refused, "the runbook calls kubectl, but the API stops with {}", node);
  // A step may wait for such a node, or reach it past the cut, so it is only avoided.
  const Argv impaired = nodes_hit(cluster, scenario, plan,
                                  {FaultTrait::node_hangs, FaultTrait::node_isolated,
                                   FaultTrait::node_dies, FaultTrait::node_restarts});
  steps = steps_without(steps, cluster, impaired).value_or(steps);
  ERNSTFALL_TRY(plan.operator_steps, runbook_actions(steps, cluster));
  return {};
}

Status fit_runbook_to_faults(const NodeSet& nodes, const Scenario& scenario, PreflightResult& plan,
                             const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  if (!plan.restore_steps.empty()) ERNSTFALL_CHECK(check_runbook_turns(cluster));
  ERNSTFALL_CHECK(check_failback_leads_home(plan));
  ERNSTFALL_CHECK(fit_failover(cluster, scenario, plan));
  for (const RemoteAction& step : plan.restore_steps)
    ERNSTFALL_CHECK(check_failback_script(nodes, step, plan.state.primary(), stop));
  restore_cordon(cluster, plan);
  return {};
}

}  // namespace ernstfall
