// plan: what each scenario costs, and a budget spent on them in turn.
#include "harness/analysis/night/plan.h"

#include <algorithm>
#include <array>
#include <cmath>

#include "harness/analysis/table/select.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

constexpr std::size_t kRunsToLearnFrom = 5;

Nanos nanos_of_ms(double ms) {
  return Nanos(static_cast<std::int64_t>(ms * 1e6));
}

Nanos holds_of(const Scenario& scenario) {
  Nanos all{};
  for (const FaultStep& step : scenario.faults) all += step.hold * step.repeat;
  return all;
}

int nights_at(Nanos all, const std::optional<Nanos>& budget) {
  if (!budget || budget->count() <= 0) return 1;
  return static_cast<int>(
      std::ceil(static_cast<double>(all.count()) / static_cast<double>(budget->count())));
}

}  // namespace

NameTable<NotRun> enum_names(NotRun /*reason*/) {
  static constexpr std::array<Named<NotRun>, 15> kNotRun{{
      {NotRun::over_budget, "over-budget", Msg::ni_why_over_budget},
      {NotRun::never_fits, "never-fits", Msg::ni_why_never_fits},
      {NotRun::not_due, "not-due", Msg::ni_why_not_due},
      {NotRun::no_standby, "no-standby", Msg::ni_why_no_standby},
      {NotRun::window, "window", Msg::ni_why_window},
      {NotRun::stopped, "stopped", Msg::ni_why_stopped},
      {NotRun::busy, "busy", Msg::ni_why_busy},
      {NotRun::unwell, "unwell", Msg::ni_why_unwell},
      {NotRun::postponed, "postponed", Msg::ni_why_postponed},
      {NotRun::unreachable, "unreachable", Msg::ni_why_unreachable},
      {NotRun::locked_out, "locked-out", Msg::ni_why_locked_out},
      {NotRun::killed, "killed", Msg::ni_why_killed},
      {NotRun::left_dirty, "left-dirty", Msg::ni_why_left_dirty},
      {NotRun::not_possible, "not-possible", Msg::ni_why_not_possible},
      {NotRun::not_begun, "not-begun", Msg::ni_why_not_begun},
  }};
  return kNotRun;
}

NightTurn turn_of(const Scenario& scenario, const std::vector<RunSummary>& past) {
  NightTurn turn;
  turn.scenario = &scenario;
  turn.cost = {time_by_file(scenario), scenario.expect.rto_max.value_or(holds_of(scenario))};
  if (turn.rehearses()) turn.cost.outage = {};
  const auto latest = newest(past, kRunsToLearnFrom, [&scenario](const RunSummary& run) {
    return run.counts && run.scenario == scenario.name;
  });
  turn.measured = !latest.empty();
  if (turn.measured) turn.cost = {shortest_run(scenario), {}};
  for (const RunSummary* run : latest) {
    // The longest, so that a night ends in time.
    turn.cost.time = std::max(turn.cost.time, nanos_of_ms(run->duration_s * 1000));
    // An outage without a known end may have lasted as long as its run.
    const double open_ms = run->longest_outage().observed ? run->duration_s * 1000 : 0;
    turn.cost.outage = std::max(turn.cost.outage, nanos_of_ms(run->cost_ms().value_or(open_ms)));
  }
  return turn;
}

std::vector<NightTurn> night_turns(const std::vector<Scenario>& scenarios,
                                   const std::vector<RunSummary>& past, const NightBudget& budget,
                                   const NightChoice& choice) {
  const Installed today = Installed::last_seen_in(past);
  std::vector<NightTurn> turns;
  for (const Scenario& scenario : scenarios)
    if ((is_night_rehearsal(scenario) && !scenario.threshold) ||
        choice.takes(scenario, budget.is_set()))
      turns.push_back(turn_of(scenario, past));
  // All runs inform the cost, but only those of today's scenario and inventory are proof.
  std::map<const Scenario*, std::string> last_result;
  for (NightTurn& turn : turns) {
    if (const auto proven = proofs_of(*turn.scenario, past, today); !proven.empty())
      turn.last_proof = proven.back()->started_utc;
    if (const RunSummary* const last = newest_proof(past, turn.scenario->name))
      last_result[turn.scenario] = last->started_utc;
  }
  // Rehearsals come first, then what has no proof, then the oldest proof. Packages may change every
  // night and void all proofs, so among those the scenario that has waited longest leads.
  std::ranges::stable_sort(turns, {}, [&last_result](const NightTurn& turn) {
    return std::tuple(!turn.rehearses(), turn.last_proof, last_result[turn.scenario]);
  });
  return turns;
}

// Earlier runs may have met a nearly empty activity log, so they do not count for less than a full one.
NightTurn with_resync(NightTurn turn, const Price& price) {
  if (!price.resync_max || price.resync_bytes == 0) return turn;
  turn.cost.time = turn.measured
                       ? std::max(turn.cost.time, shortest_run(*turn.scenario) + price.resync_min)
                       : turn.cost.time + *price.resync_max;
  return turn;
}

std::optional<NotRun> why_not_now(const NightTurn& turn, const NightBudget& budget,
                                  const NightCost& spent, const std::optional<Nanos>& open_for) {
  if (open_for && turn.cost.time > *open_for) return NotRun::window;
  if (turn.rehearses()) return std::nullopt;
  const auto over = [](Nanos cost, const std::optional<Nanos>& limit) {
    return limit && cost > *limit;
  };
  if (over(turn.cost.time, budget.time) || over(turn.cost.outage, budget.outage))
    return NotRun::never_fits;
  if (over(spent.time + turn.cost.time, budget.time) ||
      over(spent.outage + turn.cost.outage, budget.outage))
    return NotRun::over_budget;
  return std::nullopt;
}

int nights_for_all(const std::vector<NightTurn>& turns, const NightBudget& budget) {
  NightCost all;
  for (const NightTurn& turn : turns) {
    if (turn.rehearses()) continue;
    all.time += turn.cost.time;
    all.outage += turn.cost.outage;
  }
  return std::max({1, nights_at(all.time, budget.time), nights_at(all.outage, budget.outage)});
}

}  // namespace ernstfall
