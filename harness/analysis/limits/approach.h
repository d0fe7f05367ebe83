// approach: invented series in which one resource runs into its limit, as input for promtool.
#pragma once

#include "harness/analysis/limits/exporter.h"
#include "harness/foundation/core/json.h"

namespace ernstfall {

// It rests far from the limit, then moves at a steady speed, through the limit and beyond. What has a
// size rests 40 % before the limit. A load or a delay rests at zero, and jumps there.
struct Approach {
  int rest_min;
  int to_limit_min;
  int after_min;
  int evaluation_min;
  int survey_min = evaluation_min;  // the step of a first, coarse evaluation

  int limit_at_min() const { return rest_min + to_limit_min; }
  int end_at_min() const { return limit_at_min() + after_min; }
};
inline constexpr Approach kSlowApproach{24 * 60, 8 * 24 * 60, 24 * 60, 5, 120};  // 5 % a day
inline constexpr Approach kFastApproach{6 * 60, 40, 3 * 60, 1, 10};              // 1 % a minute

struct Sampling {
  int from_min;
  int to_min;
  int interval_s = 60;  // divides a minute
};

// The level that lies `share` before the limit: of the resource's size, or else of the limit itself.
double level_before(const Limit& row, double share);
// promtool's `input_series`. What does not change keeps today's value.
nlohmann::json approach_series(const WatchedLimit& watched, const std::vector<ExportedSeries>& all,
                               const Approach& approach, const Sampling& sampling);

}  // namespace ernstfall
