// settle: after the last undo, brings the cluster back to serving users from where it started.

#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/phases.h"
#include "harness/execution/run/recovery/kubelet_limits.h"
#include "harness/execution/run/state/volumes.h"
#include "harness/execution/run/timing/wait_times.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

constexpr Nanos kStableAfterStopMax = std::chrono::seconds(10);    // scaled
constexpr Nanos kStableAfterReturnMax = std::chrono::minutes(2);   // scaled
constexpr Nanos kLookInEmergencyEvery = std::chrono::seconds(30);  // scaled

UsersOutcome care_for_users(RunContext& run, Deadline left_alone) {
  if (run.has_new_cut.exchange(false)) run.care_so_far = {};
  return run.care->ensure_served(left_alone, {});
}

// An emergency is journalled first: the run stays dirty until somebody has seen users served.
void conclude(RunContext& run, const UsersOutcome& outcome) {
  if (run.is_taken_over()) return;
  if (outcome.users.are_harmed()) name_real_failures(run);
  if (outcome.users.are_harmed() || outcome.users.are_served())
    run.set_emergency(outcome.users.are_harmed() ? outcome.text() : Text());
  settle_with_users(run.nodes, *run.journal, run.options.on_emergency, outcome);
  if (outcome.users.is_hidden()) run.abort(outcome.text());
}

UsersState users_behind(const Text& probes_trouble) {
  if (probes_trouble.empty()) return {Users::served};
  UsersState users = users_named_in(probes_trouble).value_or(UsersState{Users::cut_off});
  users.why = probes_trouble;
  return users;
}

// The watch says for free whether it is worth asking for stranded pods.
void rescue_stranded_pods(RunContext& run) {
  // The step pod-follows-volume holds the old pod on purpose, and is about to replace it.
  if (const Hop* pod = run.plan.path.find(HopKind::pod); pod != nullptr && pod->follows_volume)
    return;
  const bool any = std::ranges::any_of(run.board->pods(), [](const PodState& pod) {
    return pod.is_waiting() && !pod.node.empty() && !pod.reason.empty();
  });
  if (any && run.touched && run.care->rescue_pods({})) run.last_served = steady_now();
}

// The replicas are followed beside the service, whose repair cannot wait for an hour of resync.
class Settling {
 public:
  explicit Settling(RunContext& run) : run_(run) {}

  void go() {
    run_.last_served = steady_now();
    run_.care->repair_after(repair_waits_.after_undo);
    const Thread power([this](const std::stop_token& settled) {
      keep_nodes_on(run_.nodes, run_.journal->state().undos, settled);
    });
    replicas_.emplace([this] { return follow_replicas(); });
    const Text gave_up = follow_service();
    run_.care->repair_after(repair_waits_.later);
    must_end_ = true;
    run_.redundancy = replicas_->get();
    run_.traffic->ease_probes(false);
    if (run_.redundancy.pending)
      run_.abort(Msg::end_before_resync);
    else if (!run_.redundancy.trouble.empty())
      run_.abort(Text(Msg::rec_redundancy_late, {inner(run_.redundancy.trouble)}));
    if (!gave_up.empty()) run_.abort(gave_up);
  }

 private:
  // The failback cuts users off once more, which belongs inside the cluster's window.
  bool may_wait_longer() {
    is_long_ = true;
    return !must_end_ && !run_.stopped() && !run_.is_taken_over() && check_window_now(run_.cluster);
  }

  Redundancy follow_replicas() {
    RedundancyWait wait{.patience = patience_,
                        .resync_max = run_.scenario.resync_max,
                        .during_long_resync = [this] { return may_wait_longer(); },
                        .say = run_.say};
    Redundancy own = wait_until_redundant(run_.nodes, wait, stop_);
    if (own.resync.done_bytes() > 0)
      run_.event(kinds::kResync,
                 {{"bytes", own.resync.done_bytes()}, {"took_ns", own.resync.elapsed().count()}});
    if (!own.trouble.empty()) return own;
    run_.event(kinds::kRedundancy);
    if (run_.touched && !is_rehearsal(run_.scenario))
      wait.add_other_resources(state_to_json(run_.plan.state));
    return wait.other_resources.empty() ? own : wait_until_redundant(run_.nodes, wait, stop_);
  }

