// protection: the hold on each exposed node, and the proof that nothing acknowledged is left in memory.
#include "harness/execution/run/protection/protection.h"

#include "embedded/run.h"
#include "harness/execution/faults/net/scope.h"
#include "harness/execution/faults/node_script.h"
#include "harness/execution/run/phases.h"
#include "harness/execution/run/protection/files_at_risk.h"
#include "harness/execution/run/timing/wait_times.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace protection {
namespace {

constexpr Nanos kAskMax = std::chrono::seconds(20);        // scaled
constexpr Nanos kFirstFlushMax = std::chrono::minutes(5);  // scaled; users are still served
// Scaled. A busy OpenCloud can be more than a minute behind its users.
constexpr Nanos kHoldMax = std::chrono::minutes(3);
constexpr Nanos kRound = std::chrono::seconds(1);  // scaled; between two flushes in flush.sh
// Scaled. It is kept back from the outage budget, to let users in again if no cut follows.
constexpr Nanos kLetIn = std::chrono::seconds(4);
constexpr Nanos kLookForResetEvery = std::chrono::seconds(2);

tl::unexpected<Error> cannot_protect(const std::string& node, const Text& why) {
  return fail_with(Errc::refused, Text(Msg::protect_impossible, {node, inner(why)}));
}

// Something has gone wrong this time, which is no reason to do without the protection.
tl::unexpected<Error> not_protected(const std::string& node, const Text& why) {
  return fail_with(Errc::refused, Text(Msg::protect_failed, {node, inner(why)}));
}

Result<FaultPlan> plan_hold(const NodeSet& nodes, const Exposure& exposure,
                            const Standpoint& standpoint, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  const Node& node = *cluster.find_node(exposure.node);
  if (exposure.kind == Exposure::Kind::may_be_reset)
    return cannot_protect(node.name, Msg::protect_may_be_reset);
  if (node.is_protected) return cannot_protect(node.name, Msg::protect_untouchable);
  if (standpoint.own_nodes.contains(node.name) || standpoint.needed.contains(node.name))
    return cannot_protect(node.name, Msg::protect_own_way);
  const Deadline deadline = Deadline::after(cluster.scaled(kAskMax));
  Executor executor(nodes);
  ERNSTFALL_TRY(const std::string boot_id, executor.boot_id(node.name, deadline, stop));
  const auto control = nodes.remote(node.name)->control_path(deadline, stop);
  if (!control && control.error().code != Errc::unsupported) return tl::unexpected(control.error());
  const faults::net::Scope everybody{
      "none", std::to_string(control.value_or(ControlPath()).port), "both", "any", "any", ""};
  FaultPlan plan = plan_scripts({node, boot_id, &cluster, make_token()}, {embedded::net_hold_sh},
                                everybody.args(), "", "");
  plan.fault = "net.hold-answers";
  plan.node = node.name;
  plan.is_in_history = false;
  plan.confirm.clear();  // only a request from outside can show that
  if (const auto ready = executor.look(plan.preconditions.front(), deadline, stop); !ready)
    return cannot_protect(node.name, message_of(ready.error()));
  return plan;
}

Status flush(RunContext& run, const std::string& node, const std::string& token,
             const std::string& call, const Argv& args, const std::stop_token& stop) {
  const ScriptAction action{"flush", node,
                            token,   node_script({embedded::protection_flush_sh}, call + " \"$@\""),
                            args,    kFirstFlushMax};
  const auto flushed = run.executor.perform(action, stop);
  if (!flushed) return not_protected(node, message_of(flushed.error()));
  return {};
}

std::string in_whole_seconds(Nanos time) {
  return std::to_string(std::chrono::ceil<std::chrono::seconds>(time).count());
}

Argv volumes_of(const Cluster& cluster) {
  Argv mounts = volume_mounts(cluster);
  if (!cluster.drbd && cluster.service) mounts = {cluster.service->volume};
  return contains(mounts, "") ? Argv() : mounts;
}

}  // namespace
}  // namespace protection

bool protects_users(const Cluster& cluster) {
  return !cluster.disposable && !cluster.guards.lose_unflushed_writes;
}

Status check_protection(const NodeSet& nodes, PlannedStep& planned, const PreflightResult& plan,
                        const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  if (!protects_users(cluster)) return {};
  for (const Exposure& exposure : exposures_of(planned, plan, cluster)) {
    if (!holds_data(exposure.node, plan.state, cluster)) continue;
    ERNSTFALL_CHECK(protection::plan_hold(nodes, exposure, plan.standpoint, stop));
    planned.price_notes.push_back(fmt::format(
        "{} on {}: first the answers of {} are held back and its writes flushed, which adds a few "
        "seconds to the outage",
        planned.step.fault, planned.step.on, exposure.node));
  }
  return {};
}

