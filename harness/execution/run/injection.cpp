// injection: decides when each fault of a scenario begins.
//
//   lane 0     every step without `at`, in file order
//   lane 1...  one for each step with `at`, begun that long after the first fault; see cues.h
//
// When a fault is not confirmed, or the run is stopped, every lane ends its hold and undoes its fault.
// A soak has `at_once` lanes that follow its schedule. It skips what a guard refuses, and goes on after
// a fault that was not confirmed.

#include "harness/execution/run/cues.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/phases.h"
#include "harness/execution/run/protection/protection.h"
#include "harness/execution/run/watchers/mounts.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace {

// What was true in preflight may not be after the step before. A step that follows another one waits
// until the cluster has got over that one; a step with `at` does not.
Status wait_until_allowed(RunContext& run, PlannedStep& planned, const std::stop_token& stop) {
  const Deadline deadline = run.within(run.scenario.settle_max);
  for (bool first = true;; first = false) {
    Status allowed = update_plan(run.nodes, planned, run.options.seed, stop);
    if (allowed) allowed = check_guards_now(run, planned, stop);
    if (stop.stop_requested()) return fail(Errc::cancelled, "stopped while it was planned");
    if (allowed || planned.step.at) return allowed;
    // The first step does not wait for an upgrade, which would later look like the run's own changes.
    const Errc code = allowed.error().code;
    if (!run.touched || (code != Errc::refused && code != Errc::postponed)) return allowed;
    if (first) run.progress.note("waiting, because " + to_string(allowed.error()));
    if (!sleep_until(deadline.at_most(std::chrono::seconds(1)), stop) || deadline.expired())
      return allowed;
  }
}

// The steps that the lanes of a soak hold now.
struct Holding {
  Mutex mutex;
  std::vector<PlannedStep> steps;
  std::int64_t reservations = 0;
};

void skip(RunContext& run, const SoakEntry& entry, const std::string& why) {
  run.progress.note(fmt::format("#{} skipped: {}", entry.number, why));
  run.injector->skipped(run.next_fault_id++, entry.step.fault, entry.step.on, why);
}

// Planned, and compatible with the other lanes' active faults.
Result<PlannedStep> reserve(RunContext& run, Holding& holding, const FaultStep& step,
                            const std::stop_token& stop) {
  ERNSTFALL_TRY(PlannedStep planned, plan_step(run.nodes, step, run.options.seed, stop));
  const std::lock_guard lock(holding.mutex);
  // `at` means "concurrent" to the guard; here it also tells the lanes' steps apart.
  planned.step.at = Nanos(++holding.reservations);
  for (const PlannedStep& held : holding.steps) ERNSTFALL_CHECK(check_beside(planned, held));
  std::vector<PlannedStep> all = holding.steps;
  all.push_back(planned);
  ERNSTFALL_CHECK(check_blast_radius(all, run.cluster));
  ERNSTFALL_CHECK(check_guards_now(run, planned, stop));
  holding.steps.push_back(planned);
  return planned;
}

// False when the run has to end.
bool run_soak_entry(RunContext& run, Holding& holding, const SoakEntry& entry,
                    std::stop_source& end) {
  run.progress.note(describe_entry(entry));
  const auto planned = reserve(run, holding, entry.step, end.get_token());
  if (!planned) {
    skip(run, entry, to_string(planned.error()));
    if (is_skip(planned.error())) return true;
    run.abort(Text(Msg::rec_not_applied, {entry.step.fault, inner(message_of(planned.error()))}));
    return false;
  }
  const StepEnd result = carry_out(run, *planned, {}, end.get_token());
  const std::lock_guard lock(holding.mutex);
  std::erase_if(holding.steps,
                [&](const PlannedStep& step) { return step.step.at == planned->step.at; });
  return result == StepEnd::held || result == StepEnd::not_seen;
}

void run_soak_lane(RunContext& run, Holding& holding, const std::vector<SoakEntry>& schedule,
                   int lane, Deadline over, std::stop_source& end) {
  for (const SoakEntry& entry : schedule) {
    if (entry.lane != lane) continue;
    if (!sleep_until(over.at_most(entry.pause), end.get_token()))
      skip(run, entry, "the run ended before its time came");
    else if (over.expired())
      skip(run, entry, "the time of the soak was over");
    else if (!run_soak_entry(run, holding, entry, end))
      end.request_stop();
  }
}

void run_soak(RunContext& run, std::stop_source& end) {
  const auto schedule = soak_schedule(*run.scenario.soak, run.cluster, run.options.seed);
  if (!schedule)
    return run.abort(Text(Msg::rec_no_schedule, {inner(message_of(schedule.error()))}));
  const Deadline over = Deadline::after(run.scenario.soak->lasts);
  Holding holding;
  std::vector<Thread> lanes;
  for (int lane = 0; lane < run.scenario.soak->at_once; ++lane)
    lanes.emplace_back([&, lane] { run_soak_lane(run, holding, *schedule, lane, over, end); });
}

void run_lanes(RunContext& run, std::stop_source& end) {
  std::vector<PlannedStep> steps = run.plan.faults;
  Cues cues(run);
  std::vector<Thread> beside;
  for (std::size_t i = 0; i < steps.size(); ++i)
    if (steps[i].step.at)
      beside.emplace_back([&, i] {
        if (cues.wait_to_prepare(i, end.get_token())) run_step(run, steps[i], cues.role_of(i), end);
      });
  for (std::size_t i = 0; i < steps.size(); ++i)
    if (!run.plan.faults[i].step.at) run_step(run, steps[i], cues.role_of(i), end);
}

}  // namespace

void run_step(RunContext& run, PlannedStep& planned, StepRole role, std::stop_source& end) {
  const std::stop_token stop = end.get_token();
  for (int round = 0; round < planned.step.repeat; ++round) {
    if (round > 0) sleep_until(Deadline::after(planned.step.pause), stop);
    if (stop.stop_requested()) return;
    const Status allowed = wait_until_allowed(run, planned, stop);
    if (!allowed) not_applied(run, planned.step.fault, allowed.error(), stop);
    // A run whose fault failed proves nothing more: the other lanes end as well.
    if (!allowed || carry_out(run, planned, role, stop) != StepEnd::held) end.request_stop();
    planned.planned_for.clear();  // a mark is never used twice, so each round has its own plan
    role = {.is_attended = role.is_attended};
  }
}

void inject_faults(RunContext& run) {
  run.holds_faults = true;
  if (run.scenario.has_user_load() && !prepare_user_load(run)) return;
  if (!run.scenario.touches_anything()) {
    const Deadline until = Deadline::after(run.scenario.baseline);
    if (run.scenario.has_user_load())
      while_guarded(run, run.stop,
                    [&](const std::stop_token& stop) { apply_user_load(run, {}, until, stop); });
    else
      sleep_until(until, run.stop);
    return;
  }
  // A fault or a repair could destroy what users have stored beside the volume.
  if (run.scenario.may_disturb())
    if (const Text off = off_volume_now(run.nodes, run.stop); !off.empty()) return run.abort(off);
  std::stop_source end;
  const std::stop_callback forward(run.stop, [&end] { end.request_stop(); });
  if (!run.scenario.attended && !run.plan.restore_steps.empty() && !plan_failback(run)) return;
  if (!get_ready_for_protection(run, end.get_token())) return;
  if (run.scenario.watches_resets()) note_boots(run, run.stop);
  if (run.scenario.soak) return run_soak(run, end);
  if (run.scenario.is_series()) return run_series(run, end);
  run_lanes(run, end);
}

}  // namespace ernstfall