  // At full rate, an hour's writes would compete with the resync and could not all be read back.
  void ease_load(bool stable) {
    if (!is_long_) return;
    run_.traffic->ease_probes(stable);
    if (!stable || std::exchange(eased_, true) || run_.scenario.probes.empty()) return;
    run_.progress.note("the load ends here, and the probes slow down until the resync is over");
    run_.traffic->stop_load();
  }

  // False if users are not served, and neither the repair steps nor more time can change that.
  bool look_after_users(bool stable) {
    const bool is_due =
        is_waiting_ ? stable || replicas_are_done() || next_look_.expired()
                    : run_.touched && Deadline::at(run_.last_served + run_.care->grace()).expired();
    if (!is_due) return true;
    const bool was_whole = replicas_are_done();
    const UsersOutcome outcome = care_for_users(run_, Deadline::after({}));
    if (outcome.is_well()) run_.last_served = steady_now();
    // After a runbook that failed halfway, its failback may still cure this.
    if (outcome.is_well() || !run_.runbook_begun || !replicas_are_done()) conclude(run_, outcome);
    // A node that is away may return while the replicas are waited for.
    is_waiting_ = outcome.aid.may_pass && !was_whole;
    next_look_ = run_.within(kLookInEmergencyEvery);
    return outcome.is_well() || is_waiting_;
  }

  bool replicas_are_done() const { return replicas_->is_ready(); }

  // Why the service was given up; empty if it was not.
  Text follow_service() {
    Deadline deadline = Deadline::after(patience_);
    // A service that never failed has only been seen stable under the fault. Watch it for the same
    // time without the fault.
    const Deadline seen = deadline.at_most(
        run_.touched && !run_.scenario.probes.empty() ? run_.scenario.stable : Nanos());
    // A stopped run waits only briefly, but a quick recovery still counts.
    const Deadline brief = deadline.at_most(run_.cluster.scaled(kStableAfterStopMax));
    std::optional<VolumeWatch> volumes;
    do {
      const bool stable = run_.service_stable();
      // A copy leaves nothing to recover from, but users who are cut off after it need our care.
      if (!stable && run_.has_cut_a_copy && !run_.stopped()) run_.touched = true;
      if (stable) deadline = Deadline::after(patience_);
      if (stable) run_.care->repair_after(repair_waits_.later);
      if (stable && watches_service(run_.scenario)) run_.last_served = steady_now();
      // Without a line of our own, nobody knows that users wait.
      if (run_.board->sees_no_node() && !deadline.expired()) run_.last_served = steady_now();
      ease_load(stable);
      // A failover that failed halfway has left a mess, which only the failback clears.
      if (run_.runbook_failed && !stable && replicas_are_done() && brief.expired()) break;
      if (!stable) rescue_stranded_pods(run_);
      const std::pair tried(run_.care_so_far.has_repaired, run_.care_so_far.first_aids);
      const bool was_waiting = is_waiting_;
      if (!look_after_users(stable)) return Msg::rec_not_stable_again;
      // The probes have yet to see the repaired service stable.
      if (was_waiting ||
          tried != std::pair(run_.care_so_far.has_repaired, run_.care_so_far.first_aids))
        deadline = Deadline::after(patience_);
      if (!replicas_are_done() || is_waiting_) continue;
      if (run_.stopped() ? stable || brief.expired() : stable && seen.expired()) break;
      if (deadline.expired()) return Msg::rec_not_stable_again;
      if (!volumes) volumes.emplace(run_.nodes);
      if (const std::string dead = volumes->given_up(); !dead.empty()) {
        run_.volume_is_dead = true;
        return {Msg::rec_volume_gave_up, {dead}};
      }
    } while (!run_.is_taken_over() && sleep_until(Deadline::after(kLookPeriod), stop_));
    return {};
  }

