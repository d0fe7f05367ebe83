// phases: the phases of a run, in the order in which run_scenario() goes through them.
#pragma once

#include "harness/execution/run/context.h"

namespace ernstfall {

// setup.cpp. On error, no fault was injected.
Status open_run(RunContext& run);                     // folder, journal and history
Status prepare_run(RunContext& run);                  // locks, dead-man, watchers, probes and load
void abandon_run(RunContext& run, const Error& why);  // unless prepare_run() has succeeded
bool may_leave_files(const RunContext& run);

// A rehearsal that also measures what a power cut would lose.
bool cuts_power_on_copy(const RunContext& run, const FaultStep& step);

// baseline.cpp. False: there is no steady state, or the run was stopped.
bool hold_baseline(RunContext& run);

// injection.cpp. Returns when every applied fault has been undone or found dirty.
void inject_faults(RunContext& run);

// What sets a step apart from the others of its scenario.
struct StepRole {
  bool is_attended = true;  // the operator, if there is one, reacts to it
  // Between its preparation and its first touch. After an error it is not applied.
  std::function<Status(const PlannedStep&, const std::stop_token&)> wait_for_cue = {};
  std::function<void()> on_apply = {};
};

// One step with its repetitions; ends the other lanes if it fails. `planned` is left as last taken.
void run_step(RunContext& run, PlannedStep& planned, StepRole role, std::stop_source& end);

// series.cpp
void run_series(RunContext& run, std::stop_source& end);
void note_boots(RunContext& run, const std::stop_token& stop);  // waits for nodes that are booting

// fault_step.cpp. Prepares, applies, holds and undoes one step. `held` means held in full, then
// undone; the others are worse, `dirty` worst of all.
enum class StepEnd { held, not_seen, stopped, dirty };
StepEnd carry_out(RunContext& run, const PlannedStep& planned, const StepRole& role,
                  const std::stop_token& stop);
// Undoes what only serves a fault, or leaves it to verify().
Status undo_aside(RunContext& run, int id, const FaultPlan& plan, Deadline by);
Status check_guards_now(RunContext& run, const PlannedStep& planned, const std::stop_token& stop);
// Stops `work` when a stop condition of the scenario is met, and returns false then.
bool while_guarded(RunContext& run, const std::stop_token& stop,
                   const std::function<void(const std::stop_token&)>& work);
void not_applied(RunContext& run, const std::string& fault, const Error& why,
                 const std::stop_token& stop);

// hold.cpp. Waits while a fault is in effect; if it `is_attended`, the operator follows the runbook.
// A timed crash is held until `restarts_at`, neither longer nor shorter.
void hold_fault(RunContext& run, const PlannedStep& planned, bool is_attended,
                std::optional<Deadline> restarts_at, const std::stop_token& stop);

// user_load.cpp. The scenario's `household`, until `until`, or its `capacity`. False: it ended early.
bool prepare_user_load(RunContext& run);  // before the fault
bool apply_user_load(RunContext& run, const Argv& targets, Deadline until,
                     const std::stop_token& stop);

// settle.cpp
// Journals the restore steps before they can become due. False: it cannot, and the run is aborted.
bool plan_failback(RunContext& run);
bool has_moved(const RunContext& run);  // the DRBD Primary is not the one from before the run
void settle(RunContext& run);           // until the service is stable and redundancy is back
void restore(RunContext& run);          // the runbook's failback, if that is safe
bool fail_back(RunContext& run);        // its steps; the canary stays paused. False: one has failed
void serve_users(RunContext& run);      // repairs the service if need be, or declares an emergency

// lost_nodes.cpp: nodes that go down without the scenario asking for it.
Status prepare_order_watch(RunContext& run);
// After a step's undo, and before users are let in again. True: a node is watched from now on, and
// no further fault may begin.
bool watch_overdue_orders(RunContext& run);
void excuse_targets(RunContext& run, const PlannedStep& planned);
void end_excuse(RunContext& run, const std::string& node, const std::string& boot_id);
// Names each node that has restarted or is away, although no fault can have caused that.
void name_real_failures(RunContext& run);

// finish.cpp
void heal_own_run(RunContext& run);
void verify(RunContext& run);
void heal_the_rest(RunContext& run);  // if the phases before it could not make the cluster whole
void collect(RunContext& run);
Status close_run(RunContext& run);
void retire_journal(RunContext& run);  // unless the run owes something

// logins.cpp: whether the service has a login provider that answers here. Fails if nobody can log in.
Result<bool> can_watch_logins(RunContext& run);
ProbeSpec login_probe(const RunContext& run);  // for the fitted scenario

}  // namespace ernstfall
