// predict_test: bounds by settings; and what is planted outside of them is a finding.
#include "harness/analysis/run/recovery/predict.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/analysis/run/recovery/settings.h"
#include "harness/foundation/lang/messages.h"
#include "reports/render.h"
#include "tests/mocks/synthetic_takeover.h"

namespace ernstfall {
namespace {

using mocks::Failover;
using ::testing::Contains;
using ::testing::Field;
using ::testing::HasSubstr;

const Environment kPingEverySecond{
    {"node: mirror drbd-options resource \"r0\" connection net ping-int", "1"}};

RunReport report_of(const mocks::SyntheticRun& run, const Environment& settings) {
  AssembleInput input{run.history, run.cluster, run.scenario, 71, false, "", std::nullopt};
  input.settings = settings;
  return assemble(input);
}

Prediction prediction(const RunReport& report, std::string_view name) {
  for (const Prediction& found : report.predictions)
    if (found.name == name) return found;
  ADD_FAILURE() << "no prediction of " << name;
  return {};
}

TEST(Predict, WithDefaultsDrbdNoticesAsItShouldAndTheDefaultsAreNamedAsSuch) {
  const Prediction notice = prediction(report_of(mocks::failover(), {}), "DRBD notices");
  EXPECT_EQ(notice.lower_ms, 500);
  EXPECT_EQ(notice.upper_ms, 23'062.5);
  EXPECT_EQ(notice.verdict, Prediction::Verdict::as_predicted);
  EXPECT_TRUE(notice.finding.empty());
  EXPECT_THAT(notice.inputs, Contains(Field(&Prediction::Input::from, HasSubstr("default"))));
}

// Planted: it takes longer, or less, than the settings allow.
TEST(Predict, ADeviationBeyondTheBoundsIsAFinding) {
  const Prediction late =
      prediction(report_of(mocks::failover(), kPingEverySecond), "DRBD notices");
  EXPECT_EQ(late.upper_ms, 2'812.5);
  EXPECT_EQ(late.verdict, Prediction::Verdict::later);
  EXPECT_THAT(late.finding, HasSubstr("at most 2.8 s"));
  EXPECT_THAT(late.inputs, Contains(Field(&Prediction::Input::from, "mirror: drbdsetup show")));
  Environment patient = kPingEverySecond;
  patient["node: mirror drbd-options resource \"r0\" connection net ping-timeout"] = "300";
  const Prediction early = prediction(report_of(mocks::failover(), patient), "DRBD notices");
  EXPECT_EQ(early.lower_ms, 30'000);
  EXPECT_EQ(early.verdict, Prediction::Verdict::sooner);
  EXPECT_FALSE(early.finding.empty());
  EXPECT_THAT(render(report_of(mocks::failover(), kPingEverySecond)), HasSubstr("! DRBD notices"));
}

TEST(Predict, OnlyWhatIsSurelyOutsideIsAFinding) {
  Failover plan;
  // 2.5 s by the settings, of which Linux may make an eighth more.
  plan.noticed_s = plan.cut_s + 2.8;
  EXPECT_EQ(prediction(report_of(mocks::failover(plan), kPingEverySecond), "DRBD notices").verdict,
            Prediction::Verdict::as_predicted);
}

TEST(Predict, WithoutAListenerThereIsNoMeasurementAndNoFinding) {
  Failover plan;
  plan.stream = false;
  const RunReport report = report_of(mocks::failover(plan), kPingEverySecond);
  const Prediction notice = prediction(report, "DRBD notices");
  EXPECT_EQ(notice.verdict, Prediction::Verdict::not_measured);
  EXPECT_THAT(notice.why, HasSubstr("not seen"));
  for (const Prediction& found : report.predictions) EXPECT_TRUE(found.finding.empty());
}

TEST(Predict, APromotionThatNobodyAskedForInTimeIsNotPredicted) {
  const Prediction asked = prediction(report_of(mocks::failover(), {}), "DRBD promotes");
  EXPECT_EQ(asked.upper_ms, 40'000);
  EXPECT_EQ(asked.verdict, Prediction::Verdict::as_predicted);
  const Prediction late = prediction(report_of(mocks::kill_prod(), {}), "DRBD promotes");
  EXPECT_EQ(late.verdict, Prediction::Verdict::not_predicted);
}

TEST(Predict, ResyncFollowsFromWhatIsOutOfSyncAndTheRates) {
  mocks::SyntheticRun run = mocks::kill_prod();
  const Prediction resync = prediction(report_of(run, {}), "redundancy after reconnecting");
  EXPECT_EQ(resync.verdict, Prediction::Verdict::as_predicted) << resync.why;
  EXPECT_NEAR(*resync.lower_ms, 40, 1) << "4096 KiB at 100 MiB/s";
  // Planted: a rate at which these 4 MiB alone take ten minutes.
  const Prediction slow =
      prediction(report_of(run, {{"node: prod drbd-options resource r0 disk c-max-rate", "7k"}}),
                 "redundancy after reconnecting");
  EXPECT_EQ(slow.verdict, Prediction::Verdict::sooner);
  EXPECT_FALSE(slow.finding.empty());
}

TEST(Predict, AResyncDoesNotLastUntilKubernetesCallsTheNodeReady) {
  mocks::SyntheticRun run = mocks::kill_prod();
  const Prediction plain = prediction(report_of(run, {}), "redundancy after reconnecting");
  ASSERT_TRUE(plain.measured_upper_ms.has_value());

  mocks::HistoryBuilder more;
  more.history = run.history;
  const double end_s = to_seconds(run.history.events.back().at);
  for (const auto& [at_s, ready] : {std::pair(0.5, "True"), {40, "Unknown"}, {end_s - 1, "True"}})
    more.event(more.source("k8s.nodes"), at_s, kinds::kKubernetesNode,
               Json{{"node", "prod"}, {"ready", ready}}.dump());
  run.history = more.finish();
  run.cluster.service.value().pods = PodSelection{.selector = "app=cloud"};
  const Prediction in_pods = prediction(report_of(run, {}), "redundancy after reconnecting");
  EXPECT_EQ(in_pods.measured_lower_ms, plain.measured_lower_ms);
  EXPECT_EQ(in_pods.measured_upper_ms, plain.measured_upper_ms);
}

// 4096 KiB, connected again for at most 17.4 s.
TEST(Predict, WithoutAPlanAheadAResyncRunsAtItsFixedRate) {
  const auto resync = [](const char* fixed_rate) {
    return prediction(
        report_of(mocks::kill_prod(),
                  {{"node: prod drbd-options resource r0 disk c-plan-ahead", "0"},
                   {"node: prod drbd-options resource r0 disk c-max-rate", "7k"},
                   {"node: prod drbd-options resource r0 disk resync-rate", fixed_rate}}),
        "redundancy after reconnecting");
  };
  EXPECT_EQ(resync("4096k").lower_ms, 1000);
  EXPECT_EQ(resync("4096k").verdict, Prediction::Verdict::as_predicted);
  EXPECT_EQ(resync("100k").verdict, Prediction::Verdict::sooner);
  EXPECT_FALSE(resync("4096k").upper_ms) << "nothing bounds it from below";
}

constexpr const char* kTaintManager = "NoExecuteTaintManager is deleting pod cloud/opencloud";

mocks::SyntheticRun with_kubernetes(double not_ready_s, double evicted_s,
                                    const std::string& evicts = kTaintManager) {
  Failover plan;
  plan.answers_s = 80;
  mocks::SyntheticRun run = mocks::failover(plan);
  mocks::HistoryBuilder more;
  more.history = run.history;
  more.run_event(0.1, kinds::kVersions, R"({"k3s@load":"v1.28.4+k3s1"})");
  more.journal("load", not_ready_s, "", "", "Node prod status is now: NodeNotReady");
  more.journal(
      "load", not_ready_s - 5, "", "",
      R"(I1224 1 taint_eviction.go:1] \"Starting\" controller=\"taint-eviction-controller\")");
  more.journal("load", evicted_s, "", "", evicts);
  run.history = more.finish();
  return run;
}

TEST(Predict, KubernetesGraceAndToleration) {
  const Environment quick{{"kubernetes: load default-unreachable-toleration-seconds", "10"}};
  const RunReport report = report_of(with_kubernetes(61, 72), quick);
  EXPECT_EQ(prediction(report, "Kubernetes notices").verdict, Prediction::Verdict::as_predicted);
  EXPECT_EQ(prediction(report, "Kubernetes evicts").verdict, Prediction::Verdict::as_predicted);
  const RunReport newer = report_of(
      with_kubernetes(61, 72,
                      R"(I1224 1 taint_eviction.go:1] \"Deleting pod\" )"
                      R"(controller=\"taint-eviction-controller\" pod=\"cloud/opencloud\")"),
      quick);
  EXPECT_EQ(prediction(newer, "Kubernetes evicts").verdict, Prediction::Verdict::as_predicted);
  // Planted: noticed far too late for 40 s, and evicted long before 300 s.
  const RunReport odd = report_of(with_kubernetes(75, 79), {});
  EXPECT_EQ(prediction(odd, "Kubernetes notices").verdict, Prediction::Verdict::later);
  EXPECT_EQ(prediction(odd, "Kubernetes evicts").verdict, Prediction::Verdict::sooner);
}

TEST(Predict, NothingIsMeasuredAcrossTheStartOfAnotherFault) {
  mocks::SyntheticRun run = mocks::failover();
  mocks::HistoryBuilder more;
  more.history = run.history;
  const std::string what = R"({"fault":"node.freeze","node":"load","index":1)";
  more.run_event(22, kinds::kFaultIntended, what + "}");
  more.run_event(23, kinds::kFaultApplied, what + "}");
  more.run_event(24, kinds::kFaultConfirmed, what + R"(,"effect_from_ns":23000000000})");
  run.history = more.finish();
  const Prediction notice = prediction(report_of(run, kPingEverySecond), "DRBD notices");
  EXPECT_EQ(notice.verdict, Prediction::Verdict::not_measured);
  EXPECT_EQ(notice.why.id, Msg::pred_other_fault);
}

TEST(Predict, APodThatWentBeforeKubernetesNoticedWasNotEvictedTooSoon) {
  const Prediction evicts = prediction(report_of(with_kubernetes(61, 40), {}), "Kubernetes evicts");
  EXPECT_EQ(evicts.verdict, Prediction::Verdict::not_measured);
  EXPECT_EQ(evicts.why.id, Msg::pred_pod_earlier);
}

mocks::SyntheticRun killed_unit(double started_s, const std::string& restart) {
  Failover plan;
  plan.stream = false;
  plan.answers_s = started_s + 0.5;
  plan.started_s = started_s;
  mocks::SyntheticRun run = mocks::failover(plan);
  for (Event& event : run.history.events)
    if (event.kind.rfind("fault.", 0) == 0)
      event.text.replace(event.text.find("node.power-off"), 14, "unit.kill");
  mocks::HistoryBuilder more;
  more.history = run.history;
  more.run_event(0.2, kinds::kSettings,
                 R"({"unit: prod apache2.service Restart":")" + restart +
                     R"(","unit: prod apache2.service RestartUSec":"2s",)" +
                     R"("unit: prod apache2.service TimeoutStartUSec":"1min 30s"})");
  run.history = more.finish();
  return run;
}

TEST(Predict, AUnitIsStartedAgainAfterRestartSec) {
  const std::string name = "systemd starts the unit again";
  EXPECT_EQ(prediction(report_of(killed_unit(22.1, "always"), {}), name).verdict,
            Prediction::Verdict::as_predicted);
  EXPECT_EQ(prediction(report_of(killed_unit(20.5, "always"), {}), name).verdict,
            Prediction::Verdict::sooner);
  const Prediction no = prediction(report_of(killed_unit(22.1, "no"), {}), name);
  EXPECT_EQ(no.verdict, Prediction::Verdict::not_predicted);
  EXPECT_THAT(no.why, HasSubstr("Restart=no"));
}

}  // namespace
}  // namespace ernstfall
