// nodes_ready_test: when every node of Kubernetes is Ready again, as the API tells it.
#include "harness/analysis/verdict/nodes_ready.h"

#include <fmt/core.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/verdict/check.h"
#include "harness/foundation/lang/messages.h"
#include "tests/mocks/synthetic_run.h"

namespace ernstfall {
namespace {

using mocks::HistoryBuilder;
using ::testing::HasSubstr;

constexpr TimeNs kFault = 20 * kNsPerSecond;

class KubernetesNodes : public ::testing::Test {
 protected:
  KubernetesNodes() {
    node("prod", 0.5, "True");
    node("mirror", 0.5, "True");
  }
  void node(const std::string& name, double at, const std::string& ready) {
    event(at, kinds::kKubernetesNode,
          fmt::format(R"({{"node":"{}","ready":"{}","cordoned":false,"taints":[]}})", name, ready));
  }
  void event(double at, std::string_view kind, const std::string& text = "{}") {
    out_.event(out_.source("k8s.nodes"), at, kind, text);
  }
  NodesReady found() {
    out_.run_event(90, kinds::kWatchEnded);
    return nodes_ready(out_.finish(), kFault);
  }
  HistoryBuilder out_;
};

TEST_F(KubernetesNodes, NodesThatStayedReadyKeptTheirRedundancy) {
  EXPECT_TRUE(found().kept);
}

TEST_F(KubernetesNodes, AreBackWithTheLastOfThem) {
  node("prod", 36, "Unknown");
  node("mirror", 37, "False");
  node("prod", 70, "True");
  node("mirror", 75, "True");
  const NodesReady ready = found();
  EXPECT_FALSE(ready.kept);
  ASSERT_TRUE(ready.back);
  EXPECT_EQ(ready.back->node, "mirror");
  EXPECT_EQ(ready.back->at, 75 * kNsPerSecond);
  EXPECT_GE(ready.back->lower, 74 * kNsPerSecond);
}

TEST_F(KubernetesNodes, AreNotBackWhileOneIsMissing) {
  node("prod", 36, "Unknown");
  node("mirror", 37, "Unknown");
  node("prod", 70, "True");
  const NodesReady ready = found();
  EXPECT_FALSE(ready.back);
  EXPECT_THAT(ready.missing, ::testing::ElementsAre("mirror"));
}

// What was so while nobody told is not known.
TEST_F(KubernetesNodes, AreUnknownWhileTheApiIsSilent) {
  event(30, kinds::kKubernetesClosed, R"({"why":"test"})");
  event(50, kinds::kKubernetesOpen);
  node("prod", 50, "True");
  const NodesReady ready = found();
  EXPECT_FALSE(ready.kept);
  EXPECT_FALSE(ready.back);
  EXPECT_TRUE(ready.heard_at_end);
}

// The API server ends each watch after an hour at most. Since when a node is Ready tells what was missed.
class NodesOfALongRun : public KubernetesNodes {
 protected:
  NodesOfALongRun() {
    told("prod", 1, "02:00");
    told("mirror", 1, "02:00");
    event(40, kinds::kKubernetesClosed, R"({"why":"the command ended"})");
    event(42, kinds::kKubernetesOpen);
  }
  void told(const std::string& name, double at, const std::string& since,
            const std::string& more = "") {
    event(at, kinds::kKubernetesNode,
          fmt::format(R"({{"node":"{}","ready":"True","since":"{}"{}}})", name, since, more));
  }
};

TEST_F(NodesOfALongRun, KeptTheirRedundancyWhenTheyAreReadySinceBefore) {
  told("prod", 42.1, "02:00", R"(,"again":true)");
  told("mirror", 42.1, "02:00", R"(,"again":true)");
  const NodesReady ready = found();
  EXPECT_TRUE(ready.kept);
  EXPECT_TRUE(ready.heard_at_end);
}

TEST_F(NodesOfALongRun, DidNotWhenOneIsReadySinceThen) {
  told("prod", 42.1, "02:00", R"(,"again":true)");
  told("mirror", 42.1, "02:41");
  const NodesReady ready = found();
  EXPECT_FALSE(ready.kept);
  ASSERT_TRUE(ready.back);
  EXPECT_EQ(ready.back->node, "mirror");
  EXPECT_EQ(ready.back->lower, 40 * kNsPerSecond);
}

TEST_F(NodesOfALongRun, AreUnknownIfARestartedWatchOmitsOne) {
  told("prod", 42.1, "02:00", R"(,"again":true)");
  const NodesReady ready = found();
  EXPECT_FALSE(ready.kept);
  EXPECT_FALSE(ready.heard_at_end);
}

TEST_F(NodesOfALongRun, AreMissingWhenTheApiHasThemNoMore) {
  told("prod", 42.1, "02:00", R"(,"again":true)");
  told("mirror", 42.1, "02:00", R"(,"again":true)");
  told("mirror", 50, "02:00", R"(,"gone":true)");
  EXPECT_THAT(found().missing, ::testing::ElementsAre("mirror"));
}

TEST_F(KubernetesNodes, NodesTakenOutBeforeTheFaultDoNotCount) {
  event(5, kinds::kKubernetesNode, R"({"node":"mirror","ready":"True","gone":true})");
  const NodesReady ready = found();
  EXPECT_TRUE(ready.kept);
  EXPECT_THAT(ready.nodes, ::testing::ElementsAre("prod"));
}

TEST_F(KubernetesNodes, BeingReadyAgainIsNotDrbdsRedundancy) {
  Cluster cluster = mocks::two_node_cluster();
  cluster.service->pods = PodSelection{.selector = "app=cloud"};
  out_.run_event(20, kinds::kFaultIntended, R"({"id":0,"fault":"node.power-off","node":"prod"})");
  node("prod", 36, "Unknown");
  node("prod", 60, "True");
  out_.run_event(90, kinds::kWatchEnded);
  const History history = out_.finish();
  Scenario scenario = mocks::kill_prod_scenario(false);
  scenario.expect.redundancy_max = std::chrono::seconds(1);
  const std::string said =
      run_check(*find_check("converged"), {history, cluster, scenario}).message.english();
  EXPECT_THAT(said, HasSubstr("they were Ready again at most 40.0 s"));
  EXPECT_THAT(said, ::testing::Not(HasSubstr("redundancy was restored")));
}

// The verdict of a cluster without DRBD.
TEST_F(KubernetesNodes, HaveNoRecoveryTimeWithoutAFault) {
  Cluster cluster = mocks::two_node_cluster();
  cluster.drbd.reset();
  cluster.service->pods = PodSelection{.selector = "app=cloud"};
  node("prod", 36, "Unknown");
  node("prod", 60, "True");
  out_.run_event(90, kinds::kWatchEnded);
  const CheckResult result = run_check(*find_check("converged"),
                                       {out_.finish(), cluster, mocks::kill_prod_scenario(false)});
  EXPECT_EQ(result.message.id, Msg::conv_all_ready);
}

TEST_F(KubernetesNodes, DecideWhetherTheClusterConverged) {
  Cluster cluster = mocks::two_node_cluster();
  cluster.drbd.reset();
  cluster.service->pods = PodSelection{.selector = "app=cloud"};
  const Scenario scenario = mocks::kill_prod_scenario(false);
  const auto judge = [&] {
    out_.run_event(90, kinds::kWatchEnded);
    const History history = out_.finish();
    return run_check(*find_check("converged"), {history, cluster, scenario});
  };
  node("prod", 36, "Unknown");
  const CheckResult result = judge();
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_THAT(result.message.english(), HasSubstr("prod is not Ready"));
}

}  // namespace
}  // namespace ernstfall
