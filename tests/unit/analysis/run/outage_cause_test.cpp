// outage_cause_test: time after a pod's start that is slow or unexplained, and the share of pods in a prediction.
#include <gmock/gmock.h>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/analysis/run/stages.h"
#include "harness/execution/path/forecast.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/json_fields.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"
#include "probes/between_slots.h"
#include "tests/mocks/synthetic_takeover.h"

namespace ernstfall {
namespace {

// prod loses power at 20 s, a new pod is Ready on mirror at 35 s, and users are served at 80 s.
class OutageCause : public testing::Test {
 protected:
  OutageCause() {
    out_.history = std::move(run_.history);
    out_.run_event(0.3, kinds::kVersions, R"({"k3s@load":"v1.36.3+k3s1"})");
    ServiceConfig& service = run_.cluster.service.emplace();
    service.url = "https://cloud.example/";
    service.pods = PodSelection{"default", "app=cloud"};
    for (const auto& [at_s, node] : {std::pair{1, "prod"}, {35, "mirror"}})
      out_.event(
          out_.source("k8s.pods"), at_s, kinds::kKubernetesPod,
          fmt::format(
              R"({{"pod":"default/{0}","uid":"{0}","node":"{0}","service":true,"phase":"Running","ready":true}})",
              node));
  }
  void health_page_answers() {
    for (int at_s = 1; at_s < 139; ++at_s)
      out_.sample(out_.source("http.get", "", 1, 2), at_s * kNsPerSecond, kNsPerSecond / 10,
                  at_s < 20 || at_s > 35 ? Outcome::ok : Outcome::failed);
  }
  void uploads_time_out() {
    for (Sample& sample : out_.history.samples)
      if (sample.outcome == Outcome::failed) sample.ended = sample.scheduled + (2 * kNsPerSecond);
  }
  // From 25 s to 85 s the slots are held back, as they are for a slow service.
  void ask_between_slots() {
    const SourceId slots = out_.history.find_source("webdav.write")->id;
    const SourceId between = out_.source("webdav.write.between");
    out_.history.sources[between].kind = kBetweenSlots;
    std::vector<Sample> asked;
    for (Sample& sample : out_.history.samples) {
      if (sample.source != slots || sample.scheduled < 25 * kNsPerSecond ||
          sample.scheduled > 85 * kNsPerSecond)
        continue;
      asked.push_back(sample);
      asked.back().source = between;
      sample.outcome = Outcome::held_back;
    }
    std::ranges::copy(asked, std::back_inserter(out_.history.samples));
  }
  AssembleInput input() {
    run_.history = out_.finish();
    return {run_.history, run_.cluster, run_.scenario, 71, false, "", std::nullopt};
  }
  RehearsalResult predicted(const PodFailover& pods) {
    out_.run_event(0.2, kinds::kPath, OrderedJson{{"failover", json_of(pods)}}.dump());
    RehearsalResult rehearsal;
    rehearsal.verdict = Verdict::pass;
    rehearsal.mounted_ms = 1000;
    rehearsal.service_up_ms = 2000;
    predict_failover(rehearsal, input());
    return rehearsal;
  }

