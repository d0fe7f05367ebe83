// plan_test: what a step brought, from the runs before and after it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/plan/plan_report.h"
#include "reports/render.h"
#include "tests/mocks/synthetic_assessment.h"
#include "tests/unit/analysis/assess/assessment_testing.h"

namespace ernstfall::plan_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

MadeUpRun power_cut(double outage_s, double upload_ms = 200) {
  MadeUpRun run = mocks::quiet_run({NeedKind::data_power, "prod", {}}, mocks::homelab_cluster());
  mocks::outage(run, RecoveredBy::itself, outage_s * 1000, outage_s * 1000);
  ProbeLatency& latency = run.report.latencies.emplace_back();
  latency.probe = "webdav.write";
  latency.before.p50 = {upload_ms, upload_ms};
  return run;
}

MadeUpRun ended_by_test(double outage_s, double held_s) {
  MadeUpRun run = power_cut(outage_s);
  run.report.rto.ended_by_test_ms = held_s * 1000;
  return run;
}

MadeUpRun losing(MadeUpRun run) {
  run.report.rpo.lost = 40;
  run.report.rpo.seconds = 30;
  return run;
}

MadeUpRun noticed_within(double drbd_s, MadeUpRun run) {
  Prediction& notice = run.report.predictions.emplace_back();
  notice.name = Msg::pred_drbd;
  notice.upper_ms = drbd_s * 1000;
  return run;
}

MadeUpRun with_eviction(std::optional<double> measured_ms, MadeUpRun run) {
  Prediction& eviction = run.report.predictions.emplace_back();
  eviction.name = Msg::pred_evicts;
  eviction.measured_upper_ms = measured_ms;
  return run;
}

PlanStep judged(const MadeUpRun& before, const MadeUpRun& after) {
  PlanStep planned;
  planned.step.remedy.name = planned.folder = "step";
  planned.step.remedy.title = {"A <step>", "Ein Schritt"};
  judge_plan_step(planned, rows_of({before}), rows_of({after}));
  return planned;
}

TEST(PlanReport, OnlyAClearDifferenceCounts) {
  EXPECT_EQ(judged(power_cut(30), power_cut(15)).state, StepState::helps);
  EXPECT_EQ(judged(power_cut(30), power_cut(25)).state, StepState::nothing);
  EXPECT_EQ(judged(power_cut(2), power_cut(0.5)).state, StepState::nothing);
  EXPECT_EQ(judged(power_cut(15), power_cut(30)).state, StepState::worse);
  EXPECT_EQ(judged(power_cut(30), power_cut(30, 2000)).state, StepState::worse);
}

TEST(PlanReport, TimesWhoseBoundsOverlapAreTheSame) {
  MadeUpRun vague = power_cut(4);
  vague.report.rto.upper_ms = 12'000;
  EXPECT_EQ(judged(power_cut(11), vague).state, StepState::nothing);
  EXPECT_EQ(judged(vague, power_cut(11)).state, StepState::nothing);
  EXPECT_EQ(judged(power_cut(20), vague).state, StepState::helps);
}

// A placebo on a twin had these two outages, while DRBD noticed the cut after 13 s in both runs.
TEST(PlanReport, TheMomentOfTheFaultIsNeitherGainNorPrice) {
  const MadeUpRun lucky = noticed_within(24.75, power_cut(6.9));
  const MadeUpRun unlucky = noticed_within(24.75, power_cut(11.8));
  EXPECT_EQ(judged(unlucky, lucky).state, StepState::nothing);
  PlanReport report;
  report.steps = {judged(lucky, unlucky)};
  EXPECT_EQ(report.steps[0].state, StepState::nothing);
  EXPECT_THAT(render(report, {Format::html}), HasSubstr("can make a difference of 24.8 s"));

  const MadeUpRun slow = noticed_within(24.75, power_cut(40));
  EXPECT_EQ(judged(slow, lucky).state, StepState::helps);
  report.steps = {judged(lucky, slow)};
  EXPECT_EQ(report.steps[0].state, StepState::worse);
  EXPECT_THAT(render(report, {Format::html}), Not(HasSubstr("can make a difference")));
}

