// approach: samples in promtool's notation.
#include "harness/limits/approach.h"

#include <cmath>

namespace ernstfall {
namespace {

constexpr double kRestingShare = 0.4;

// "5+2x3" stands for 5 7 9 11.
std::string in_short_notation(const std::vector<double>& values) {
  Argv runs;
  for (std::size_t first = 0; first < values.size();) {
    std::size_t last = std::min(first + 1, values.size() - 1);
    const double step = values[last] - values[first];
    while (last + 1 < values.size() &&
           std::abs(values[last + 1] - values[last] - step) <= std::abs(step) * 1e-6)
      ++last;
    runs.push_back(fmt::format("{:.12g}{:+.12g}x{}", values[first], step, last - first));
    first = last + 1;
  }
  return join(runs, " ");
}

}  // namespace

double level_before(const Limit& row, double share) {
  const double limit = row.limit.value();
  if (type_of(row.resource).more_is_worse) return limit * (1 - share);
  return std::clamp(limit + share * row.total, 0.0, row.total);
}

nlohmann::json approach_series(const WatchedLimit& watched, const std::vector<ExportedSeries>& all,
                               const Approach& approach) {
  auto input = nlohmann::json::array();
  for (const ExportedSeries& series : all) {
    if (!watched.concerns(series)) continue;
    std::vector<double> values(static_cast<std::size_t>(approach.end_at_min()) + 1, series.value);
    double counted = 0;
    int left_min = approach.limit_at_min();
    for (double& value : values) {
      const double share =
          kRestingShare * std::min(left_min--, approach.to_limit_min) / approach.to_limit_min;
      const bool is_idle = watched.row->worse_sign() > 0 && left_min >= approach.to_limit_min - 1;
      const auto now = watched.value_at(series, is_idle ? 0 : level_before(*watched.row, share));
      if (!now) break;
      counted += *now * 60;
      value = series.metric.ends_with("_total") ? counted : *now;
    }
    input.push_back({{"series", series.text()}, {"values", in_short_notation(values)}});
  }
  return input;
}

}  // namespace ernstfall
