// impact_estimate: takes the worst of the latest few runs.
#include "harness/analysis/table/impact_estimate.h"

#include <algorithm>

#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

constexpr std::size_t kLatestOfEach = 5;
constexpr std::size_t kRunsForSurvival = 300;

std::optional<Nanos> as_duration(const std::optional<double>& ms) {
  return ms ? std::optional(Nanos(static_cast<std::int64_t>(*ms * 1e6))) : std::nullopt;
}

std::vector<CrashCost> newest_crash_costs(const std::vector<RunSummary>& past) {
  const auto found =
      newest(past, 1, [](const RunSummary& run) { return !run.crash_costs.empty(); });
  return found.empty() ? std::vector<CrashCost>() : found.front()->crash_costs;
}

// A run that never came to its fault, or to the end of its rehearsal, was too short.
bool shows_its_time(const RunSummary& run) {
  const bool went_through = run.rehearsal ? run.rehearsal->could_take_over == true
                                          : run.outage.observed && run.outage.upper_ms;
  return run.duration_s > 0 && (run.counts || (went_through && run.aborted.empty()));
}

template <typename Wanted>
std::optional<Nanos> longest_time(const std::vector<RunSummary>& past, const Wanted& wanted) {
  std::optional<Nanos> longest;
  for (const RunSummary* run : newest(past, kLatestOfEach, [&wanted](const RunSummary& one) {
         return wanted(one) && shows_its_time(one);
       }))
    longest = std::max(longest, as_duration(run->duration_s * 1000));
  return longest;
}

}  // namespace

EarlierRuns earlier_runs(const std::vector<RunSummary>& past, const Scenario& scenario) {
  EarlierRuns worst;
  const auto is_its = [&scenario](const RunSummary& run) { return run.scenario == scenario.name; };
  worst.took = longest_time(past, is_its);
  // Every rehearsal does the same work on the same data, whatever its file is called.
  if (!worst.took && is_rehearsal(scenario) && !is_upgrade_trial(scenario))
    worst.took = longest_time(past, [](const RunSummary& run) {
      return run.rehearsal && run.rehearsal->could_take_over == true;
    });
  // A run that ended early may have had less than its whole fault.
  const auto is_whole = [&is_its](const RunSummary& run) {
    return is_its(run) && run.longest_outage().upper_ms && run.aborted.empty();
  };
  for (const RunSummary* run : newest(past, kLatestOfEach, is_its))
    if (!is_whole(*run) && run->longest_outage().observed)
      worst.open_outage = std::max(worst.open_outage, as_duration(run->longest_outage().lower_ms));
  for (const RunSummary* run : newest(past, kLatestOfEach, is_whole)) {
    worst.outage = worst.outage.value_or(Nanos());
    for (const OutageValue& outage :
         {run->longest_outage(), run->all_outages.value_or(run->outage)})
      if (outage.observed) worst.outage = std::max(worst.outage, as_duration(outage.upper_ms));
    worst.one_copy = std::max(worst.one_copy, as_duration(run->one_copy_ms));
  }
  const auto rates = pluck(newest(past, kLatestOfEach, &RunSummary::resync_bits_per_s),
                           &RunSummary::resync_bits_per_s);
  if (!rates.empty()) worst.resync_bits_per_s = std::ranges::min(rates);
  for (const RunSummary& run : past)
    if (!run.product.empty()) worst.product = run.product;
  return worst;
}

EarlierRuns with_survival(EarlierRuns earlier, const std::vector<RunSummary>& past,
                          const std::string& scenario, const std::filesystem::path& runs) {
  std::error_code ec;
  const std::filesystem::path own = std::filesystem::weakly_canonical(runs, ec);
  const auto is_own = [&](const RunSummary& run) {
    return !run.folder.empty() &&
           is_at_or_below(std::filesystem::weakly_canonical(run.folder, ec), own);
  };
  for (const RunSummary* run : newest(past, kRunsForSurvival, is_own)) {
    if (run->scenario != scenario || run->survived != true) continue;
    earlier.survived_on = run->started_utc.substr(0, 10);
    earlier.survived_targets = run->targets;
    break;
  }
  return earlier;
}

std::vector<CountedCuts> recent_cuts(const std::vector<RunSummary>& past,
                                     std::chrono::system_clock::time_point now) {
  const std::string oldest_utc = format_utc(now - kCutsCountFor);
  std::vector<CountedCuts> cuts;
  for (const RunSummary& run : past)
    if (run.cuts && !run.cuts->cluster_state.empty() && run.started_utc >= oldest_utc)
      cuts.push_back(*run.cuts);
  return cuts;
}

Price estimate_impact(const Scenario& scenario, const Cluster& cluster,
                      const std::vector<RunSummary>& past) {
  const std::vector<CrashCost> costs = newest_crash_costs(past);
  return price_of(scenario, cluster, costs.empty() ? default_crash_costs(cluster) : costs,
                  earlier_runs(past, scenario));
}

std::string estimate_caveats(const Cluster& cluster, const std::vector<RunSummary>& past) {
  std::string text;
  if (!cluster.drbd) return text;
  if (newest_crash_costs(past).empty())
    text += "Resyncs assume DRBD's defaults until a run or rehearsal has recorded its settings.\n";
  if (cluster.drbd->line_bits_per_s <= 0 && earlier_runs(past, Scenario()).resync_bits_per_s == 0)
    text += "Set drbd.line_rate in the cluster file to learn how long a resync takes.\n";
  return text;
}

}  // namespace ernstfall