TEST(PlanReport, ASmallDifferenceCountsWhereTheTimersHaveChangedTheSameWay) {
  const auto run = [](double drbd_s, double outage_s) {
    return noticed_within(drbd_s, power_cut(outage_s));
  };
  EXPECT_EQ(judged(run(23, 12), run(7, 4)).state, StepState::helps);
  EXPECT_EQ(judged(run(7, 4), run(23, 12)).state, StepState::worse);
  EXPECT_EQ(judged(run(23, 2), run(7, 6)).state, StepState::nothing);
  EXPECT_EQ(judged(run(7, 6), run(23, 2)).state, StepState::nothing);
}

TEST(PlanReport, OnlyTimersThatUsersWaitedForHideADifference) {
  const auto state = [](std::optional<double> evicted_ms) {
    return judged(with_eviction(evicted_ms, power_cut(36)),
                  with_eviction(evicted_ms, power_cut(22)))
        .state;
  };
  EXPECT_EQ(state(7000), StepState::nothing);
  EXPECT_EQ(state(std::nullopt), StepState::helps);
  EXPECT_EQ(
      judged(noticed_within(23, ended_by_test(60, 45)), noticed_within(23, ended_by_test(50, 45)))
          .state,
      StepState::helps);
}

TEST(PlanReport, ALuckyReconnectIsNoGainButAShorterResyncIs) {
  const auto restored_after = [](double ms) {
    MadeUpRun run = power_cut(8);
    run.report.rto.redundancy_ms = Bounds{20'000 + ms, 20'000 + ms, 20'000};
    return run;
  };
  EXPECT_EQ(judged(restored_after(9000), restored_after(2000)).state, StepState::nothing);
  EXPECT_EQ(judged(restored_after(40'000), restored_after(9000)).state, StepState::helps);
}

TEST(PlanReport, AStepIsNotChargedWithTheSlowUploadsOfAnEarlierOne) {
  MadeUpRun first = power_cut(30, 40);
  first.folder = "as-it-is/1";
  MadeUpRun durable = power_cut(30, 240);
  durable.folder = "durable/1";
  durable.report.scenario = "another";
  PlanStep planned;
  judge_plan_step(planned, rows_of({first, durable}), rows_of({power_cut(30, 240)}));
  EXPECT_EQ(planned.upload_before_ms, 240);
  EXPECT_EQ(planned.state, StepState::nothing);
}

TEST(PlanReport, OneRunWithSlowUploadsIsNoPrice) {
  MadeUpRun slow = power_cut(30, 500);
  slow.report.scenario = "another";
  PlanStep planned;
  judge_plan_step(planned, rows_of({power_cut(30, 150)}), rows_of({power_cut(30, 160), slow}));
  EXPECT_EQ(planned.upload_ms, 330);
  EXPECT_EQ(planned.upload, Change::same);
  judge_plan_step(planned, rows_of({power_cut(30, 150)}), rows_of({power_cut(30, 400), slow}));
  EXPECT_EQ(planned.upload, Change::worse);
}

TEST(PlanReport, SparingUploadsASecondOutageHelps) {
  MadeUpRun twice = power_cut(30);
  OutageResult& second = twice.report.outages.emplace_back();
  second.number = 2;
  second.lower_ms = second.upper_ms = 25e3;
  second.outage_observed = true;
  second.followed = OutageOrigin::resync;
  EXPECT_EQ(judged(twice, power_cut(25)).state, StepState::helps);
}

TEST(PlanReport, HowLongTheTestHeldItsFaultIsNoGain) {
  EXPECT_EQ(judged(ended_by_test(100, 95), ended_by_test(50, 45)).state, StepState::nothing);
  EXPECT_EQ(judged(ended_by_test(50, 45), power_cut(40)).state, StepState::helps);
  EXPECT_EQ(judged(ended_by_test(50, 45), power_cut(70)).faults[0].outage, Change::unknown);
}

TEST(PlanReport, HarmOutweighsAnyGain) {
  MadeUpRun unsafe = power_cut(5);
  unsafe.report.cluster_class = ClusterClass::unsafe;
  MadeUpRun dirty = power_cut(5);
  dirty.report.verdict = RunVerdict::dirty;
  for (const MadeUpRun& after : {unsafe, dirty, losing(power_cut(5))}) {
    PlanReport report;
    report.steps = {judged(power_cut(60), after)};
    EXPECT_EQ(report.steps[0].state, StepState::harms);
    EXPECT_EQ(exit_code_for(report), ExitCode::violated);
    EXPECT_THAT(render_instructions(report, Language::english), Not(HasSubstr("## 1.")));
  }
}

TEST(PlanReport, WhatWasNotMeasuredIsNoGainAndNoNothing) {
  MadeUpRun unread = power_cut(30);
  unread.report.rpo.unaudited = 3;
  EXPECT_EQ(judged(losing(power_cut(30)), unread).state, StepState::unclear);
  MadeUpRun inconclusive = power_cut(5);
  inconclusive.report.aborted = "stopped";
  inconclusive.report.verdict = RunVerdict::inconclusive;
  EXPECT_EQ(judged(power_cut(30), inconclusive).state, StepState::unclear);
}

TEST(PlanReport, ABarWithTheSameMinutesNamesTheOutageThatGotShorter) {
  PlanReport report;
  report.start = assessment_testing::assess(mocks::homelab_runs());
  report.steps = {judged(power_cut(55), power_cut(23))};
  report.steps[0].assessment = report.start;
  EXPECT_THAT(render(report, {Format::html}), HasSubstr("55.0 s → 23.0 s"));
}

TEST(PlanReport, ThePageShowsThePriceBesideTheGainAndWhereTheStepsEnd) {
  PlanReport report;
  report.target_ms = 60'000;
  report.start = assessment_testing::assess(mocks::homelab_runs());
  report.steps = {judged(losing(power_cut(30)), power_cut(30, 2000))};
  EXPECT_EQ(exit_code_for(report), ExitCode::inconclusive);
  report.end = report.start;
  EXPECT_EQ(exit_code_for(report), ExitCode::violated);
  report.end = assessment_testing::assess(mocks::recovering_runs());
  EXPECT_EQ(exit_code_for(report), ExitCode::pass);
  EXPECT_THAT(render(report, {Format::html}),
              AllOf(HasSubstr("A &lt;step&gt;"), HasSubstr("helps, with side effects"),
                    HasSubstr("2000 ms (before: 200 ms)"), HasSubstr("before: the last 30.0 s"),
                    HasSubstr("without them it is BACKUP-LIKE")));
  report.steps[0].step.scripts = {{"prod", "1-prod-a.sh", ""}};
  EXPECT_THAT(render_instructions(report, Language::english),
              AllOf(HasSubstr("## 1."), HasSubstr("`sh step/step.sh apply`"),
                    HasSubstr("`sh step/step.sh undo`")));
  EXPECT_THAT(render(report, {Format::markdown, Language::german}), HasSubstr("Ein Schritt"));
}

TEST(PlanReport, GivesTheDowntimeThatIsExpectedUntilOneIsMeasured) {
  PlanReport report;
  report.steps = {judged(power_cut(30), power_cut(15))};
  PlanStep& planned = report.steps[0];
  const auto expect_everywhere = [&report](const char* words) {
    for (const std::string& text :
         {render(report, {Format::console}), render(report, {Format::html}),
          render_instructions(report, Language::english)})
      EXPECT_THAT(text, HasSubstr(words));
  };
  expect_everywhere("none expected");
  planned.step.remedy.restarts_pod = true;
  expect_everywhere("pod restarts");
  planned.step.remedy.stops_service = true;
  expect_everywhere("service stops");
  planned.downtime = OutageValue{41'000, 41'000, true};
  expect_everywhere("41.0 s");
  EXPECT_THAT(render_json(report, {}), AllOf(HasSubstr("service-stops"), HasSubstr("41000")));
  planned.downtime = OutageValue{0, 0};
  expect_everywhere("none noticed");
  planned.downtime = OutageValue();
  EXPECT_THAT(render_instructions(report, Language::english), HasSubstr("health page: unknown"));
}

}  // namespace
}  // namespace ernstfall::plan_test
