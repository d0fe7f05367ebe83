// hold: the time during which a fault is in effect, and what the operator does meanwhile.
#include "harness/execution/run/phases.h"
#include "harness/execution/run/timing/wait_times.h"
#include "harness/execution/run/watchers/waiting.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/cluster/step.h"

namespace ernstfall {
namespace {

// The time in which a fault stays, after any runbook.
class Hold {
 public:
  Hold(RunContext& run, const PlannedStep& planned, std::optional<Deadline> fixed_end)
      : run_(run),
        step_(planned.step),
        targets_(pluck(planned.plans, &FaultPlan::node)),
        fixed_end_(fixed_end) {}

  Deadline as_written() const { return after(step_.hold); }

  void wait(const std::stop_token& stop) {
    const std::uint64_t before = run_.undo_requests();
    while (!end().expired() && sleep_until(end().at_most(kLookPeriod), stop)) {
      const bool has_recovered =
          as_written().expired() ? run_.service_stable()
                                 : step_.end_when_recovered && run_.board->service_recovered(
                                                                   confirmed_at_, run_.clock.now(),
                                                                   run_.scenario.stable.count());
      const bool may_end = has_recovered && (!fixed_end_ || run_.scenario.capacity);
      if (run_.undo_requests() == before && !may_end) continue;
      // A hold that has run its course does not end early.
      if (!is_longer_ && as_written().expired()) return;
      if (has_recovered && run_.scenario.capacity) return;  // the fault stays for the ramp
      run_.event(kinds::kHoldEnded, {{"why", has_recovered ? "recovered" : "asked for"}});
      run_.progress.note(has_recovered ? "users are served again: undone now"
                                       : "undone now, as asked");
      return;
    }
  }

 private:
  Deadline after(Nanos time) const { return Deadline::at(run_.clock.steady(confirmed_at_) + time); }

  Deadline end() {
    if (fixed_end_) return *fixed_end_;
    const Deadline overdue = until_failover_is_overdue();
    return Deadline::at(std::max(overdue.time(), until_decided().time()));
  }

  // Where the cluster is expected to recover during the fault, the fault stays until that is decided.
  Deadline until_decided() {
    if (to_decide_ == Nanos() || !as_written().expired() || run_.runbook_failed)
      return as_written();
    if (!decided_after_) {
      if (run_.service_stable()) return as_written();
      // The outage may have begun well after the fault.
      const TimeNs began = run_.board->service_failing_since(confirmed_at_).value_or(confirmed_at_);
      decided_after_ = failover_.limited(Nanos(began - confirmed_at_) + to_decide_);
      if (*decided_after_ > step_.hold && !std::exchange(is_longer_, true))
        run_.progress.note(fmt::format("waiting for the cluster to recover, for up to {} in all",
                                       format_roughly(*decided_after_)));
    }
    return after(std::max(step_.hold, *decided_after_));
  }

  // A standby that becomes Primary shows that a failover is under way, whoever began it.
  Deadline until_failover_is_overdue() {
    if (!step_.await_takeover || !as_written().expired() || run_.runbook_failed)
      return as_written();
    if (!promoted_after_ && run_.board->promoted_since(confirmed_at_, targets_))
      promoted_after_ = Nanos(run_.clock.now() - confirmed_at_);
    const Nanos longest =
        failover_.limited(promoted_after_ ? std::max(failover_.overdue_after,
                                                     *promoted_after_ + failover_.after_promotion)
                                          : failover_.overdue_after);
    if (longest <= step_.hold || (!is_longer_ && run_.service_stable())) return as_written();
    if (!std::exchange(is_longer_, true))
      run_.progress.note(
          fmt::format("waiting for the failover, for up to {} in all", format_duration(longest)));
    return after(longest);
  }

