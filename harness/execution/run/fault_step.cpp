// fault_step: one step of a scenario. All its targets are prepared (journal, dead-man) before the first
// is touched; then they begin together and end together.
#include "harness/execution/run/guards/bad_moment.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/phases.h"
#include "harness/execution/run/protection/protection.h"
#include "harness/execution/run/timed_crashes.h"
#include "harness/execution/suite/fault_reach.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

constexpr Nanos kGuardPeriod = std::chrono::milliseconds(250);
constexpr Nanos kAskClockMax = std::chrono::seconds(10);  // scaled
constexpr Nanos kLastTryMax = std::chrono::seconds(10);   // scaled
constexpr int kClockQuestions = 10;
// Lead time from preparing the last target to the common start: every script must be waiting by
// then. Never longer than a script will wait (node_script).
constexpr Nanos kLeadMin = std::chrono::milliseconds(200);
constexpr Nanos kLeadMax = std::chrono::seconds(5);

struct Target {
  int id = 0;
  FaultPlan plan;
  InjectOutcome outcome;
  std::optional<NodeClock> clock;  // where several targets begin together
  Text withdrawn_because;          // prepared, and not applied
};

// Why the fault must end now; empty: it may go on.
Text guard_trouble(const RunContext& run) {
  if (run.is_taken_over()) return Msg::end_taken_over;
  if (const std::string lost = run.nodes_lock->lost(); !lost.empty()) return lost;
  if (const std::string wrong = run.metric ? run.metric->trouble() : ""; !wrong.empty())
    return wrong;
  return stop_condition(run.scenario.stop_when, *run.board, run.clock.now());
}

Status check_no_guard_trouble(const RunContext& run) {
  if (const Text why = guard_trouble(run); !why.empty())
    return fail_with(Errc::cancelled, Text(Msg::rec_guard, {inner(why)}));
  return {};
}

// An unconfirmed fault proves nothing. A soak continues: it has many.
void not_seen(RunContext& run, const Text& why) {
  if (run.scenario.soak)
    run.progress.warn(why.english());
  else
    run.abort(why);
}

// None if the query fails: the skew is then bounded only by the command and its return.
std::optional<NodeClock> clock_of(RunContext& run, const std::string& node,
                                  const std::stop_token& stop) {
  Remote* remote = run.nodes.remote(node);
  if (remote == nullptr) return std::nullopt;
  const Deadline deadline = run.within(kAskClockMax);
  const auto clock = measure_node_clock(*remote, kClockQuestions, deadline, stop);
  if (clock) return *clock;
  run.progress.note("the clock of " + node + " is not known: " + to_string(clock.error()));
  return std::nullopt;
}

// The first step begins only if the service is still as in the baseline. Preparing asks a lot of
// the nodes, and on slow ones that alone can disturb the service.
Status steady_still(RunContext& run, const PlannedStep& planned, const std::stop_token& stop) {
  if (!watches_service(run.scenario) || run.scenario.soak) return {};
  const TimeNs now = run.clock.now();
  if (run.board->service_stable(now, now - run.steady_at)) return {};
  run.progress.note("what was asked of the nodes disturbed the service: once more");
  const auto changes = run.board->tally().drbd_changes;
  if (!hold_baseline(run))
    return fail(Errc::refused, "the service did not come back to its steady state");
  // That took a while, and DRBD may have changed meanwhile.
  if (changes && run.board->tally().drbd_changes == changes)
    return check_no_package_manager(run.nodes, planned, stop);
  return check_guards_now(run, planned, stop);
}

// Journals and arms every target before touching any. Then rechecks what may have changed since
// planning, which can be minutes ago on a slow cluster. Errc::cancelled if the user or a guard ends
// the run; after any error nothing may be applied.
Status prepare_together(RunContext& run, const PlannedStep& planned, std::vector<Target>& targets,
                        int step, const std::stop_token& stop) {
  in_parallel(targets, [&](Target& target) {
    target.outcome = run.injector->prepare(target.id, target.plan, stop);
    if (targets.size() > 1 && target.outcome.problem.empty())
      target.clock = clock_of(run, target.plan.node, stop);
  });
  if (stop.stop_requested()) return fail(Errc::cancelled, "stopped while it was prepared");
  for (const Target& target : targets)
    if (!target.outcome.problem.empty())
      return fail(Errc::refused, "it could not be prepared: {}", target.outcome.problem.english());
  if (step == 0) ERNSTFALL_CHECK(steady_still(run, planned, stop));
  if (const Status locked = run.nodes_lock->prove(run.stop); !locked)
    return fail(Errc::cancelled, "{}", to_string(locked.error()));
  return {};
}

