// approach: samples in promtool's notation.
#include "harness/analysis/limits/approach.h"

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

double level_at(const Limit& row, const Approach& approach, double at_min) {
  if (row.worse_sign() > 0 && at_min <= approach.rest_min) return 0;
  const double left_min = approach.limit_at_min() - at_min;
  return level_before(row, kRestingShare * std::min(1.0, left_min / approach.to_limit_min));
}

}  // namespace

double level_before(const Limit& row, double share) {
  const double limit = row.limit.value();
  if (type_of(row.resource).more_is_worse) return limit * (1 - share);
  return std::clamp(limit + share * row.total, 0.0, row.total);
}

nlohmann::json approach_series(const WatchedLimit& watched, const std::vector<ExportedSeries>& all,
                               const Approach& approach, const Sampling& sampling) {
  auto input = nlohmann::json::array();
  for (const ExportedSeries& series : all) {
    if (!watched.concerns(series)) continue;
    const int intervals = (sampling.to_min - sampling.from_min) * 60 / sampling.interval_s;
    // A series that does not change needs no samples of its own.
    if (!watched.value_at(series, 0)) {
      input.push_back({{"series", series.text()},
                       {"values", fmt::format("{:.12g}+0x{}", series.value, intervals)}});
      continue;
    }
    std::vector<double> values;
    double counted = 0;
    for (int i = 0; i <= intervals; ++i) {
      const double at_min = sampling.from_min + i * sampling.interval_s / 60.0;
      const double now =
          watched.value_at(series, level_at(*watched.row, approach, at_min)).value_or(0);
      counted += now * sampling.interval_s;
      values.push_back(series.metric.ends_with("_total") ? counted : now);
    }
    input.push_back({{"series", series.text()}, {"values", in_short_notation(values)}});
  }
  return input;
}

}  // namespace ernstfall