  RunContext& run_;
  const FaultStep& step_;
  const std::vector<std::string> targets_;
  const std::optional<Deadline> fixed_end_;
  const TimeNs confirmed_at_ = run_.clock.now();
  const FailoverWait failover_ = failover_wait(run_.plan, run_.cluster, run_.options.outage_left);
  const Nanos to_decide_ = time_to_decide_survival(run_.scenario, run_.plan.survival);
  std::optional<Nanos> promoted_after_;
  std::optional<Nanos> decided_after_;
  bool is_longer_ = false;
};

void wait_for_own_recovery(RunContext& run, const FaultPlan& plan, Deadline until,
                           const std::stop_token& stop) {
  for (const Observation& back : plan.undone)
    if (!run.executor.observe(back, until, stop)) return;
  if (run.wait_until_stable(until, stop)) run.progress.note("recovered by itself");
}

bool may_take_over(RunContext& run, const std::stop_token& stop) {
  const Status allowed =
      check_failover(run.nodes, run.plan.operator_steps, {run.plan.state.primary()}, stop);
  if (!allowed && !stop.stop_requested())
    run.abort(Text(Msg::end_no_takeover, {inner(message_of(allowed.error()))}));
  return allowed.has_value();
}

// Empty while waiting may still bring users back.
std::string why_waiting_is_in_vain(const RunContext& run) {
  const UserPath& path = run.plan.path;
  const std::vector<PodState> pods = run.board->pods();
  for (const Hop& hop : path.hops) {
    bool is_stuck = hop.has_pods() && hop.spares.empty() && hop.is_only_on(path.primary);
    bool is_ready = false;
    for (const PodState& pod : pods) {
      if (!pod.belongs_to(hop)) continue;
      is_ready = is_ready || pod.is_ready;
      if (pod.is_waiting() && pod.node != path.primary)
        is_stuck = pod.is_stuck() || (is_stuck && !pod.reason.empty());
    }
    if (hop.is_certain && is_stuck && !is_ready) return what_users_wait_for(path, pods);
  }
  return {};
}

// The operator's work is done when users are served again.
void wait_after_runbook(RunContext& run, const std::stop_token& stop) {
  constexpr Nanos kStuckAfter = std::chrono::seconds(15);  // scaled
  const Deadline deadline = run.within(kServedAfterRunbookMax);
  bool was_stuck = false;
  while (!run.wait_until_stable(deadline.at_most(run.cluster.scaled(kStuckAfter)), stop) &&
         !deadline.expired() && !stop.stop_requested()) {
    const std::string why = why_waiting_is_in_vain(run);
    if (!std::exchange(was_stuck, !why.empty()) || why.empty()) continue;
    run.progress.note("the failover cannot succeed, so the run does not wait for " + why);
    run.runbook_failed = true;
    return;
  }
}

// `stop` also ends with the fault: a guard that ends it ends the runbook before its next step.
void run_operator(RunContext& run, const std::stop_token& stop) {
  run.phase("operator", "the runbook");
  if (!plan_failback(run)) return;
  run.runbook_begun = true;
  run.traffic->pause_canary();
  const bool done =
      take_steps(run.nodes, run.plan.operator_steps, run.step_report(kinds::kOperatorStep), stop)
          .has_value();
  run.traffic->resume_canary();
  run.runbook_failed = !done;
  if (done) wait_after_runbook(run, stop);
}

// A Primary that is only slow fails the probes too, so it also counts while its standby follows it.
bool primary_serves(RunContext& run, const PlannedStep& planned, const std::stop_token& stop) {
  const std::string primary = run.plan.state.primary();
  const FaultPlan* const on_primary = find_by(planned.plans, &FaultPlan::node, primary);
  if (primary.empty() || !run.cluster.service ||
      run.board->promoted_since(run.steady_at, {primary}) ||
      (on_primary != nullptr && on_primary->node_fate == NodeFate::off))
    return false;
  const bool are_users_served = watches_service(run.scenario)
                                    ? !run.board->service_troubled_since()
                                    : !users_are_cut_off(run.nodes, run.journal->state(), stop);
  if (are_users_served) return true;
  const auto promotes = [](const RemoteAction& step) {
    return parse_step(step.argv).does(StepAction::promote);
  };
  const auto& steps = run.plan.operator_steps;
  const auto promotion = std::ranges::find_if(steps, promotes);
  // A step before the promotion may stop the Primary, or fence it.
  if (promotion != steps.begin() || promotion == steps.end()) return false;
  const ClusterFacts now = observe_replicas(run.nodes, {primary}, stop);
  const DrbdNodeState* const replica = now.replica(primary);
  return replica != nullptr && replica->role == "Primary" && replica->fully_redundant();
}

// False: there is nothing to do before the fault ends.
bool wait_until_needed(RunContext& run, const PlannedStep& planned, Deadline until,
                       const std::stop_token& stop) {
  if (!primary_serves(run, planned, stop)) return true;
  run.progress.note("the Primary still serves, so the operator waits");
  const std::uint64_t requests = run.undo_requests();
  const auto is_needed = [&] {
    const TimeNs noticed = run.board->service_troubled_since().value_or(0);
    return Nanos(run.clock.now() - noticed) >=
               run.scenario.attended.value_or(Operator()).reaction &&
           !primary_serves(run, planned, stop);
  };
  while (!until.expired() && run.undo_requests() == requests &&
         sleep_until(until.at_most(std::chrono::seconds(1)), stop))
    if (is_needed()) return may_take_over(run, stop);
  return false;
}

void attend_fault(RunContext& run, const PlannedStep& planned, bool is_attended,
                  std::optional<Deadline> restarts_at, const std::stop_token& stop) {
  const FaultStep& step = planned.step;
  const TimeNs confirmed_at = run.clock.now();
  if (run.clocks) run.clocks->ask_soon("a fault took effect");
  Hold hold(run, planned, planned.plans.front().ends_by_itself ? std::nullopt : restarts_at);
  if (run.scenario.attended && is_attended && !run.runbook_begun) {
    run.phase("hold", fmt::format("the operator reacts after {}",
                                  format_duration(run.scenario.attended->reaction)));
    const SteadyTime reacts = run.clock.steady(confirmed_at) + run.scenario.attended->reaction;
    // The guard looks within the reaction time, so that it adds nothing to the outage.
    if (sleep_until(Deadline::at(reacts - std::chrono::seconds(1)), stop) &&
        may_take_over(run, stop) && sleep_until(Deadline::at(reacts), stop) &&
        wait_until_needed(run, planned, hold.as_written(), stop))
      run_operator(run, stop);
  } else if (planned.plans.front().ends_by_itself) {
    run.phase("hold", fmt::format("it is left alone for up to {}", format_duration(step.hold)));
    for (const FaultPlan& plan : planned.plans)
      wait_for_own_recovery(run, plan, hold.as_written(), stop);
    if (run.plan.survival.is_expected && !run.service_stable()) hold.wait(stop);
    return;
  } else if (const std::optional<Nanos> down = planned.plans.front().restarts_after) {
    run.phase("hold", fmt::format("{} stays in effect for {}", step.fault, format_duration(*down)));
  } else {
    run.phase("hold",
              fmt::format("{} stays in effect for {}{}", step.fault,
                          step.end_when_recovered ? "up to " : "", format_duration(step.hold)));
  }
  const Argv targets = pluck(planned.plans, &FaultPlan::node);
  if (run.scenario.household && !apply_user_load(run, targets, hold.as_written(), stop)) return;
  const std::uint64_t requests = run.undo_requests();
  hold.wait(stop);
  if (run.scenario.capacity && run.undo_requests() == requests)
    apply_user_load(run, targets, hold.as_written(), stop);
}

}  // namespace

void hold_fault(RunContext& run, const PlannedStep& planned, bool is_attended,
                std::optional<Deadline> restarts_at, const std::stop_token& stop) {
  const std::uint64_t requests = run.undo_requests();
  attend_fault(run, planned, is_attended, restarts_at, stop);
  while (restarts_at && !restarts_at->expired() && run.undo_requests() == requests)
    if (!sleep_until(restarts_at->at_most(kLookPeriod), stop)) return;
}

}  // namespace ernstfall
