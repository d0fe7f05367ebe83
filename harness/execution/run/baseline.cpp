// baseline: waits for the steady state that a fault is to disturb.
#include <cmath>

#include "harness/execution/run/guards/bad_moment.h"
#include "harness/execution/run/phases.h"
#include "harness/execution/run/state/volumes.h"
#include "harness/execution/run/timing/wait_times.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {

namespace {

// A younger ledger would lose all its writes, and the loss would be that of the test.
void outlast_page_cache(RunContext& run) {
  const bool cuts_a_copy =
      std::ranges::any_of(run.scenario.faults, std::bind_front(cuts_power_on_copy, std::cref(run)));
  if (!(run.scenario.outlast_page_cache || cuts_a_copy) || !run.scenario.writes_to_service())
    return;
  const TimeNs began = run.board->tally().first_acknowledged_at.value_or(run.clock.now());
  const Nanos wanted = page_cache_time(run.plan);
  const Nanos left = wanted - Nanos(run.clock.now() - began);
  if (left <= Nanos()) return;
  if (wanted > run.fitted.baseline)
    run.progress.note(fmt::format(
        "waiting {} more, so that uploads have run for longer than the page cache keeps them ({})",
        format_roughly(left), format_duration(wanted)));
  sleep_until(Deadline::after(left), run.stop);
}

double writes_per_s(const Scenario& fitted) {
  double rate_hz = 0;
  for (const LoadSpec& load : fitted.loads)
    if (!load.on_volume) rate_hz += load.rate_hz;
  return rate_hz;
}

// A probe whose rate the scenario has fixed too low for its baseline is not waited for.
bool has_enough_answers(const LiveBoard& board, Nanos baseline) {
  const TimeNs since = board.service_good_since().value_or(0);
  return std::ranges::all_of(board.views(), [&](const SourceView& view) {
    const TimeNs period = view.source.period_ns;
    if (!view.is_service() || static_cast<TimeNs>(kFewestAnswers) * period > 2 * baseline.count())
      return true;
    // The checks count from the moment at which the last probe began to be answered.
    const TimeNs head_start = std::max<TimeNs>(since - view.good_since.value_or(since), 0);
    const TimeNs too_early = period > 0 ? (head_start + period - 1) / period : 0;
    return view.good_in_a_row >= kFewestAnswers + static_cast<std::size_t>(too_early);
  });
}

// Until the loads have written enough to detect a loss, if that is worth waiting for.
Nanos time_for_writes(const Scenario& fitted) {
  constexpr double kLongestWaitS = 600;
  const double rate_hz = writes_per_s(fitted);
  // A load leaves slots out while it takes turns with the probes at a slow service.
  constexpr double kSlotsPerWrite = 2;
  const auto writes = static_cast<double>(fewest_acknowledged_writes(rate_hz));
  if (rate_hz * kLongestWaitS < writes) return {};
  return Nanos(std::llround(kSlotsPerWrite * writes / rate_hz * 1e9));
}

// Empty unless exactly one request has failed so far, and the next has succeeded.
Text single_failure(const LiveBoard& board) {
  std::uint64_t failures = 0;
  Text what;
  for (const SourceView& view : board.views()) {
    if (!view.is_service() || view.bad == 0) continue;
    failures += view.bad;
    if (view.good_since) what = {Msg::rec_one_failure, {view.source.name, view.last_failure}};
  }
  return failures == 1 ? what : Text();
}

// The probes' trouble is the service's only if others have it too.
Text why_not_steady(RunContext& run, const Text& trouble) {
  if (const Status open = check_no_maintenance(run.nodes, run.stop); !open)
    return {Msg::rec_postponed, {inner(message_of(open.error()))}};
  UsersState users =
      look_at_users(run.nodes, reading_needs(run.cluster), LookWhen::before_fault, run.stop).users;
  if (users.reason == UsersReason::no_service) users = {};
  if (users.why.empty() && run.has_lost_link) users = users_because(UsersReason::link_was_down);
  return {Msg::rec_not_steady,
          {inner(users.is_hidden() ? users.why : clauses(users.why, trouble))}};
}

}  // namespace

// The steady state must hold for the whole baseline; it may take a moment to begin (first
// connections), and a slow service longer still to write enough to detect a loss.
bool hold_baseline(RunContext& run) {
  if (!run.cluster.service && !run.scenario.loads.empty()) {
    run.phase("baseline", "no service is known, so the block canary alone writes for " +
                              format_duration(run.fitted.baseline));
    sleep_until(Deadline::after(run.fitted.baseline), run.stop);
  }
  if (!watches_service(run.scenario)) return !run.stopped();
  run.phase("baseline", fmt::format("the service must be healthy for {}",
                                    format_duration(run.fitted.baseline)));
  outlast_page_cache(run);
  const Nanos slack = run.cluster.scaled(std::chrono::seconds(20));
  const Deadline steady_by = Deadline::after(run.fitted.baseline + slack);
  const Deadline second_try_by = Deadline::after(2 * (run.fitted.baseline + slack));
  const Deadline written_by =
      Deadline::after(std::max(2 * run.fitted.baseline, time_for_writes(run.fitted)) + slack);
  const std::uint64_t writes_needed =
      run.scenario.writes_to_service() ? fewest_acknowledged_writes(writes_per_s(run.fitted)) : 0;
  Text trouble;
  while (true) {
    const TimeNs now = run.clock.now();
    trouble = run.board->service_trouble(now, run.fitted.baseline.count());
    if (run.board->sees_no_node()) run.has_lost_link = true;
    // On a busy node the load may begin long after the first probe, and needs the same time.
    const bool enough = now - run.traffic_began_at >= run.fitted.baseline.count() &&
                        has_enough_answers(*run.board, run.fitted.baseline) &&
                        run.board->tally().acknowledged_writes >= writes_needed;
    const Deadline give_up_at = single_failure(*run.board).empty() ? steady_by : second_try_by;
    // An upload trial ends by itself, and its verdict needs no second try.
    const bool gives_up = run.board->uploads_are_unreadable() ||
                          (give_up_at.expired() && trouble.id != Msg::rec_no_upload_read);
    if ((trouble.empty() ? enough || written_by.expired() : gives_up) ||
        !sleep_until(Deadline::after(kLookPeriod), run.stop))
      break;
  }
  auto baseline = put_message("why", trouble, {{"ok", trouble.empty()}});
  if (const auto since = run.board->service_good_since()) baseline["since_ns"] = *since;
  if (const Text failure = single_failure(*run.board); !failure.empty()) {
    run.progress.note(failure.english());
    baseline = put_message("note", failure, baseline);
  }
  run.event(kinds::kBaseline, baseline);
  run.steady_at = run.clock.now();
  if (!trouble.empty() && !run.stopped()) {
    run.abort(why_not_steady(run, trouble));
    for (const StateDifference& dead : dead_volumes(run.nodes, run.stop)) run.report_residue(dead);
  }
  return trouble.empty() && !run.stopped();
}

}  // namespace ernstfall
