// night_plan: whose turn it is and what that costs, in the hours that the cluster allows.
#include <fmt/core.h>

#include "harness/analysis/table/impact_estimate.h"
#include "harness/analysis/table/true_dates.h"
#include "harness/commands/night/night_run.h"
#include "harness/commands/results/remembered.h"
#include "harness/execution/faults/fault.h"
#include "harness/execution/run/guards/expected_targets.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/core/units.h"
#include "harness/input/cluster/window.h"

namespace ernstfall {
namespace {

// Empty unless the hours or a budget have to leave more room than the estimate says.
std::string reserve_words(const NightTurn& turn, const Estimate& estimate,
                          const NightBudget& budget, bool has_window) {
  Argv more;
  if ((has_window || (budget.time && !turn.rehearses())) && turn.cost.time > estimate.time)
    more.push_back(format_roughly(turn.cost.time));
  if (budget.outage && !turn.rehearses() && turn.cost.outage > estimate.outage.value_or(Nanos()))
    more.push_back(format_roughly(turn.cost.outage) + " of the outage budget");
  return more.empty() ? "" : fmt::format("    needs room for at most {}\n", join(more, " and "));
}

// The proof lies on the node, which a dry run does not ask.
bool needs_proven_crash(const Scenario& scenario, const Cluster& cluster) {
  return !cluster.disposable && !cluster.guards.rely_on_power_control && !cluster.is_in_docker() &&
         std::ranges::any_of(scenario.faults, [](const FaultStep& step) {
           return find_fault(step.fault)->needs_power_control;
         });
}

}  // namespace

Result<std::optional<Nanos>> open_for(const Cluster& cluster) {
  if (cluster.guards.windows.empty()) return std::optional<Nanos>();
  std::vector<Window> windows;
  for (const std::string& text : cluster.guards.windows) {
    ERNSTFALL_TRY(Window window, parse_window(text));
    windows.push_back(window);
  }
  const std::time_t now = unix_now_s();
  return std::optional<Nanos>(std::chrono::seconds(open_until(windows, now) - now));
}

Result<RunTable> past_of_night(const Cluster& cluster, const NightSettings& settings,
                               bool only_reads) {
  ERNSTFALL_TRY(RunTable table, recall(settings.runs, cluster.name, {}, only_reads));
  return with_true_dates(std::move(table), format_utc(wall_now()));
}

std::vector<NightTurn> with_resyncs(std::vector<NightTurn> turns, const Cluster& cluster,
                                    const std::vector<RunSummary>& past) {
  for (NightTurn& turn : turns)
    turn = with_resync(turn, estimate_impact(*turn.scenario, cluster, past));
  return turns;
}

Status print_night_plan(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                        const NightSettings& settings) {
  ERNSTFALL_TRY(const RunTable known, past_of_night(cluster, settings, true));
  const std::vector<NightTurn> turns =
      with_resyncs(night_turns(scenarios, known.runs, settings.budget, night_choice(cluster)),
                   cluster, known.runs);
  ERNSTFALL_TRY(std::optional<Nanos> open, open_for(cluster));
  const bool due = faults_are_due(settings.faults, known.nights, format_utc(wall_now()));
  Estimate altogether;
  NightCost spent;
  NightCost rehearsal;  // outside the budget
  for (const NightTurn& turn : turns) {
    auto why =
        why_not_now(turn, settings.budget, spent,
                    open ? std::optional(*open - spent.time - rehearsal.time) : std::nullopt);
    if (!check_expected_targets(*turn.scenario, cluster, settings.consent.primary))
      why = NotRun::not_possible;
    if (!due && !turn.rehearses()) why = NotRun::not_due;
    const Price price = estimate_impact(*turn.scenario, cluster, known.runs);
    fmt::print("{:<34} {:<12} last verdict: {}\n    {}\n{}", turn.scenario->name,
               why ? name_of(*why) : "runs",
               turn.last_proof.empty() ? "never" : split(turn.last_proof, 'T').front(),
               price.estimate.words(),
               reserve_words(turn, price.estimate, settings.budget, open.has_value()));
    if (price.one_copy_max != Nanos() || price.loses_unflushed_writes)
      fmt::print("    without a second copy: {}{}{}\n", one_copy_words(price),
                 price.line_bytes > 0
                     ? "; up to " + format_bytes(price.line_bytes) + " over the link"
                     : "",
                 price.loses_unflushed_writes ? "; takes users' unflushed writes" : "");
    if (why) continue;
    if (needs_proven_crash(*turn.scenario, cluster))
      fmt::print("    only if you have watched that node return from a crash by itself\n");
    altogether += price.estimate;
    NightCost& sum = turn.rehearses() ? rehearsal : spent;
    sum.time += turn.cost.time;
    sum.outage += turn.cost.outage;
  }
  fmt::print("altogether {}\n", altogether.runs > 0 ? "it " + altogether.words() : "nothing runs");
  if (!due) fmt::print("{}\n", words_for(NotRun::not_due).english());
  if (due && settings.budget.is_set())
    fmt::print("each scenario has its turn within {} nightly runs\n",
               nights_for_all(turns, settings.budget));
  fmt::print("{}", estimate_caveats(cluster, known.runs));
  return {};
}

}  // namespace ernstfall
