// sweep_test: which lengths a sweep tries.
#include "harness/execution/suite/sweep.h"

#include <gmock/gmock.h>

#include "harness/foundation/core/lists.h"

namespace ernstfall::sweep_test {
namespace {

using namespace std::chrono_literals;

std::vector<Nanos> lengths(const std::vector<ClusterTimeout>& timeouts, std::uint64_t seed,
                           Nanos resets_from = 1h) {
  FaultStep step;
  step.sweep = NanosRange{2s, 30s};
  step.tries = 20;
  std::vector<SweepTry> tried;
  while (std::cmp_less(tried.size(), step.tries)) {
    const Nanos length = next_length(step, timeouts, tried, seed);
    tried.push_back({length, length >= resets_from});
  }
  return pluck(tried, &SweepTry::length);
}

std::ptrdiff_t count_between(const std::vector<Nanos>& all, Nanos from, Nanos to) {
  return std::ranges::count_if(all, [=](Nanos one) { return one >= from && one <= to; });
}

TEST(Sweep, TriesBothEndsAndOtherwiseNearTheTimeoutsWithinItsRange) {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    const std::vector<Nanos> all = lengths({{"a", 6s}, {"b", 20s}, {"beyond", 5min}}, seed);
    EXPECT_THAT(std::vector(all.begin(), all.begin() + 4),
                testing::ElementsAre(2s, 6500ms, 20500ms, 30s));
    EXPECT_EQ(count_between(all, 4s, 9s) + count_between(all, 18s, 23s), 18);
  }
}

TEST(Sweep, TriesMostOftenWhereResetsBegin) {
  for (std::uint64_t seed = 0; seed < 50; ++seed) {
    const std::vector<Nanos> all = lengths({{"a", 6s}, {"b", 20s}}, seed, 6s);
    EXPECT_EQ(count_between(all, 4s, 13s), 17) << seed;
    for (Nanos from = 6s; from < 11s; from += 100ms)
      EXPECT_GE(count_between(all, from, from + 1s), 1)
          << "every second up to twice the length: " << seed;
    EXPECT_THAT(all, testing::IsSupersetOf(std::vector<Nanos>{2s, 20500ms, 30s}));
  }
}

TEST(Sweep, WithoutTimeoutsItCoversTheRangeAndRepeatsForASeed) {
  const std::vector<Nanos> all = lengths({}, 7);
  EXPECT_EQ(count_between(all, 2s, 30s), 20);
  EXPECT_GT(count_between(all, 3s, 16s), 3);
  EXPECT_GT(count_between(all, 16s, 29s), 3);
  EXPECT_EQ(all, lengths({}, 7));
  EXPECT_NE(all, lengths({}, 8));
}

}  // namespace
}  // namespace ernstfall::sweep_test
