// chart: finds lasting changes in a series that grows by one value a night.
//
// After each night every split of the series is tested for larger or smaller later values, using a
// standardised Mann-Whitney statistic; the strongest is compared to a limit (Ross, Tasoulis and
// Adams, Technometrics 2011). It goes by ranks alone: a service that is slow one night in twenty
// raises no more false alarms than a steady one. The values themselves locate the change. How many
// alarms it raises, and after how many nights it finds a change: docs/reference/comparison.md,
// measured by bench_trend.
#pragma once

#include <cstddef>
#include <span>
#include <vector>

namespace ernstfall {

inline constexpr std::size_t kChartBegins = 12;  // values until the first answer
inline constexpr std::size_t kChartSide = 5;     // the fewest on each side of a split

struct ChangePoint {
  std::size_t first_after = 0;  // index of the first value after the change
  std::size_t noticed_at = 0;   // index of the value that confirmed it
  bool larger = false;          // values increased
};
// The chart restarts after each change. Infinity is the largest value.
std::vector<ChangePoint> change_points(std::span<const double> values);

}  // namespace ernstfall
