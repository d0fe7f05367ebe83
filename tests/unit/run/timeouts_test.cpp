// timeouts_test: the times at which a cluster acts on a silence, from its settings.
#include "harness/run/timing/timeouts.h"

#include <gmock/gmock.h>

#include "harness/core/lists.h"

namespace ernstfall::timeouts_test {
namespace {

using namespace std::chrono_literals;

TEST(ClusterTimeouts, AddsUpThoseThatFollowEachOtherAndNamesEachOnce) {
  const std::string member = "token 3000ms\nconsensus 3600ms\nwatchdog 7s\nfencing 14\n";
  const auto all =
      cluster_timeouts({}, {member, member, "inter 1s\nserver 5min\n", "fencing \nnonsense"});
  EXPECT_THAT(pluck(all, &ClusterTimeout::after),
              testing::ElementsAre(1s, 3s, 6600ms, 13600ms, 20600ms, 5min));
  EXPECT_THAT(pluck(all, &ClusterTimeout::resets),
              testing::ElementsAre(false, false, false, true, true, false));
}

}  // namespace
}  // namespace ernstfall::timeouts_test