  mocks::SyntheticRun run_ = mocks::failover({.answers_s = 80});
  mocks::HistoryBuilder out_;
};

TEST_F(OutageCause, ErrorsAfterEveryHopIsBackAreUnexplained) {
  health_page_answers();
  const RunReport report = assemble(input());
  EXPECT_THAT(report.why.english(), testing::ContainsRegex("4[45]\\.. s that are unexplained"));
  EXPECT_FALSE(report.path.slow_from);
}

TEST_F(OutageCause, TimeoutsBesideAHealthPageThatAnswersAreSlowness) {
  uploads_time_out();
  health_page_answers();
  const RunReport report = assemble(input());
  EXPECT_THAT(report.why.english(), testing::HasSubstr("the health page answered, while"));
  EXPECT_THAT(report.why.english(), testing::Not(testing::HasSubstr("unexplained")));
  EXPECT_NEAR(to_ms(report.path.slow_from.value_or(0)), 36'000, 1000);
}

TEST_F(OutageCause, RequestsBetweenTheSlotsCountWhereverTheOutageIsTold) {
  uploads_time_out();
  ask_between_slots();
  health_page_answers();
  const RunReport report = assemble(input());
  EXPECT_NEAR(to_ms(report.path.slow_from.value_or(0)), 36'000, 1000);
  EXPECT_EQ(report.impacts.at(0).uploads.lower_ms, report.rto.lower_ms);
  EXPECT_EQ(report.impacts.at(0).uploads.upper_ms, report.rto.upper_ms);
}

TEST_F(OutageCause, APodThatOnlyTheRepairTookAwayIsNotTheCause) {
  uploads_time_out();
  health_page_answers();
  out_.run_event(70, kinds::kOperatorRepair, R"({"step":"restart","node":"load","state":"begin"})");
  for (const auto& [at_s, is_ready] : {std::pair{71, false}, {79, true}}) {
    const Json pod{{"pod", "default/mirror"}, {"uid", "mirror"},    {"node", "mirror"},
                   {"service", true},         {"phase", "Running"}, {"ready", is_ready}};
    out_.event(out_.source("k8s.pods"), at_s, kinds::kKubernetesPod, pod.dump());
  }
  const RunReport report = assemble(input());
  ASSERT_EQ(report.rto.recovered_by, RecoveredBy::repair);
  EXPECT_FALSE(report.path.cause);
  EXPECT_THAT(report.why.english(), testing::Not(testing::HasSubstr("last hop")));
  EXPECT_THAT(report.why.english(), testing::ContainsRegex("last 3[34]\\.. s before the repair"));
  EXPECT_EQ(report.path.first_advice.id, Msg::next_hang);
}

TEST_F(OutageCause, TheStartEndsWithThePagesAnswerEvenIfNoPodIsReadyYet) {
  Event ready = out_.history.events.back();
  ready.at = 78 * kNsPerSecond;
  std::string& running = out_.history.events.back().text;
  running.replace(running.rfind("true"), 4, "false");
  out_.history.events.push_back(ready);
  health_page_answers();
  const RunReport report = assemble(input());
  for (const PhaseSpan& phase : report.phases)
    EXPECT_TRUE(phase.governed_by.id != Msg::gov_application || phase.end < 37 * kNsPerSecond)
        << to_ms(phase.end);
  EXPECT_THAT(report.why.english(), testing::HasSubstr("unexplained"));
}

TEST(IsolatedNode, ItsPodWaitsForTheUndoAndDoesNotStart) {
  mocks::SyntheticRun run = mocks::failover({.answers_s = 110, .stream = false, .journal = false});
  mocks::HistoryBuilder out;
  out.history = std::move(run.history);
  for (Event& event : out.history.events)
    event.text = replace_all(event.text, "node.power-off", "net.isolate");
  out.run_event(0.3, kinds::kVersions, R"({"k3s@load":"v1.36.3+k3s1"})");
  ServiceConfig& service = run.cluster.service.emplace();
  service.url = "https://cloud.example/";
  service.pods = PodSelection{"default", "app=cloud"};
  for (const auto& [at_s, is_ready] : {std::pair{1, true}, {60, false}, {92, true}}) {
    const Json pod{{"pod", "default/cloud"}, {"uid", "1"},         {"node", "prod"},
                   {"service", true},        {"phase", "Running"}, {"ready", is_ready}};
    out.event(out.source("k8s.pods"), at_s, kinds::kKubernetesPod, pod.dump());
  }
  run.history = out.finish();
  const RunReport report =
      assemble({run.history, run.cluster, run.scenario, 71, false, "", std::nullopt});

  const auto ready = std::ranges::find(report.phases, &step::kPathWhole, &PhaseSpan::until);
  ASSERT_NE(ready, report.phases.end());
  EXPECT_EQ(ready->governed_by.id, Msg::gov_fault);
  const auto answers = std::ranges::find(report.phases, &step::kAnswers, &PhaseSpan::until);
  ASSERT_NE(answers, report.phases.end());
  EXPECT_EQ(answers->governed_by.id, Msg::gov_unexplained) << "the fault was over by then";
  EXPECT_THAT(report.why.english(), testing::Not(testing::HasSubstr("starting the service")));
}

// The service is back at 33 s, the undo begins at 90 s, and redundancy is back at 125 s.
Text what_governs(const StepType& step, const std::string& fault) {
  mocks::SyntheticRun run = mocks::failover();
  for (Event& event : run.history.events)
    event.text = replace_all(event.text, "node.power-off", fault);
  const RunReport report =
      assemble({run.history, run.cluster, run.scenario, 71, false, "", std::nullopt});
  const auto phase = std::ranges::find(report.phases, &step, &PhaseSpan::until);
  return phase == report.phases.end() ? Text() : phase->governed_by;
}

TEST(GovernedBy, RedundancyThatMostlyWaitedForTheUndoIsNotBlamedOnDrbd) {
  EXPECT_EQ(what_governs(step::kRedundant, "net.isolate").id, Msg::gov_fault);
  EXPECT_EQ(what_governs(step::kRedundant, "node.power-off").id, Msg::gov_drbd)
      << "this phase begins when the power is back";
}

TEST(GovernedBy, TheRestartOfAServiceThatHangsWaitsForSomethingToNoticeIt) {
  EXPECT_EQ(what_governs(step::kStarted, "unit.pause").id, Msg::gov_hang);
  EXPECT_EQ(what_governs(step::kStarted, "unit.kill").id, Msg::gov_systemd);
}

TEST_F(OutageCause, APredictionIncludesTheEviction) {
  const RehearsalResult rehearsal = predicted({8000, 358'000, "Traefik"});
  EXPECT_NEAR(rehearsal.predicted_outage_ms.value_or(0) + 15'000, 360'000, 1);
  EXPECT_THAT(rehearsal.predicted_by.english(), testing::HasSubstr("gives up on Traefik"));
}

TEST_F(OutageCause, APersonWhoPromotesWaitsForOnePingOfDrbd) {
  EXPECT_EQ(predicted({8000, 0, "the pod"}).predicted_outage_ms, 500 + 1000 + 8000 + 2000);
}

TEST_F(OutageCause, AClusterThatPromotesByItselfWaitsUntilDrbdHasNoticed) {
  run_.cluster.takeover_after = std::chrono::seconds(30);
  EXPECT_EQ(predicted({8000, 0, "the pod"}).predicted_outage_ms, 23'062.5 + 1000 + 8000 + 2000);
}

TEST_F(OutageCause, NothingIsPredictedForAFailoverThatCannotSucceed) {
  const RehearsalResult rehearsal = predicted({.blocked = "the image is missing"});
  EXPECT_FALSE(rehearsal.predicted_outage_ms);
  EXPECT_THAT(rehearsal.predicted_by.english(), testing::HasSubstr("the image is missing"));
}

}  // namespace
}  // namespace ernstfall
