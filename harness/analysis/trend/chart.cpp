// chart: counts for each split how many pairs of an earlier and a later value rise. Where a change
// is certain, its place is found by the values themselves.
#include "harness/analysis/trend/chart.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <optional>

#include "harness/analysis/compare/statistics.h"

namespace ernstfall {
namespace {

// Chosen by simulation, so that each night has the same chance of a false alarm: fewer values have
// fewer ways to be arranged, and their largest statistic is smaller.
double chart_limit(double values) {
  return 3.94 - 8.4 / values;
}

double distance_to_median(const std::vector<double>& values) {
  const double middle = median(values).value_or(0);
  double sum = 0;
  for (const double value : values) sum += std::abs(value - middle);
  return sum;
}

// The split on whose sides the values are closest to their medians. Ranks cannot tell: to them a
// small rise is as good as a large one, and the one nearer to the middle of the series is surer.
std::size_t place_of_change(std::span<const double> series) {
  std::vector<double> values(series.begin(), series.end());
  double largest = 0;
  for (const double value : values)
    if (std::isfinite(value)) largest = std::max(largest, value);
  for (double& value : values) value = std::min(value, 2 * largest + 1);
  double closest = std::numeric_limits<double>::infinity();
  std::size_t place = 0;
  for (std::size_t split = kChartSide; split + kChartSide <= values.size(); ++split) {
    const auto at = values.begin() + static_cast<std::ptrdiff_t>(split);
    const double sum =
        distance_to_median({values.begin(), at}) + distance_to_median({at, values.end()});
    if (sum >= closest) continue;
    closest = sum;
    place = split;
  }
  return place;
}

std::optional<ChangePoint> first_change(std::span<const double> values) {
  std::vector<double> rising(values.size() + 1);  // by split; equal values are half a pair
  for (std::size_t night = 0; night < values.size(); ++night) {
    double smaller = 0;
    for (std::size_t split = 1; split <= night; ++split) {
      const double earlier = values[split - 1];
      smaller += earlier < values[night] ? 1.0 : earlier > values[night] ? 0.0 : 0.5;
      rising[split] += smaller;
    }
    const std::size_t count = night + 1;
    if (count < kChartBegins) continue;
    const auto n = static_cast<double>(count);
    double surest = 0;
    for (std::size_t split = kChartSide; split + kChartSide <= count; ++split) {
      const auto before = static_cast<double>(split);
      const double pairs = before * (n - before);
      const double statistic = (rising[split] - pairs / 2) / std::sqrt(pairs * (n + 1) / 12);
      if (std::abs(statistic) > std::abs(surest)) surest = statistic;
    }
    if (std::abs(surest) > chart_limit(n))
      return ChangePoint{place_of_change(values.first(count)), night, surest > 0};
  }
  return std::nullopt;
}

}  // namespace

std::vector<ChangePoint> change_points(std::span<const double> values) {
  std::vector<ChangePoint> found;
  std::size_t begin = 0;
  while (const auto change = first_change(values.subspan(begin))) {
    found.push_back({begin + change->first_after, begin + change->noticed_at, change->larger});
    begin = found.back().first_after;
  }
  return found;
}

}  // namespace ernstfall
