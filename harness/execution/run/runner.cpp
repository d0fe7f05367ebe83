// runner: one run, from top to bottom. phases.h names the file of each phase.
#include "harness/execution/run/runner.h"

#include "harness/execution/facts/try_an_upload.h"
#include "harness/execution/run/guards/bad_moment.h"
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/phases.h"
#include "harness/execution/run/timed_crashes.h"
#include "harness/execution/run/timing/means.h"
#include "harness/execution/run/timing/wait_times.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"
#include "probes/service_request.h"

namespace ernstfall {
namespace {

// The service is asked what it is only where that changes the estimate.
EarlierRuns with_product(EarlierRuns earlier, const Scenario& scenario, const NodeSet& nodes,
                         const std::stop_token& stop) {
  const auto fills = [&nodes](const FaultStep& step) {
    return fills_service_volume(step, nodes.cluster());
  };
  if (std::ranges::any_of(scenario.faults, fills))
    earlier.product = text_of(ask_product(nodes, stop), "name");
  return earlier;
}

// Gives a fault that awaits a failover or a recovery its longest hold, and says why. Empty: it has it.
std::string stretch_hold(FaultStep& step, const Scenario& scenario, const FailoverWait& wait,
                         const Survival& survival) {
  const bool is_promoted = !wait.by.empty() || scenario.attended;
  const Nanos longest = wait.limited(wait.overdue_after + wait.after_promotion);
  const Nanos to_decide = wait.limited(time_to_decide_survival(scenario, survival));
  const bool awaits_failover = step.await_takeover && is_promoted && longest > step.hold;
  if (!awaits_failover && to_decide <= step.hold) return {};
  step.hold = awaits_failover ? longest : to_decide;
  step.end_when_recovered = true;
  if (awaits_failover)
    return fmt::format("{} on {} stays until {} has moved the service, for up to {}", step.fault,
                       step.on, wait.by.empty() ? "the runbook" : wait.by, format_roughly(longest));
  const std::string means = survival.means.english();
  return fmt::format("{} on {} stays until users are served again, for up to {}{}", step.fault,
                     step.on, format_roughly(to_decide), means.empty() ? "" : ", because " + means);
}

// A crash cannot be extended once it has begun.
Status time_crashes(const NodeSet& nodes, const Scenario& scenario, PreflightResult& plan,
                    const RunOptions& options, const std::stop_token& stop) {
  const FailoverWait wait = failover_wait(plan, nodes.cluster(), options.outage_left);
  for (PlannedStep& planned : plan.faults) {
    FaultStep step = planned.step;
    if (find_fault(step.fault)->node_fate != NodeFate::off) continue;
    stretch_hold(step, scenario, wait, plan.survival);
    ERNSTFALL_CHECK(lengthen_crashes(nodes, planned, longest_hold(step, scenario, nodes.cluster()),
                                     options.seed, stop));
  }
  return {};
}

Price price_with_failover(Scenario scenario, const Cluster& cluster, const PreflightResult& plan,
                          const RunOptions& options, const EarlierRuns& earlier) {
  const FailoverWait wait = failover_wait(plan, cluster, options.outage_left);
  std::vector<std::string> notes;
  for (FaultStep& step : scenario.faults)
    if (std::string why = stretch_hold(step, scenario, wait, plan.survival); !why.empty())
      notes.push_back(std::move(why));
  for (const PlannedStep& planned : plan.faults)
    for (const std::string& note : planned.price_notes) add_once(notes, note);
  if (is_rehearsal(scenario) && !is_upgrade_trial(scenario) && cluster.serves_from_pods() &&
      cluster.guards.test_pod)
    notes.emplace_back("the standby gets a test pod, which starts nothing but may pull an image");
  Price price = price_of(scenario, cluster, crash_costs(plan.state), earlier);
  if (price.is_rehearsal && std::ranges::all_of(plan.faults, &PlannedStep::keeps_replicating))
    price.one_copy_max = Nanos();
  price.side_effects.insert(price.side_effects.end(), notes.begin(), notes.end());
  return price;
}

// Everything is read anew after a wait, because an upgrade changes the nodes.
Result<PreflightResult> preflight_at_good_moment(const NodeSet& nodes, const Scenario& scenario,
                                                 const RunOptions& options, Progress& progress,
                                                 const std::stop_token& stop) {
  const Nanos patience = nodes.cluster().scaled(scenario.settle_max);
  const Deadline deadline = Deadline::after(patience);
  for (bool first = true;; first = false) {
    auto plan = preflight(nodes, scenario, options.runs_root, options.seed, stop);
    if (plan || plan.error().code != Errc::postponed) return plan;
    if (first && !options.dry_run)
      progress.note(fmt::format("waiting for up to {}, because {}", format_roughly(patience),
                                plan.error().what));
    if (options.dry_run || deadline.expired() ||
        !sleep_until(deadline.at_most(kAskForBetterMomentEvery), stop) ||
        !check_window_now(nodes.cluster()))
      return fail_with(Errc::postponed,
                       Text(Msg::rec_postponed, {inner(message_of(plan.error()))}));
  }
}

Result<PreflightResult> guarded_preflight(const NodeSet& nodes, const Scenario& scenario,
                                          const RunOptions& options, Progress& progress,
                                          const std::stop_token& stop) {
  ERNSTFALL_TRY(PreflightResult plan,
                preflight_at_good_moment(nodes, scenario, options, progress, stop));
  if (options.last_guard) ERNSTFALL_CHECK(options.last_guard(nodes, scenario, plan, stop));
  return plan;
}

// A run that would be refused does not wait, and one that has waited looks at everything again.
Result<PreflightResult> settled_preflight(const NodeSet& nodes, const Scenario& scenario,
                                          const RunOptions& options, Progress& progress,
                                          const std::stop_token& stop) {
  ERNSTFALL_TRY(PreflightResult plan, guarded_preflight(nodes, scenario, options, progress, stop));
  if (options.dry_run) return plan;
  bool is_stale = false;
  for (const PlannedStep& planned : plan.faults) {
    ERNSTFALL_TRY(const bool has_waited, let_targets_settle(nodes, planned, progress, stop));
    if (has_waited) ERNSTFALL_CHECK(flush_targets(nodes, planned, stop));
    is_stale = is_stale || has_waited;
  }
  if (is_stale) return guarded_preflight(nodes, scenario, options, progress, stop);
  return plan;
}

// What did not answer this machine may have answered others.
tl::unexpected<Error> with_users_state(const Error& error, const NodeSet& nodes,
                                       const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  UsersState users;
  if (is_missed_answer(error))
    users = look_at_users(nodes, reading_needs(cluster), LookWhen::node_is_silent, stop).users;
  // One more refused login might get this machine banned.
  if (error.code == Errc::auth && cluster.has_web_service() &&
      error.where.starts_with(cluster.service->url))
    users = users_because(UsersReason::login_refused, {std::to_string(kUnauthorized)});
  if (users.why.empty() || users.reason == UsersReason::no_service || stop.stop_requested())
    return tl::unexpected(error);
  return fail_with(error.code, clauses(users.why, to_string(error)));
}

// A probe gives up its first upload too soon to tell a slow service from a broken one.
tl::unexpected<Error> with_uploads_state(const Error& error, RunContext& run) {
  const auto named = with_users_state(error, run.nodes, run.stop);
  const auto& service = run.cluster.service;
  if (users_named_in(message_of(named.value())) || error.code != Errc::unreachable || !service ||
      !service->can_store() || !error.where.starts_with(webdav_url(*service, "")))
    return named;
  const UsersState uploads = try_an_upload(run.cluster, run.nodes.world(), run.stop);
  return uploads.are_harmed() ? fail_with(error.code, clauses(uploads.why, to_string(error)))
                              : named;
}

Result<RunOutcome> go_through_phases(RunContext& run) {
  ERNSTFALL_CHECK(open_run(run));
  run.progress.folder(run.folder.string());
  for (const PlannedStep& planned : run.plan.faults)
    if (rehearses(planned.step) && !run.options.rehearser->look_ahead(run, planned)) {
      ERNSTFALL_CHECK(run.board->close());
      abandon_run(run, Error{Errc::refused, "the trial cannot succeed", {}});
      return RunOutcome{run.folder, {}, false};
    }
  if (const Status prepared = prepare_run(run); !prepared) {
    abandon_run(run, prepared.error());
    if (run.stopped()) return fail(Errc::cancelled, "stopped before a fault was made");
    return with_uploads_state(prepared.error(), run);
  }
  if (hold_baseline(run)) {
    inject_faults(run);
    // A stopped run that touched nothing has no recovery to wait for.
    if (run.touched || !run.stopped() || run.owes_failback)
      for (const auto phase : {settle, restore, serve_users, verify})
        if (!run.is_taken_over()) phase(run);
    if (run.options.rehearser && !run.is_taken_over()) run.options.rehearser->compare_disks(run);
  }
  heal_the_rest(run);
  collect(run);
  const bool interrupted = run.stopped();
  if (interrupted) run.event(kinds::kAborted, put_message("why", Msg::rec_stopped_by_user, {}));
  if (const Status closed = close_run(run); !closed) run.progress.warn(to_string(closed.error()));
  return RunOutcome{run.folder, {}, interrupted};
}

}  // namespace

Result<RunOutcome> run_scenario(const Cluster& cluster, const Scenario& scenario,
                                const RunOptions& options, Progress& progress,
                                const std::stop_token& stop) {
  Cluster of_this_run = cluster;
  of_this_run.is_unattended = options.is_unattended;
  ERNSTFALL_TRY(const Scenario resolved, fit_scenario(scenario, cluster));
  progress.phase("preflight", fmt::format("{} on {}", resolved.name, cluster.name));
  ERNSTFALL_TRY(const auto nodes, NodeSet::open(of_this_run, *options.world, Sudo::required));
  auto plan = settled_preflight(*nodes, resolved, options, progress, stop);
  // An interrupted preflight says nothing about the cluster.
  if (stop.stop_requested()) return fail(Errc::cancelled, "stopped before anything was touched");
  if (!plan) return with_users_state(plan.error(), *nodes, stop);
  for (const PlannedStep& planned : plan->faults)
    if (rehearses(planned.step) && !options.rehearser)
      return fail(Errc::internal, "this run was started without a rehearser");
  if (const auto& metric = resolved.stop_when.metric)
    ERNSTFALL_CHECK(check_metric(*options.world, *cluster.prometheus, *metric, stop,
                                 cluster.scaled(kAskPrometheusMax)));
  plan->survival = survival_of(resolved, cluster, *plan, options.earlier);
  ERNSTFALL_CHECK(time_crashes(*nodes, resolved, *plan, options, stop));
  plan->price = price_with_failover(resolved, cluster, *plan, options,
                                    with_product(options.earlier, resolved, *nodes, stop));
  const std::vector<std::string> price = describe_price(plan->price);
  if (options.dry_run)
    return RunOutcome{{},
                      describe_plan(*plan, resolved, options.dead_man) +
                          fmt::format("impact on {}:\n  {}\n", cluster.name, join(price, "\n  "))};
  progress.phase("impact", "on " + cluster.name);
  for (const std::string& line : price) progress.note(line);
  RunContext run{*nodes, resolved, options, progress, stop, std::move(*plan)};
  return go_through_phases(run);
}

}  // namespace ernstfall
