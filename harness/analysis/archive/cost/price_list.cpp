// price_list: reads result.json of the newest runs.
#include "harness/analysis/archive/cost/price_list.h"

#include <algorithm>

#include "harness/analysis/archive/folders.h"
#include "harness/analysis/archive/results.h"
#include "harness/foundation/core/json.h"

namespace ernstfall {
namespace {

constexpr std::size_t kResultsForPrices = 300;
constexpr std::size_t kLatestOfEach = 5;
// A shorter resync measures DRBD's slow start rather than the line.
constexpr double kTellingResyncMs = 30'000;

std::optional<Nanos> stored_time(const nlohmann::json& object, const char* key) {
  const auto ms = number_of(object, key);
  return ms ? std::optional(Nanos(static_cast<std::int64_t>(*ms * 1e6))) : std::nullopt;
}

EarlierRuns survival_in(const nlohmann::json& result) {
  EarlierRuns run{.survived_on = text_of(result, "started").substr(0, 10)};
  for (const nlohmann::json& fault : objects_of(result, "faults"))
    run.survived_targets.push_back(text_of(fault, "node"));
  return run;
}

}  // namespace

PriceList::PriceList(const std::filesystem::path& runs, const Cluster& cluster)
    : cluster_(cluster) {
  std::vector<std::filesystem::path> folders = folders_with_repeats(runs);
  std::ranges::reverse(folders);
  folders.resize(std::min(folders.size(), kResultsForPrices));
  for (const std::filesystem::path& folder : folders)
    if (const auto result = read_json(folder / "result.json");
        result && text_of(*result, "cluster") == cluster.name)
      take(*result);
}

void PriceList::take(const nlohmann::json& result) {
  const std::vector<CrashCost> costs = crash_costs_from(json_at(result, {"price"}));
  if (!crash_costs_ && !costs.empty()) crash_costs_ = costs;
  const nlohmann::json& resync = json_at(result, {"resync"});
  const double took_ms = number_of(resync, "took_ms").value_or(0);
  const bool by_checksums =
      std::ranges::any_of(costs, [](const CrashCost& cost) { return cost.resync.by_checksums; });
  if (took_ms >= kTellingResyncMs && !by_checksums && resync_bits_per_s_.size() < kLatestOfEach)
    resync_bits_per_s_.push_back(number_of(resync, "bytes").value_or(0) * 8000 / took_ms);
  const nlohmann::json& rto = json_at(result, {"rto"});
  std::optional<Nanos> outage = stored_time(rto, "upper_ms");
  if (product_.empty()) product_ = text_of(result, "product");
  if (survived_in_result(result) == true)
    survived_.try_emplace(text_of(result, "scenario"), survival_in(result));
  std::vector<EarlierRuns>& runs = runs_[text_of(result, "scenario")];
  // A run that ended early may have had less than its whole fault.
  if (!outage || !text_of(result, "aborted").empty() || runs.size() == kLatestOfEach) return;
  if (!flag_of(rto, "outage_observed")) outage = Nanos();
  if (!objects_of(result, "outages").empty())
    outage = std::max(outage, stored_time(json_at(result, {"all_outages_ms"}), "upper"));
  runs.push_back({outage, stored_time(rto, "redundancy_restored_ms")});
}

EarlierRuns PriceList::earlier(const std::string& scenario) const {
  const auto survived = survived_.find(scenario);
  EarlierRuns worst = survived == survived_.end() ? EarlierRuns() : survived->second;
  worst.product = product_;
  if (!resync_bits_per_s_.empty()) worst.resync_bits_per_s = std::ranges::min(resync_bits_per_s_);
  if (const auto runs = runs_.find(scenario); runs != runs_.end())
    for (const EarlierRuns& run : runs->second) {
      worst.outage = std::max(worst.outage, run.outage);
      worst.one_copy = std::max(worst.one_copy, run.one_copy);
    }
  return worst;
}

Price PriceList::of(const Scenario& scenario) const {
  return price_of(scenario, cluster_, crash_costs_.value_or(default_crash_costs(cluster_)),
                  earlier(scenario.name));
}

std::string PriceList::caveats() const {
  std::string text;
  if (!cluster_.drbd) return text;
  if (!crash_costs_)
    text += "Resyncs assume DRBD's defaults until a run or rehearsal has recorded its settings.\n";
  if (cluster_.drbd->line_bits_per_s <= 0 && resync_bits_per_s_.empty())
    text += "Set drbd.line_rate in the cluster file to learn how long a resync takes.\n";
  return text;
}

}  // namespace ernstfall