// All begin at one stated moment: their scripts are on the nodes by then and wait for it.
void apply_together(RunContext& run, const PlannedStep& planned, std::vector<Target>& targets,
                    int step, std::optional<TimeNs> held_since, const std::stop_token& stop) {
  std::optional<SteadyTime> at;
  if (targets.size() > 1) {
    Nanos slowest{};
    for (const Target& target : targets)
      if (target.clock) slowest = std::max(slowest, target.clock->command_time);
    at = steady_now() + std::clamp(3 * slowest, kLeadMin, kLeadMax);
  }
  // Of several targets, the guards would take the first that is down for a reason to refuse.
  LookAgain look_again;
  if (targets.size() == 1) look_again = [&] { return check_guards_now(run, planned, stop); };
  in_parallel(targets, [&](Target& target) {
    run.injector->apply(target.id, target.plan, target.outcome,
                        {step, at, target.clock, held_since, look_again}, stop);
  });
}

// verify() tries it once more, when the cluster has settled.
void keep_unproven(RunContext& run, int id, const FaultPlan& plan, bool was_confirmed) {
  const std::lock_guard lock(run.unproven_mutex);
  run.unproven.emplace_back([&run, id, plan, was_confirmed](Deadline by) {
    return run.injector->finish_undo(id, plan, was_confirmed, by);
  });
}

// While users are cut off, pods that do not become Ready need a repair more than further patience.
Status undo_applied(RunContext& run, const Target& target, Deadline by) {
  const bool awaits_pods = run.care && target.plan.traits.has(FaultTrait::pods_deleted);
  const bool was_confirmed = target.outcome.confirmed;
  Status undone = run.injector->undo(target.id, target.plan, was_confirmed,
                                     awaits_pods ? by.at_most(run.care->grace()) : by);
  if (!undone && awaits_pods && run.service_stable())
    undone = run.injector->finish_undo(target.id, target.plan, was_confirmed, by);
  if (!undone) keep_unproven(run, target.id, target.plan, was_confirmed);
  return undone;
}

// The undo itself waits so long with a power order that a timely return cannot be due to one.
Status undo_crash(RunContext& run, Target& target, Deadline restarts_at, Deadline by) {
  const bool is_early = !restarts_at.expired();
  const Nanos more = cut_crash_short(run, target.plan, restarts_at);
  const std::string boot_before = target.plan.dead_man.value_or(NodeDeadMan()).boot_id;
  ERNSTFALL_CHECK(undo_applied(run, target, Deadline::at(by.time() + more)));
  if (is_early) return {};
  const auto boot = run.executor.boot_id(target.plan.node, run.within(kLastTryMax), {});
  if (boot && *boot != boot_before) note_return(run, target.plan, restarts_at);
  return {};
}

Status undo_one(RunContext& run, Target& target) {
  const Deadline by = run.within(run.scenario.node_back_max);
  const InjectOutcome& outcome = target.outcome;
  if (!outcome.begun)
    return run.injector->withdraw(target.id, target.plan, target.withdrawn_because, by);
  if (outcome.confirmed && outcome.restarts_at)
    return undo_crash(run, target, *outcome.restarts_at, by);
  return undo_applied(run, target, by);
}

std::optional<Deadline> last_restart(const std::vector<Target>& targets) {
  std::optional<Deadline> last;
  for (const Target& target : targets)
    if (const auto& at = target.outcome.restarts_at; at && (!last || at->time() > last->time()))
      last = at;
  return last;
}

