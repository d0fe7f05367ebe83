// whole_price: the price of one run, times the most runs.
#include "harness/execution/suite/whole_price.h"

#include "harness/execution/suite/levels.h"
#include "harness/execution/suite/search.h"
#include "harness/foundation/core/units.h"

namespace ernstfall {
namespace {

// To read the nodes, apply and undo the fault, and read the writes back.
constexpr Nanos kAroundEachRun = std::chrono::minutes(1);

}  // namespace

WholePrice& WholePrice::operator+=(const WholePrice& more) {
  runs += more.runs;
  time += more.time;
  outage += more.outage;
  bytes += more.bytes;
  is_measured = is_measured && more.is_measured;
  return *this;
}

std::string WholePrice::words(bool on_twin) const {
  const std::string duration =
      fmt::format("{} in {} {}{}", runs == 1 ? "one run" : fmt::format("up to {} runs", runs),
                  is_measured ? "about" : "at most", format_roughly(time),
                  is_measured ? ", as in earlier runs" : "");
  if (on_twin) return duration;
  return fmt::format("{}; {}; up to {} are sent", duration,
                     outage == Nanos() ? "no outage is expected"
                                       : fmt::format("users may be cut off for {} of that",
                                                     format_roughly(outage)),
                     format_bytes(bytes));
}

Result<std::string> suite_cost(const Scenario& scenario) {
  const Nanos each = shortest_run(scenario);
  if (!scenario.threshold)
    return fmt::format("{}{} runs that count, each of {} or more",
                       scenario.repeat.early_end() ? fmt::format("{} to ", scenario.repeat.at_least)
                                                   : std::string(),
                       scenario.repeat.at_most, format_duration(each));
  const Threshold& threshold = *scenario.threshold;
  ERNSTFALL_TRY(const std::vector<ParamValue> levels, threshold_levels(threshold));
  const ThresholdSearch search(levels.size(), threshold.repeat);
  return fmt::format("`{}` from {} to {} in {} levels: at most {} runs, each of {} or more",
                     threshold.vary, levels.front().text, levels.back().text, levels.size(),
                     search.most_trials(), format_duration(each + threshold.settle));
}

Result<WholePrice> whole_price(const Scenario& scenario, const Price& each) {
  auto runs = static_cast<std::size_t>(scenario.repeat.at_most);
  const Estimate& known = each.estimate;
  // A search may reach levels that its earlier runs did not.
  const bool is_measured = known.runs_without_time == 0 && known.runs_without_outage == 0 &&
                           !known.outage_is_open && !scenario.threshold;
  Nanos outage = known.outage.value_or(Nanos());
  const Nanos longest = std::max(each.faults_last, outage);
  if (!is_measured && !each.is_rehearsal) outage = longest;
  Nanos time =
      is_measured ? known.time : scenario.baseline + longest + scenario.stable + kAroundEachRun;
  std::uint64_t bytes = each.line_bytes + each.user_load_bytes;
  for (const LoadSpec& load : scenario.loads)
    bytes += load.size_bytes * static_cast<std::uint64_t>(load.rate_hz * to_seconds(time.count()));
  if (!is_measured) time += each.resync_max.value_or(each.resync_min);
  // What a ramp uploads during a fault has to cross the line again afterwards.
  if (scenario.capacity && !is_measured) time += each.faults_last / 2;
  if (known.runs_without_time == 0) time = std::max(time, known.time);
  if (const auto& threshold = scenario.threshold) {
    ERNSTFALL_TRY(const std::vector<ParamValue> levels, threshold_levels(*threshold));
    runs = ThresholdSearch(levels.size(), threshold->repeat).most_trials();
    time += threshold->settle;
  }
  return WholePrice{runs, time * static_cast<int>(runs), outage * static_cast<int>(runs),
                    bytes * runs, is_measured};
}

}  // namespace ernstfall