bool get_ready_for_protection(RunContext& run, const std::stop_token& stop) {
  if (!protects_users(run.cluster)) return true;
  const std::string primary = run.plan.state.primary();
  const auto exposes_primary = [&](const PlannedStep& planned) {
    return contains(exposures_of(planned, run.plan, run.cluster), &Exposure::node, primary);
  };
  const auto first = std::ranges::find_if(run.plan.faults, exposes_primary);
  if (first == run.plan.faults.end()) return true;
  Status ready;
  if (run.options.rehearser && run.scenario.writes_to_service())
    ready = run.options.rehearser->cut_power_on_copy(run, *first, stop);
  if (ready && first != run.plan.faults.begin())
    ready = protection::flush(run, primary, make_token(), "flush_all", {}, stop);
  if (!ready) not_applied(run, first->step.fault, ready.error(), stop);
  return ready.has_value();
}

// The Primary may have moved since preflight, and a node that does not say may be one.
std::vector<Exposure> Protection::exposed_now(const std::stop_token& stop) const {
  std::vector<Exposure> exposed = exposures_of(planned_, run_.plan, run_.cluster);
  const std::set<std::string> with_drbd = drbd_nodes(run_.cluster, state_to_json(run_.plan.state));
  std::set<std::string> asked;
  for (const Exposure& exposure : exposed)
    if (with_drbd.contains(exposure.node)) asked.insert(exposure.node);
  const ClusterFacts now = observe_replicas(run_.nodes, asked, stop);
  std::erase_if(exposed, [&](const Exposure& exposure) {
    return !now.unreachable().contains(exposure.node) &&
           !holds_data(exposure.node, now, run_.cluster);
  });
  return exposed;
}

Status Protection::prepare(const std::stop_token& stop) {
  if (run_.cluster.disposable) return {};
  const std::vector<Exposure> exposed = exposed_now(stop);
  if (!protects_users(run_.cluster)) {
    unprotected_ = exposed;
    for (const Exposure& exposure : exposed) note_files_at_risk(run_, exposure.node, stop);
    return {};
  }
  for (const Exposure& exposure : exposed) ERNSTFALL_CHECK(prepare_hold(exposure, stop));
  return {};
}

Nanos Protection::longest_hold() const {
  const Nanos usual = run_.cluster.scaled(protection::kHoldMax);
  const auto budget = outage_budget(run_.cluster, run_.options.outage_left);
  return budget ? std::min(usual, *budget - run_.cluster.scaled(protection::kLetIn)) : usual;
}

Status Protection::prepare_hold(const Exposure& exposure, const std::stop_token& stop) {
  using namespace protection;
  const std::string& node = exposure.node;
  auto plan = plan_hold(run_.nodes, exposure, run_.plan.standpoint, stop);
  ERNSTFALL_CHECK(plan);
  NodeDeadMan& timer = plan->dead_man.value();
  // The bulk is written while users are still served. The second flush shows how long one takes.
  ERNSTFALL_CHECK(flush(run_, node, timer.token, "flush_all", {}, stop));
  const SteadyTime began = steady_now();
  ERNSTFALL_CHECK(flush(run_, node, timer.token, "try_flush", {}, stop));
  const Nanos needed = 2 * (steady_now() - began) + 2 * run_.cluster.scaled(kRound);
  if (needed > longest_hold())
    return not_protected(
        node, {Msg::protect_over_budget, {duration_value(needed + run_.cluster.scaled(kLetIn))}});
  // Users stay held back even if this machine fails just after the fault has begun.
  const bool waits_for_order = std::ranges::any_of(planned_.plans, &FaultPlan::cuts_by_switch);
  timer.waits_longer = std::max(exposure.reset_within,
                                waits_for_order ? run_.cluster.scaled(kPowerOrderMax) : Nanos());
  Hold& hold = holds_.emplace_back(Hold{exposure, run_.next_aside_id++, std::move(*plan)});
  hold.outcome = run_.injector->prepare(hold.id, hold.plan, stop);
  if (hold.outcome.problem.empty()) return {};
  return not_protected(node, hold.outcome.problem);
}