  RunContext& run_;
  const Nanos patience_ = run_.cluster.scaled(run_.scenario.settle_max);
  const RepairWaits repair_waits_ = repair_waits(run_.scenario, run_.cluster);
  const std::stop_token stop_ = run_.touched ? std::stop_token{} : run_.stop;
  std::atomic<bool> is_long_ = false;
  std::atomic<bool> must_end_ = false;
  bool eased_ = false;
  bool is_waiting_ = false;  // with users cut off, for a node or a link
  Deadline next_look_ = Deadline::after({});
  std::optional<Task<Redundancy>> replicas_;
};

}  // namespace

void settle(RunContext& run) {
  run.phase("settle", "until the service is stable and every replica has the data");
  run.holds_faults = false;
  if (run.touched) wait_until_nodes_take_pods(run);
  Settling(run).go();
  if (run.scenario.watches_resets() && run.touched) note_boots(run, run.stop);
}

bool plan_failback(RunContext& run) {
  const UndoEntry undo = failback_undo(run.plan.restore_steps);
  const Status planned = store_whole_failback(run.folder, run.plan.restore_steps).and_then([&] {
    return run.injector->plan_undo(undo);
  });
  if (!planned) run.abort(Text(Msg::rec_no_way_back, {inner(message_of(planned.error()))}));
  run.owes_failback = planned.has_value();
  return run.owes_failback;
}

bool has_moved(const RunContext& run) {
  return ask_primary(run.nodes, {}) != run.plan.state.primary();
}

// Not stoppable: a cluster left on its standby node is not where it started.
void restore(RunContext& run) {
  const JournalState owed = run.journal->state();
  const UndoEntry* const failback = owed.open(kRunbookUndoId);
  if (failback == nullptr) return;
  if (!run.runbook_begun && (!run.touched || !has_moved(run)))
    return run.journal->note(Record::clean, clean_record(kRunbookUndoId, "nothing has moved"));
  if (!run.redundancy.trouble.empty()) {
    run.journal->leave_open(*failback, run.redundancy.state(), Msg::end_way_back_waits);
    run.progress.warn(Text(Msg::end_way_back_waits).english());
    return;
  }
  fail_back(run);
}

bool fail_back(RunContext& run) {
  run.phase("restore", "the failback");
  // Writes would only interfere with the rollback.
  run.traffic->pause_canary();
  if (const auto audit = run.traffic->audit_canary(run.within(kAuditMax), {}); !audit)
    run.progress.warn("audit of the block canary: " + to_string(audit.error()));
  const Nanos patience = run.cluster.scaled(kStableAfterReturnMax);
  const Status back = take_failback(run.nodes, *run.journal, patience,
                                    run.step_report(kinds::kOperatorRestore), {});
  run.care_so_far = {};  // the service has moved, and may need another repair
  if (!back) {
    run.progress.warn("the failback did not end: " + to_string(back.error()));
    // Its first steps stopped the service, which nothing starts again by itself.
    run.last_served -= run.care->grace();
    return false;
  }
  run.last_served = steady_now();
  const Deadline deadline = Deadline::after(patience);
  (void)wait_until_redundant(run.nodes, {.patience = patience}, {});
  while (!run.wait_until_stable(deadline.at_most(kLookPeriod), {}) && !deadline.expired())
    rescue_stranded_pods(run);
  return true;
}

void serve_users(RunContext& run) {
  if (!run.touched) return;
  const Nanos grace = run.volume_is_dead || run.emergency ? Nanos() : run.care->grace();
  UsersOutcome outcome = care_for_users(run, Deadline::at(run.last_served + grace));
  // The scenario's own probes may ask for something else.
  const TimeNs now = run.clock.now();
  if (outcome.is_well() &&
      Nanos(now - run.board->service_down_since().value_or(now)) >=
          run.cluster.scaled(run.scenario.settle_max) &&
      !run.wait_until_stable(run.within(kStableAfterStopMax + run.scenario.stable), {}))
    outcome.users = users_behind(run.board->service_trouble(run.clock.now(), 0));
  conclude(run, outcome);
}

}  // namespace ernstfall
