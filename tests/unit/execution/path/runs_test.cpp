// runs_test: what a run refuses because of the path, and what it says while users wait.
#include "harness/execution/run/guards/guards.h"
#include "harness/execution/run/watchers/waiting.h"
#include "harness/foundation/history/kinds.h"
#include "tests/unit/execution/path/stock_cluster.h"

namespace ernstfall::path_testing {
namespace {

using testing::HasSubstr;

TEST_F(StockCluster, AFailbackThatWouldStrandThePodIsRefusedWithLinesThatMendIt) {
  const Runbook whole = pods_runbook(cluster_, steering_for(path(), "mirror"));
  EXPECT_TRUE(check_failback(path(), cluster_, whole));
  for (const char* left_out : {"cordon mirror", "uncordon prod"}) {
    Runbook runbook = whole;
    std::erase_if(runbook.restore, [left_out](const OperatorStep& step) {
      return join(step.run, " ").ends_with(left_out);
    });
    const Status refused = check_failback(path(), cluster_, runbook);
    ASSERT_FALSE(refused) << left_out;
    const std::string& said = refused.error().what;
    const Cluster pasted =
        parse_cluster("cluster: home\nnodes: {load: {address: 192.0.2.1}}\nrunbook:\n  steps:" +
                          said.substr(said.find('\n')),
                      "pasted.yaml")
            .value();
    for (const OperatorStep& step : runbook_of(pasted).steps) runbook.restore.push_back(step);
    EXPECT_TRUE(check_failback(path(), cluster_, runbook)) << said;
  }
}

TEST_F(StockCluster, APodThatFollowsItsVolumeNeedsNoSteering) {
  EXPECT_FALSE(check_failback(path(), cluster_, pods_runbook(cluster_)));
  change("pods", "cloud", R"({"spec": {"nodeSelector": {"volume": "cloud"}}})");
  EXPECT_TRUE(check_failback(path(), cluster_, pods_runbook(cluster_)));
}

TEST_F(StockCluster, AFaultThatCouldStartThePodOnAnEmptyFolderIsRefused) {
  PlannedStep planned;
  FaultPlan& plan = planned.plans.emplace_back();
  plan.node = "prod";
  plan.traits = {FaultTrait::node_isolated};
  planned.step.hold = std::chrono::minutes(1);
  UserPath now = path();
  EXPECT_TRUE(check_no_empty_start(planned, now)) << "too short for an eviction";
  planned.step.hold = std::chrono::minutes(6);
  EXPECT_FALSE(check_no_empty_start(planned, now));
  planned.step.hold = {};
  plan.traits = {FaultTrait::pods_deleted};
  EXPECT_FALSE(check_no_empty_start(planned, now));
  note_missing_folders(now, cluster_, "mirror", {"/srv/cloud/files"});
  EXPECT_TRUE(check_no_empty_start(planned, now));
}

TEST_F(StockCluster, ARunSaysWhichPodUsersWaitForAndWhy) {
  PodStates pods;
  const auto after = [&](std::string_view kind, const char* fields) {
    const std::string uid = pods.take({0, 1, std::string(kind), fields});
    return what_users_wait_for(path(), {pods.by_uid().at(uid)});
  };
  const char* pending =
      R"({"uid": "u", "pod": "default/cloud-1", "service": true, "node": "mirror", "phase": "Pending"})";
  after(kinds::kKubernetesPod, pending);
  after(kinds::kKubernetesWarning, R"({"uid": "u", "reason": "FailedMount"})");
  EXPECT_THAT(after(kinds::kKubernetesPod, pending),
              HasSubstr("pod, which is not Ready on mirror (FailedMount)"));
  EXPECT_THAT(after(kinds::kKubernetesPod,
                    R"({"uid": "u", "pod": "default/cloud-1", "service": true, "ready": true})"),
              testing::Not(HasSubstr("service's pod")));
}

}  // namespace
}  // namespace ernstfall::path_testing
