// cluster_state_test: what is said about a node whose state cannot be read.
#include "harness/execution/run/state/cluster_state.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <regex>

#include "embedded/run.h"
#include "tests/mocks/moments.h"
#include "tests/mocks/sim_nodes.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class ClusterStateTest : public ::testing::Test {
 protected:
  std::string why_unread(StateDepth depth) const {
    return observe_cluster(*sim_.set, depth, testing_support::soon(), {}).unreachable().at("prod");
  }
  sim::SimCluster sim_{{"prod", "mirror"}};
};

TEST_F(ClusterStateTest, ASlowNodePointsToTimeScaleOnlyBeforeAFault) {
  sim_["prod"].takes = std::chrono::hours(1);
  EXPECT_THAT(why_unread(StateDepth::fingerprint), HasSubstr("raise time_scale"));
  EXPECT_THAT(why_unread(StateDepth::proof), Not(HasSubstr("time_scale")));
}

TEST_F(ClusterStateTest, ANodeThatWaitsForKubernetesInVainIsNotCalledSlow) {
  const std::string script(embedded::state_state_sh);
  std::smatch waits;
  ASSERT_TRUE(std::regex_search(script, waits, std::regex(R"(\bkube (\d+) get)")));
  constexpr std::chrono::seconds kAllElse(5);
  sim_["prod"].takes = std::chrono::seconds(std::stoi(waits[1])) + kAllElse;
  for (const StateDepth depth : {StateDepth::fingerprint, StateDepth::proof})
    EXPECT_THAT(observe_cluster(*sim_.set, depth, {}).unreachable(), testing::IsEmpty());
  EXPECT_TRUE(ask_versions(*sim_.set, {}));
}

TEST_F(ClusterStateTest, ANodeThatIsOffIsNotCalledSlow) {
  sim_["prod"].on = false;
  EXPECT_EQ(why_unread(StateDepth::fingerprint), "no route");
}

}  // namespace
}  // namespace ernstfall