// Before the first fault, the preflight has waited already.
Status settle_between_cuts(RunContext& run, const PlannedStep& planned,
                           const std::stop_token& stop) {
  if (!run.touched) return {};
  ERNSTFALL_TRY(const bool has_waited, let_targets_settle(run.nodes, planned, run.progress, stop));
  return has_waited ? check_guards_now(run, planned, stop) : Status();
}

bool undo_together(RunContext& run, std::vector<Target>& targets) {
  std::atomic<bool> clean = true;
  in_parallel(targets, [&](Target& target) {
    const Status undone = undo_one(run, target);
    if (undone) return;
    clean = false;
    if (!run.is_taken_over()) run.progress.warn("not proven undone: " + to_string(undone.error()));
  });
  return clean;
}

}  // namespace

bool while_guarded(RunContext& run, const std::stop_token& stop,
                   const std::function<void(const std::stop_token&)>& work) {
  std::stop_source end;
  const std::stop_callback forward(stop, [&end] { end.request_stop(); });
  bool ended = false;
  Thread guard([&](const std::stop_token& done) {
    while (sleep_until(Deadline::after(kGuardPeriod), done)) {
      const Text why = guard_trouble(run);
      if (why.empty()) continue;
      ended = true;
      run.abort(Text(Msg::rec_guard, {inner(why)}));
      end.request_stop();
      return;
    }
  });
  work(end.get_token());
  guard.stop();
  return !ended;
}

Status undo_aside(RunContext& run, int id, const FaultPlan& plan, Deadline by) {
  Status undone = run.injector->undo(id, plan, false, by);
  if (undone || run.is_taken_over()) return undone;
  run.progress.warn("not proven undone: " + to_string(undone.error()));
  keep_unproven(run, id, plan, false);
  return undone;
}

Status check_guards_now(RunContext& run, const PlannedStep& planned, const std::stop_token& stop) {
  ERNSTFALL_CHECK(check_standpoint(planned, run.plan.standpoint));
  ERNSTFALL_CHECK(check_no_package_manager(run.nodes, planned, stop));
  if (!endangers_copies(planned)) return {};
  std::set<std::string> asked = drbd_nodes(run.cluster, state_to_json(run.plan.state));
  for (const FaultPlan& plan : planned.plans) asked.insert(plan.node);
  const ClusterFacts seen = observe_replicas(run.nodes, asked, stop);
  // An interrupted query has seen only some of the nodes.
  if (stop.stop_requested()) return fail(Errc::cancelled, "stopped while the replicas were asked");
  return check_last_copy(planned, seen, run.cluster);
}

// After a stop nothing is recorded: the user, or the lane that ended the others, knows why.
void not_applied(RunContext& run, const std::string& fault, const Error& why,
                 const std::stop_token& stop) {
  const Text text(Msg::rec_not_applied, {fault, inner(message_of(why))});
  if (stop.stop_requested())
    run.progress.note("stopped before " + fault + " was applied");
  else if (why.code == Errc::postponed && !run.touched)
    run.abort(Text(Msg::rec_postponed, {inner(message_of(why))}));
  else if (why.code == Errc::cancelled)
    run.abort(text);
  else
    not_seen(run, text);
}

