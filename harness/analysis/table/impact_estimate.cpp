// impact_estimate: takes the worst of the latest few runs.
#include "harness/analysis/table/impact_estimate.h"

#include <algorithm>

#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

constexpr std::size_t kLatestOfEach = 5;

std::optional<Nanos> as_duration(const std::optional<double>& ms) {
  return ms ? std::optional(Nanos(static_cast<std::int64_t>(*ms * 1e6))) : std::nullopt;
}

std::vector<CrashCost> newest_crash_costs(const std::vector<RunSummary>& past) {
  const auto found =
      newest(past, 1, [](const RunSummary& run) { return !run.crash_costs.empty(); });
  return found.empty() ? std::vector<CrashCost>() : found.front()->crash_costs;
}

}  // namespace

EarlierRuns earlier_runs(const std::vector<RunSummary>& past, const std::string& scenario) {
  EarlierRuns worst;
  // A run that ended early may have had less than its whole fault.
  const auto is_whole = [&scenario](const RunSummary& run) {
    return run.scenario == scenario && run.longest_outage().upper_ms && run.aborted.empty();
  };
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
  for (const RunSummary& run : past) {
    if (!run.product.empty()) worst.product = run.product;
    // Without its targets, nobody can tell whether today's faults hit the same nodes.
    if (run.scenario != scenario || run.survived != true || run.targets.empty()) continue;
    worst.survived_on = run.started_utc.substr(0, 10);
    worst.survived_targets = run.targets;
  }
  return worst;
}

Price estimate_impact(const Scenario& scenario, const Cluster& cluster,
                      const std::vector<RunSummary>& past) {
  const std::vector<CrashCost> costs = newest_crash_costs(past);
  return price_of(scenario, cluster, costs.empty() ? default_crash_costs(cluster) : costs,
                  earlier_runs(past, scenario.name));
}

std::string estimate_caveats(const Cluster& cluster, const std::vector<RunSummary>& past) {
  std::string text;
  if (!cluster.drbd) return text;
  if (newest_crash_costs(past).empty())
    text += "Resyncs assume DRBD's defaults until a run or rehearsal has recorded its settings.\n";
  if (cluster.drbd->line_bits_per_s <= 0 && earlier_runs(past, {}).resync_bits_per_s == 0)
    text += "Set drbd.line_rate in the cluster file to learn how long a resync takes.\n";
  return text;
}

}  // namespace ernstfall
