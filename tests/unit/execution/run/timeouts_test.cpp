// timeouts_test: the times at which a cluster acts on a silence, from its settings.
#include "harness/execution/run/timing/timeouts.h"

#include <gmock/gmock.h>

#include "harness/foundation/core/lists.h"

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

TEST(ClusterTimeouts, UnderDrbdReactorASweepSoonEndsCutsBetweenDemotionAndTakeover) {
  PreflightResult plan;
  add_node_state(plan.state, "prod", "r0",
                 "== events2\nexists -\n== all-drbd-options\n"
                 "resource r0 {\n options {\n quorum majority;\n }\n net {\n"
                 " ping-int 3;\n ping-timeout 20;\n timeout 25;\n ko-count 17;\n }\n}\n");
  const auto all = cluster_timeouts(plan, {"promote 12000ms\n"});
  FaultStep step;
  step.sweep = NanosRange{2s, 25s};
  step.tries = 12;
  std::vector<SweepTry> tried;
  while (tried.size() < 6) tried.push_back({next_length(step, all, tried, 1)});
  EXPECT_THAT(pluck(tried, &SweepTry::length),
              testing::ElementsAre(2s, 5500ms, 8500ms, 11500ms, 17500ms, 25s));
}

}  // namespace
}  // namespace ernstfall::timeouts_test