StepEnd carry_out(RunContext& run, const PlannedStep& planned, const StepRole& role,
                  const std::stop_token& stop) {
  std::vector<Target> targets;
  std::string intended;
  for (const FaultPlan& plan : planned.plans) {
    targets.push_back({run.next_fault_id++, plan, {}, {}, {}});
    intended += (intended.empty() ? "" : "; ") + plan.intended.english();
  }
  Protection protection(run, planned);
  Status ready = settle_between_cuts(run, planned, stop);
  if (ready) ready = protection.prepare(stop);
  if (ready && cuts_power_on_copy(run, planned.step))
    ready = run.options.rehearser->cut_power_on_copy(run, planned, stop);
  if (!ready) {
    not_applied(run, planned.step.fault, ready.error(), stop);
    if (!protection.end(run.scenario.node_back_max)) return StepEnd::dirty;
    return ready.error().code == Errc::cancelled ? StepEnd::stopped : StepEnd::not_seen;
  }
  std::unique_ptr<CopyExamination> rehearsal;
  if (rehearses(planned.step)) rehearsal = run.options.rehearser->begin(run, planned, stop);
  run.phase("inject", intended);
  const int step = run.next_step++;
  StepEnd end = StepEnd::held;
  ready = prepare_together(run, planned, targets, step, stop);
  if (ready && role.wait_for_cue) ready = role.wait_for_cue(planned, stop);
  if (ready) ready = check_no_guard_trouble(run);
  if (ready) ready = protection.begin(stop);
  // The flush may have taken minutes.
  if (ready && protection.began_at()) ready = check_no_guard_trouble(run);
  if (!ready) {
    for (Target& target : targets)
      if (target.outcome.problem.empty()) target.withdrawn_because = message_of(ready.error());
    not_applied(run, planned.step.fault, ready.error(), stop);
    end = ready.error().code == Errc::cancelled ? StepEnd::stopped : StepEnd::not_seen;
  } else if (const Text why = rehearsal ? rehearsal->refusal() : Text(); !why.empty()) {
    // The run goes on, because the disks can still be compared.
    targets.front().withdrawn_because = why;
    end = StepEnd::not_seen;
  } else {
    if (rehearsal) rehearsal->flush_primary();
    // A service may flush just after it answers, so only then does a crash find a write in memory.
    if (run.scenario.writes_to_service() && reach_of(planned.step).crashes &&
        !protection.began_at())
      run.board->wait_for_acknowledgement(Deadline::after(kAcknowledgementMax), stop);
    excuse_targets(run, planned);
    if (role.on_apply) role.on_apply();
    apply_together(run, planned, targets, step, protection.began_at(), stop);
    for (const Target& target : targets) {
      if (target.outcome.confirmed) continue;
      end = StepEnd::not_seen;
      if (!stop.stop_requested())
        not_seen(run, Text(Msg::rec_not_seen, {inner(target.outcome.problem)}));
      else
        run.progress.note(fmt::format("stopped before {} was {}", planned.step.fault,
                                      target.outcome.begun ? "seen to take effect" : "applied"));
    }
  }
  if (end == StepEnd::held) {
    run.progress.note(rehearsal ? "confirmed: the copy is there"
                                : "confirmed: the fault is in effect");
    const auto hold = [&](const std::stop_token& over) {
      rehearsal ? rehearsal->examine_copy(over)
                : hold_fault(run, planned, role.is_attended, last_restart(targets), over);
    };
    if (!while_guarded(run, stop, hold)) end = StepEnd::stopped;
    for (const Target& target : targets)
      if (const auto held = run.injector->still_held(target.id, target.plan, stop); !held)
        not_seen(run, Text(Msg::rec_may_have_ended, {inner(message_of(held.error()))}));
  }
  const bool has_begun = contains(
      targets, [](const Target& one) { return one.outcome.begun; }, true);
  if (has_begun) protection.note_outcome(targets.front().outcome.confirmed);
  const bool touched = std::any_of(targets.begin(), targets.end(),
                                   [](const Target& target) { return target.outcome.touched; });
  if (touched) {
    run.touched = true;
    run.phase("undo", rehearsal ? "removing the copy" : "ending " + planned.step.fault);
  }
  // Users need not wait for the tidying up after a fault that has never begun.
  bool are_let_in = !has_begun && protection.end(run.scenario.node_back_max);
  const bool is_undone = undo_together(run, targets);
  const bool awaits_order = has_begun && watch_overdue_orders(run);
  // A node that has not come back is not waited for twice.
  if (has_begun) are_let_in = protection.end(is_undone ? run.scenario.node_back_max : kLastTryMax);
  if (!are_let_in || !is_undone) return StepEnd::dirty;
  if (touched)
    run.progress.note(rehearsal ? "confirmed: the copy is gone" : "confirmed: the fault is undone");
  // The order could arrive in the middle of the next fault.
  const bool has_more = run.scenario.soak || run.scenario.is_series() || planned.step.repeat > 1 ||
                        run.scenario.faults.size() > 1;
  if (awaits_order && has_more) run.abort(Msg::end_order_unanswered);
  return stop.stop_requested() || awaits_order ? StepEnd::stopped : end;
}

}  // namespace ernstfall
