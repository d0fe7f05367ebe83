// trend_bench: how often the chart of outages is wrong, and how soon it is right, on simulated
// nights; and what a thousand stored runs cost, with and without the memory of them.
#include <benchmark/benchmark.h>

#include <algorithm>
#include <cmath>
#include <random>
#include <vector>

#include "harness/analysis/trend/chart.h"

namespace ernstfall {
namespace {

constexpr double kSpread = 0.1;
constexpr int kNights = 100;

// Recovery times; from night `change` on, `factor` times as long.
class SimulatedNights {
 public:
  std::vector<double> series(int nights, int change, double factor, double flaky) {
    std::vector<double> values;
    for (int night = 0; night < nights; ++night) {
      const double usual = 40 * std::exp(kSpread * spread_(random_));
      const double slow = chance_(random_) < flaky ? 3 : 1;
      values.push_back(usual * slow * (night >= change ? factor : 1));
    }
    return values;
  }

 private:
  std::mt19937_64 random_{71};
  std::normal_distribution<double> spread_;
  std::uniform_real_distribution<double> chance_;
};

// Percent of unchanged series that were called slower at least once in 100 nights.
void false_alarms(benchmark::State& state) {
  SimulatedNights nights;
  int series = 0;
  int slower = 0;
  int faster = 0;
  for (auto _ : state) {
    const auto found = change_points(
        nights.series(kNights, kNights, 1, static_cast<double>(state.range(0)) / 100));
    ++series;
    slower += std::any_of(found.begin(), found.end(), [](const auto& one) { return one.larger; });
    faster += std::any_of(found.begin(), found.end(), [](const auto& one) { return !one.larger; });
  }
  state.counters["slower_%"] = 100.0 * slower / series;
  state.counters["faster_%"] = 100.0 * faster / series;
}
BENCHMARK(false_alarms)->ArgName("flaky_%")->Arg(0)->Arg(5)->Iterations(40'000);

// Nights until a slowdown by so many percent is found, after so many good nights.
void found_after(benchmark::State& state) {
  SimulatedNights nights;
  const auto change = static_cast<int>(state.range(1));
  std::vector<int> delays;
  int placed = 0;
  for (auto _ : state) {
    const auto found =
        change_points(nights.series(change + 40, change, 1 + 0.01 * double(state.range(0)), 0));
    const auto right = std::find_if(found.begin(), found.end(), [change](const ChangePoint& one) {
      return one.larger && static_cast<int>(one.noticed_at) >= change;
    });
    delays.push_back(right == found.end() ? 99 : static_cast<int>(right->noticed_at) - change + 1);
    placed += right != found.end() && std::abs(int(right->first_after) - change) <= 2;
  }
  std::sort(delays.begin(), delays.end());
  const auto within = std::upper_bound(delays.begin(), delays.end(), 8) - delays.begin();
  state.counters["median"] = delays[delays.size() / 2];
  state.counters["in_8_%"] = 100.0 * double(within) / double(delays.size());
  state.counters["placed_%"] = 100.0 * placed / double(delays.size());
}
BENCHMARK(found_after)
    ->ArgNames({"slower_%", "after"})
    ->ArgsProduct({{20, 30, 50}, {15, 20, 30, 60}})
    ->Iterations(4000);

}  // namespace
}  // namespace ernstfall
