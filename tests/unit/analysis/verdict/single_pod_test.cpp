// single_pod_test: two pods of the service that run at once, as the nodes' processes say, whatever
// the API believes.
#include <fmt/core.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/verdict/check.h"
#include "harness/analysis/verdict/pod_runs.h"
#include "tests/mocks/synthetic_run.h"

namespace ernstfall {
namespace {

using mocks::HistoryBuilder;
using ::testing::HasSubstr;

// The pod "old" runs on prod from the begin, "new" on mirror; both nodes say every 3 s that all is
// the same.
class SinglePod : public ::testing::Test {
 protected:
  SinglePod() {
    for (const char* uid : {"old", "new"})
      out_.event(out_.source("k8s.pods"), 0.2, kinds::kKubernetesPod,
                 fmt::format(R"({{"pod":"default/cloud-{0}","uid":"{0}","service":true}})", uid));
    open("prod", 0.5);
    open("mirror", 0.5);
    change("prod", 0.6, "running", "old");
  }

  void open(const std::string& node, double at) { event(node, at, kinds::kContainersOpen); }
  void close(const std::string& node, double at) {
    event(node, at, kinds::kContainersClosed, R"({"why":"test"})");
  }
  void change(const std::string& node, double at, const std::string& is, const std::string& uid) {
    event(node, at, kinds::kContainer,
          fmt::format(R"({{"is":"{}","pod_uid":"{}","container":"c-{}","node_ns":{}}})", is, uid,
                      uid, out_.node_unix_ns(node, at)));
  }
  void same(const std::string& node, double from, double to) {
    for (double at = from; at < to; at += 3) event(node, at, kinds::kContainersSame);
  }
  void event(const std::string& node, double at, std::string_view kind,
             const std::string& text = "{}") {
    out_.event(out_.source("k8s.containers", node), at, kind, text);
  }
  CheckResult judge() {
    Cluster cluster = mocks::two_node_cluster();
    cluster.service->pods = PodSelection{.selector = "app=cloud"};
    const Scenario scenario = mocks::kill_prod_scenario(false);
    out_.run_event(90, kinds::kWatchEnded);
    const History history = out_.finish();
    return run_check(*find_check("single-pod"), {history, cluster, scenario});
  }
  HistoryBuilder out_;
};

TEST_F(SinglePod, OneAfterTheOtherPasses) {
  same("prod", 1, 30);
  change("prod", 30, "ended", "old");
  same("mirror", 1, 34);
  change("mirror", 35, "running", "new");
  same("mirror", 36, 90);
  const CheckResult result = judge();
  EXPECT_EQ(result.verdict, Verdict::pass) << result.message;
  EXPECT_EQ(result.evidence.size(), 2U);
}

// As a node does that was cut off from the control plane.
TEST_F(SinglePod, AnOldOneThatGoesOnBesideTheNewOneFails) {
  same("prod", 1, 47);
  change("prod", 47, "ended", "old");
  change("mirror", 35, "running", "new");
  same("mirror", 36, 90);
  const CheckResult result = judge();
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_THAT(result.message.english(), HasSubstr("from 35.0 s to 47.0 s"));
}

TEST_F(SinglePod, AnOldPodIsAWriterUnlessItsNodeLacksQuorum) {
  const HistoryBuilder begun = out_;
  for (const auto& [lost_s, verdict] : {std::pair{30, Verdict::pass}, {40, Verdict::fail}}) {
    out_ = begun;
    out_.drbd_open("prod", 0.5, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
    out_.drbd_change("prod", lost_s, "device name:r0 volume:0 minor:0 disk:UpToDate quorum:no");
    out_.drbd_role("prod", 50, "Secondary");
    same("prod", 1, 47);
    change("prod", 47, "ended", "old");
    change("mirror", 35, "running", "new");
    same("mirror", 36, 90);
    EXPECT_EQ(judge().verdict, verdict) << lost_s;
  }
}

TEST_F(SinglePod, AContainerThatRestartsWithoutItsVolumeIsAWriterOnlyIfItStays) {
  const HistoryBuilder begun = out_;
  for (const double restarted_s : {34.5, 40.0})
    for (const auto& [lasts_s, verdict] : {std::pair{2, Verdict::pass}, {20, Verdict::fail}}) {
      out_ = begun;
      out_.drbd_open("prod", 0.5, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
      for (const int at_s : {21, 45, 70}) out_.drbd_role("prod", at_s, "Secondary");
      same("prod", 1, 20);
      change("prod", 20, "ended", "old");
      change("prod", restarted_s, "running", "old");
      change("prod", restarted_s + lasts_s, "ended", "old");
      change("mirror", 35, "running", "new");
      same("mirror", 36, 90);
      EXPECT_EQ(judge().verdict, verdict) << restarted_s << " for " << lasts_s;
    }
}

// It serves from the empty folder below the mount point.
TEST_F(SinglePod, APodThatNeverHadTheVolumeIsASecondWriter) {
  out_.drbd_open("prod", 0.5, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
  out_.drbd_role("prod", 50, "Secondary");
  same("prod", 1, 47);
  change("mirror", 35, "running", "new");
  same("mirror", 36, 90);
  EXPECT_EQ(judge().verdict, Verdict::fail);
}

TEST_F(SinglePod, ASilentNodeIsNoPass) {
  same("prod", 1, 20);
  close("prod", 30);
  change("mirror", 35, "running", "new");
  same("mirror", 36, 90);
  EXPECT_EQ(judge().verdict, Verdict::unknown);
}

TEST_F(SinglePod, ANodeWithoutPowerRunsNothing) {
  same("prod", 1, 20);
  close("prod", 30);
  const std::string fault =
      R"({"fault":"node.power-off","node":"prod","index":0,"node_fate":"off","by":"test")";
  out_.run_event(20.9, kinds::kFaultIntended, fault + "}");
  out_.run_event(21.2, kinds::kFaultConfirmed, fault + R"(,"effect_from_ns":21000000000})");
  change("mirror", 35, "running", "new");
  same("mirror", 36, 90);
  const CheckResult result = judge();
  EXPECT_EQ(result.verdict, Verdict::pass) << result.message;
}

// What is still there when the node is heard again had never ended.
TEST_F(SinglePod, APodSeenBeforeAndAfterAGapRanThroughout) {
  same("prod", 1, 20);
  close("prod", 30);
  change("mirror", 35, "running", "new");
  same("mirror", 36, 90);
  open("prod", 60);
  change("prod", 60.1, "running", "old");
  same("prod", 60.2, 80);
  EXPECT_EQ(judge().verdict, Verdict::fail);
}

TEST_F(SinglePod, NothingHeardIsUnknown) {
  out_ = HistoryBuilder();
  EXPECT_EQ(judge().verdict, Verdict::unknown);
}

}  // namespace
}  // namespace ernstfall
