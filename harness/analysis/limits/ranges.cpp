// ranges: from a level near today's to one at which the largest file cannot work.
#include "harness/analysis/limits/ranges.h"

#include <cmath>

#include "harness/analysis/limits/searches.h"
#include "harness/execution/suite/levels.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

// The kubelet looks every 10 s, and an eviction takes a round or two.
constexpr Nanos kKubeletNotices = std::chrono::seconds(30);
constexpr double kLeastSpaceBytes = 1U << 20U;
constexpr double kWorkersPerProcessor = 32;

struct LevelRange {
  double from = 0;
  double to = 0;
};

// The margins around the kubelet's limit are those of fill.sh and memory.sh.
LevelRange space_range(const Scenario& search, const Limit& row, double free_bytes,
                       double file_bytes) {
  const double spared = spares_kubelet(search, row) ? 1.1 * row.kubelet_acts_at + (32U << 20U) : 0;
  const double ample =
      std::max({row.total / 10, 4 * file_bytes, spared > 0 ? 0 : 2 * row.kubelet_acts_at});
  return {std::max(kLeastSpaceBytes, file_bytes / 2), std::min(ample, 0.8 * (free_bytes - spared))};
}

// A limit near today's rate needs levels on both sides, and a home line is faster in one direction.
LevelRange line_range(const Scenario& search, double today, double file_bytes) {
  constexpr double kFasterDirection = 2.5;
  const double needed =
      search.household ? 8 * file_bytes / to_seconds(search.household->second_copy_max.count()) : 0;
  return {std::min(std::max(search.threshold.value().from.number, needed / 2), today / 4),
          std::clamp(4 * needed, today, kFasterDirection * today)};
}

LevelRange range_for(const Scenario& search, const Limit& row, double today) {
  const Threshold& threshold = search.threshold.value();
  LevelRange range{threshold.from.number, threshold.to.number};
  const HouseholdLoad load = search.household.value_or(HouseholdLoad());
  const auto file_bytes = static_cast<double>(load.bytes_of(load.up_to));
  if (row.resource == Resource::data_volume || row.resource == Resource::root_disk)
    return space_range(search, row, today, file_bytes);
  if (row.resource == Resource::memory) {
    const double counted =
        spares_kubelet(search, row) ? 0.9 * row.total - row.kubelet_acts_at : row.total;
    range.from = std::ceil(100 * (row.total - today) / counted) + 5;
  }
  if (row.resource == Resource::processor) range.to = kWorkersPerProcessor * row.total;
  return row.resource == Resource::line ? line_range(search, today, file_bytes) : range;
}

// A file must never be what fills the volume.
void fit_files(HouseholdLoad& load, double free_bytes) {
  const auto most =
      std::max(kSmallestFileBytes, static_cast<std::uint64_t>(free_bytes / 4e6) * 1'000'000);
  for (std::uint64_t& bytes : load.bytes) bytes = std::min(bytes, most);
}

}  // namespace

Result<Scenario> fit_search(Scenario search, const LimitsReport& today) {
  if (!search.threshold || !search.threshold->fit) return search;
  Threshold& threshold = *search.threshold;
  FaultStep& step = search.varied_step();
  threshold.fit = false;
  step.hold = std::max({step.hold, today.page_cache, kKubeletNotices});
  const Limit* volume = find_by(today.limits, &Limit::resource, Resource::data_volume);
  if (search.household && volume != nullptr)
    fit_files(*search.household, volume->today.value_or(0));
  for (const Limit& row : today.limits) {
    if (!row.today || !is_search_for(search, row)) continue;
    const LevelRange range = range_for(search, row, *row.today);
    // With one step to spare, because both ends are rounded.
    const int steps = kFewestSearchSteps + 1;
    if (range.to < (threshold.log ? range.from * std::pow(1 + threshold.step, steps)
                                  : range.from + steps * threshold.step))
      return fail(Errc::refused, "{}: {} on {} has too little left to search in", search.name,
                  row.name().english(), row.node);
    ERNSTFALL_TRY(threshold.from, round_level(threshold.from.kind, range.from));
    ERNSTFALL_TRY(threshold.to, round_level(threshold.to.kind, range.to));
    if (!threshold.log && range.to - range.from >= kMostSearchSteps * threshold.step)
      return fail_at(Errc::usage, threshold.place,
                     "the fitted range has more than {} steps; expected \"scale: log\"",
                     kMostSearchSteps);
    step.params[threshold.vary] = threshold.more_is_worse ? threshold.from : threshold.to;
  }
  return search;
}

}  // namespace ernstfall
