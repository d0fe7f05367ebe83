// pod_recovery_test: the steps of a pod that follows its volume, and what each one is put down to.
#include <fmt/core.h>
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/run/recovery/timeline.h"
#include "harness/foundation/lang/messages.h"
#include "tests/mocks/synthetic_takeover.h"

namespace ernstfall {
namespace {

// prod loses power at 20 s, mirror has the volume at 28.4 s, and users are served at 60 s.
class PodRecovery : public ::testing::Test {
 protected:
  PodRecovery() {
    out_.history = std::move(run_.history);
    out_.run_event(0.3, kinds::kVersions, R"({"k3s@load":"v1.31.4+k3s1"})");
    out_.event(out_.source("k8s.nodes"), 40, kinds::kKubernetesNode,
               R"({"node":"prod","ready":"Unknown"})");
  }
  void pod_leaves(double at_s, bool gone) {
    out_.event(out_.source("k8s.pods"), at_s, kinds::kKubernetesPod,
               fmt::format(R"({{"pod":"cloud","uid":"old","node":"prod","service":true,)"
                           R"("phase":"Running","leaving":true,"gone":{}}})",
                           gone));
  }
  PhaseSpan phase_until(const StepType& step) {
    run_.history = out_.finish();
    report_ = assemble({run_.history, run_.cluster, run_.scenario, 71, false, "", std::nullopt});
    const auto found = std::ranges::find(report_.phases, &step, &PhaseSpan::until);
    return found == report_.phases.end() ? PhaseSpan() : *found;
  }
  mocks::SyntheticRun run_ = mocks::failover({.started_s = 58, .answers_s = 60});
  mocks::HistoryBuilder out_;
  RunReport report_;
};

TEST_F(PodRecovery, AnEvictionWaitsForKubernetesTimeouts) {
  pod_leaves(50, false);
  pod_leaves(120, true);
  EXPECT_EQ(phase_until(step::kEvicted).governed_by.id, Msg::gov_kubernetes_toleration);
  EXPECT_THAT(report_.why.english(), testing::HasSubstr("waiting for Kubernetes to notice"));
}

TEST_F(PodRecovery, APodDeletedByForceWaitsForNoneOfThem) {
  pod_leaves(32, false);
  pod_leaves(32.2, true);
  EXPECT_EQ(phase_until(step::kEvicted).governed_by.id, Msg::gov_pod_forced);
  EXPECT_THAT(report_.why.english(),
              testing::Not(testing::HasSubstr("waiting for Kubernetes to notice")));
}

TEST_F(PodRecovery, ThePromotionThatEndedTheOutageCounts) {
  for (const double at_s : {45, 130}) {
    out_.drbd_role("mirror", at_s - 5, "Secondary");
    out_.drbd_role("mirror", at_s, "Primary");
  }
  EXPECT_NEAR(to_ms(phase_until(step::kPromoted).end), 45'000, 500);
}

TEST(Class, IsUnknownWhenASecondFaultWasRefused) {
  mocks::SyntheticRun run = mocks::kill_prod();
  mocks::HistoryBuilder out;
  out.history = std::move(run.history);
  out.run_event(40, kinds::kAborted, R"({"why":"net.isolate was not applied: last-good-copy"})");
  const History history = out.finish();
  EXPECT_EQ(assemble({history, run.cluster, run.scenario, 71, false, "", {}}).cluster_class,
            ClusterClass::unknown);
}

}  // namespace
}  // namespace ernstfall
