// lost_nodes: a power order that arrives late, and a real failure during a test. Either makes the run
// inconclusive, because its figures are then not those of its fault.
#include "harness/execution/run/phases.h"
#include "harness/execution/run/protection/exposure.h"
#include "harness/execution/run/timing/wait_times.h"
#include "harness/execution/suite/fault_reach.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace lost_nodes {
namespace {

constexpr Nanos kLookForRestartMax = std::chrono::seconds(15);  // scaled

// A reset is then the cluster's answer to the fault, for all that the run can tell.
bool cluster_may_reset_nodes(const RunContext& run) {
  if (is_rehearsal(run.scenario) || !run.scenario.may_disturb()) return false;
  const auto fences = [](const NodeFacts& node) {
    return fences_itself(node) || all_drbd_options(node).has("fencing", "resource-and-stonith");
  };
  return run.scenario.watches_resets() || std::ranges::any_of(run.plan.state.nodes, fences) ||
         !failover_wait(run.plan, run.cluster, std::nullopt).by.empty();
}

void record_loss(RunContext& run, const std::string& node, TimeNs after, const Text& what) {
  run.event(kinds::kNodeLost, put_message("what", what, {{"node", node}, {"after_ns", after}}));
  run.abort(what);
}

// The boot with which the run began stands for it, if no fault has restarted the node.
RunContext::Return last_return(RunContext& run, const std::string& node) {
  const std::lock_guard lock(run.nodes_mutex);
  if (run.returned_nodes.contains(node)) return run.returned_nodes.at(node);
  const Result<std::string> boot_id = run.plan.state.find(node)->word("boot");
  return {boot_id.value_or("")};
}

void name_failure(RunContext& run, const std::string& node, Msg how) {
  const TimeNs seen_at = std::max(run.nodes_seen_at, last_return(run, node).at);
  {
    const std::lock_guard lock(run.nodes_mutex);
    run.excused_nodes.insert(node);
  }
  record_loss(run, node, seen_at, {Msg::end_real_failure, {inner({how, {node}})}});
}

}  // namespace
}  // namespace lost_nodes

Status prepare_order_watch(RunContext& run) {
  ERNSTFALL_TRY(auto own_nodes, NodeSet::open(run.cluster, run.nodes.world(), Sudo::required));
  own_nodes->only_while([&run] { return !run.is_taken_over(); });
  const auto on_cut = [&run](const LateCut& cut) {
    run.has_new_cut = true;
    const Nanos ago = std::chrono::seconds(unix_now_s() - cut.after_s + 1);
    lost_nodes::record_loss(run, cut.node, run.clock.now() - ago.count(), late_cut_text(cut));
  };
  // Before that, the run's own phases look after the users.
  const auto after_return = [&run] {
    if (run.is_past_recovery) heal_own_run(run);
  };
  run.order_watch.emplace(std::move(own_nodes), *run.journal,
                          OrderWatch::Listener{.say = run.say,
                                               .tell = run.options.on_emergency,
                                               .on_cut = on_cut,
                                               .after_return = after_return});
  return {};
}

bool watch_overdue_orders(RunContext& run) {
  if (!run.journal->state().is_watched()) return false;
  run.progress.warn(Text(Msg::end_order_unanswered).english());
  run.order_watch->look({});
  run.order_watch->keep_looking();
  return true;
}

void excuse_targets(RunContext& run, const PlannedStep& planned) {
  const Strain strain = find_fault(planned.step.fault)->strain;
  const FaultReach reach = reach_of(planned.step);
  // A kernel may panic when its memory or its disk fails.
  if (!reach.takes_node && !reach.crashes && strain != Strain::stalls_node &&
      strain != Strain::disk_errors)
    return;
  const std::lock_guard lock(run.nodes_mutex);
  for (const FaultPlan& plan : planned.plans) run.excused_nodes.insert(plan.node);
}

void end_excuse(RunContext& run, const std::string& node, const std::string& boot_id) {
  const std::lock_guard lock(run.nodes_mutex);
  run.excused_nodes.extract(node);
  run.returned_nodes[node] = {boot_id, run.clock.now()};
}

void name_real_failures(RunContext& run) {
  using namespace lost_nodes;
  if (cluster_may_reset_nodes(run) || run.is_taken_over()) return;
  const TimeNs asked_at = run.clock.now();
  Argv names = pluck(run.plan.state.nodes, &NodeFacts::node);
  std::erase_if(names, [&run](const std::string& name) {
    const std::lock_guard lock(run.nodes_mutex);
    return run.excused_nodes.contains(name) || run.cluster.find_node(name)->is_in_docker();
  });
  const auto boot_ids = in_parallel(names, [&run](const std::string& name) {
    return run.executor.boot_id(name, run.within(kLookForRestartMax), {});
  });
  // A node may also be silent because this machine is banned, or has lost its link.
  std::optional<FirstAid> aid;
  for (std::size_t i = 0; i < names.size(); ++i) {
    const std::string before = last_return(run, names[i]).boot_id;
    if (boot_ids[i] && !before.empty() && *boot_ids[i] != before)
      name_failure(run, names[i], Msg::end_node_restarted);
    if (boot_ids[i]) continue;
    if (!aid) aid = run.options.advise(run.nodes, {});
    if (const AbsentNode* absent = find_by(aid->absent, &AbsentNode::name, names[i]))
      name_failure(run, names[i], absent->is_off ? Msg::end_node_is_off : Msg::end_node_is_silent);
  }
  run.nodes_seen_at = asked_at;
}

}  // namespace ernstfall