Status Protection::secure(Hold& hold, Deadline by, const std::stop_token& stop) {
  using namespace protection;
  const std::string& node = hold.plan.node;
  run_.injector->apply(hold.id, hold.plan, hold.outcome, {}, stop);
  if (!hold.outcome.confirmed) return not_protected(node, hold.outcome.problem);
  // Other nodes may rightly answer, unless this one has the service's only volume.
  const bool serves_alone = node == run_.plan.state.primary();
  const bool has_page = run_.cluster.has_web_service();
  ServiceProof answers;
  Thread user([&](const std::stop_token& flushed) {
    if (serves_alone)
      answers = prove_service(run_.nodes, run_.id(), {has_page, !has_page}, flushed);
  });
  const Argv limits{in_whole_seconds(by.remaining()), in_whole_seconds(Nanos(run_.clock.now()))};
  const Status flushed = flush(run_, node, hold.plan.dead_man.value().token, "secure_writes",
                               with_more(limits, volumes_of(run_.cluster)), stop);
  user.stop();
  ERNSTFALL_CHECK(flushed);
  if (answers.health || answers.uploads) return cannot_protect(node, Msg::protect_still_answers);
  // The rollback timer may have let the answers through during a long flush.
  if (const Status held = run_.injector->still_held(hold.id, hold.plan, stop); !held)
    return not_protected(node, message_of(held.error()));
  return {};
}

Status Protection::begin(const std::stop_token& stop) {
  for (const Exposure& exposure : unprotected_) {
    const std::lock_guard lock(run_.files_at_risk_mutex);
    run_.files_at_risk.at(exposure.node).cuts.push_back(steady_now());
  }
  if (holds_.empty()) return {};
  // The canary's own writes would never let the volume be quiet.
  run_.traffic->pause_canary();
  run_.touched = true;
  began_at_ = run_.clock.now();
  const Deadline by = Deadline::after(longest_hold());
  std::stop_source over;
  const std::stop_callback forward(stop, [&over] { over.request_stop(); });
  Thread timer([&](const std::stop_token& done) {
    if (sleep_until(by, done)) over.request_stop();
  });
  const std::vector<Status> secured =
      in_parallel(holds_, [&](Hold& hold) { return secure(hold, by, over.get_token()); });
  timer.stop();
  run_.traffic->resume_canary();
  if (by.expired())
    return protection::not_protected(holds_.front().plan.node,
                                     {Msg::protect_not_quiet, {duration_value(longest_hold())}});
  for (const Status& one : secured) ERNSTFALL_CHECK(one);
  secured_at_ = steady_now();
  for (const Hold& hold : holds_) {
    const std::int64_t kept_s = hold.exposure.reset_within / std::chrono::seconds(1);
    if (kept_s == 0) continue;
    Json kept = json_of(KeptUntil{unix_now_s() + kept_s, kept_s});
    kept["id"] = hold.id;
    ERNSTFALL_CHECK(run_.journal->record(Record::kept, kept));
  }
  const TimeNs took_ns = run_.clock.now() - *began_at_;
  run_.event(kinds::kProtected, {{"took_ns", took_ns}});
  run_.progress.note(fmt::format("users are held back, and all that they stored is on disk ({})",
                                 format_duration(Nanos(took_ns))));
  return {};
}

bool Protection::has_discarded(const Hold& hold) const {
  if (hold.exposure.kind != Exposure::Kind::may_be_given_up) return true;
  const auto boot_id =
      run_.executor.boot_id(hold.plan.node, run_.within(protection::kAskMax), std::stop_token());
  return boot_id != hold.plan.dead_man->boot_id || has_moved(run_);
}

// A cut that was not seen may not have come, or may yet come without the protection.
void Protection::note_outcome(bool was_confirmed) {
  for (Hold& hold : holds_) {
    hold.awaits_reset = !has_discarded(hold);
    if (!hold.awaits_reset && was_confirmed)
      run_.event(kinds::kDiscarded, {{"node", hold.plan.node}});
  }
}

bool Protection::end(Nanos patience) {
  // A stop or a guard can end a fault after the cluster has decided to reset the node.
  for (const Hold& hold : holds_) {
    const Deadline until = Deadline::at(secured_at_ + hold.exposure.reset_within);
    if (!hold.awaits_reset || until.expired()) continue;
    run_.progress.note(fmt::format("{} may still be reset, so its users wait for up to {} more",
                                   hold.plan.node, format_roughly(until.remaining())));
    while (!until.expired() && !run_.is_taken_over() && !has_discarded(hold))
      (void)sleep_until(until.at_most(protection::kLookForResetEvery), {});
  }
  const Deadline by = run_.within(patience);
  std::atomic<bool> is_clean = true;
  in_parallel(holds_, [&](const Hold& hold) {
    if (!undo_aside(run_, hold.id, hold.plan, by)) is_clean = false;
  });
  return is_clean;
}

}  // namespace ernstfall
