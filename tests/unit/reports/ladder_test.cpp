// ladder_test: what a step brought, from the runs before and after it.
#include "reports/analysis/ladder/ladder.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/render.h"
#include "tests/mocks/synthetic_assessment.h"
#include "tests/unit/reports/assessment_testing.h"

namespace ernstfall::ladder_test {
namespace {

using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

AssessedRun power_cut(double outage_s, double upload_ms = 200) {
  AssessedRun run = mocks::quiet_run({NeedKind::data_power, "prod", {}}, mocks::homelab_cluster());
  mocks::outage(run, RecoveredBy::itself, outage_s * 1000, outage_s * 1000);
  ProbeLatency& latency = run.run.report.latencies.emplace_back();
  latency.probe = "webdav.write";
  latency.before.p50 = {upload_ms, upload_ms};
  return run;
}

AssessedRun ended_by_test(double outage_s, double held_s) {
  AssessedRun run = power_cut(outage_s);
  run.run.report.rto.ended_by_test_ms = held_s * 1000;
  return run;
}

AssessedRun losing(AssessedRun run) {
  run.run.report.rpo.lost = 40;
  run.run.report.rpo.seconds = 30;
  return run;
}

Rung judged(const AssessedRun& before, const AssessedRun& after) {
  Rung rung;
  rung.step.remedy.name = rung.folder = "step";
  rung.step.remedy.title = {"A <step>", "Ein Schritt"};
  judge_rung(rung, {before}, {after});
  return rung;
}

TEST(Ladder, OnlyAClearDifferenceCounts) {
  EXPECT_EQ(judged(power_cut(30), power_cut(15)).state, RungState::helps);
  EXPECT_EQ(judged(power_cut(30), power_cut(25)).state, RungState::nothing);
  EXPECT_EQ(judged(power_cut(2), power_cut(0.5)).state, RungState::nothing);
  EXPECT_EQ(judged(power_cut(15), power_cut(30)).state, RungState::worse);
  EXPECT_EQ(judged(power_cut(30), power_cut(30, 2000)).state, RungState::worse);
}

TEST(Ladder, AStepIsNotChargedWithTheSlowUploadsOfAnEarlierOne) {
  AssessedRun first = power_cut(30, 40);
  first.run.folder = "as-it-is/1";
  AssessedRun durable = power_cut(30, 240);
  durable.run.folder = "durable/1";
  durable.run.report.scenario = "another";
  Rung rung;
  judge_rung(rung, {first, durable}, {power_cut(30, 240)});
  EXPECT_EQ(rung.upload_before_ms, 240);
  EXPECT_EQ(rung.state, RungState::nothing);
}

TEST(Ladder, OneRunWithSlowUploadsIsNoPrice) {
  AssessedRun slow = power_cut(30, 500);
  slow.run.report.scenario = "another";
  Rung rung;
  judge_rung(rung, {power_cut(30, 150)}, {power_cut(30, 160), slow});
  EXPECT_EQ(rung.upload_ms, 330);
  EXPECT_EQ(rung.upload, Change::same);
  judge_rung(rung, {power_cut(30, 150)}, {power_cut(30, 400), slow});
  EXPECT_EQ(rung.upload, Change::worse);
}

TEST(Ladder, SparingUploadsASecondOutageHelps) {
  AssessedRun twice = power_cut(30);
  twice.run.report.impacts.emplace_back().uploads = {55e3, 55e3, true};
  EXPECT_EQ(judged(twice, power_cut(25)).state, RungState::helps);
}

TEST(Ladder, HowLongTheTestHeldItsFaultIsNoGain) {
  EXPECT_EQ(judged(ended_by_test(100, 95), ended_by_test(50, 45)).state, RungState::nothing);
  EXPECT_EQ(judged(ended_by_test(50, 45), power_cut(40)).state, RungState::helps);
  EXPECT_EQ(judged(ended_by_test(50, 45), power_cut(70)).faults[0].outage, Change::unknown);
}

TEST(Ladder, HarmOutweighsAnyGain) {
  AssessedRun unsafe = power_cut(5);
  unsafe.run.report.cluster_class = ClusterClass::unsafe;
  AssessedRun dirty = power_cut(5);
  dirty.run.report.verdict = RunVerdict::dirty;
  for (const AssessedRun& after : {unsafe, dirty, losing(power_cut(5))}) {
    Ladder ladder;
    ladder.rungs = {judged(power_cut(60), after)};
    EXPECT_EQ(ladder.rungs[0].state, RungState::harms);
    EXPECT_EQ(exit_code_for(ladder), ExitCode::violated);
    EXPECT_THAT(render_instructions(ladder, Language::english), Not(HasSubstr("## 1.")));
  }
}

TEST(Ladder, WhatWasNotMeasuredIsNoGainAndNoNothing) {
  AssessedRun unread = power_cut(30);
  unread.run.report.rpo.unaudited = 3;
  EXPECT_EQ(judged(losing(power_cut(30)), unread).state, RungState::unclear);
  AssessedRun inconclusive = power_cut(5);
  inconclusive.run.report.aborted = "stopped";
  inconclusive.run.report.verdict = RunVerdict::inconclusive;
  EXPECT_EQ(judged(power_cut(30), inconclusive).state, RungState::unclear);
}

TEST(Ladder, ABarWithTheSameMinutesNamesTheOutageThatGotShorter) {
  Ladder ladder;
  ladder.start = assessment_testing::assess(mocks::homelab_runs());
  ladder.rungs = {judged(power_cut(55), power_cut(23))};
  ladder.rungs[0].assessment = ladder.start;
  EXPECT_THAT(render(ladder, {Format::html}), HasSubstr("55.0 s → 23.0 s"));
}

TEST(Ladder, ThePageShowsThePriceBesideTheGainAndWhereTheStepsEnd) {
  Ladder ladder;
  ladder.target_ms = 60'000;
  ladder.start = assessment_testing::assess(mocks::homelab_runs());
  ladder.rungs = {judged(losing(power_cut(30)), power_cut(30, 2000))};
  EXPECT_EQ(exit_code_for(ladder), ExitCode::inconclusive);
  ladder.end = ladder.start;
  EXPECT_EQ(exit_code_for(ladder), ExitCode::violated);
  ladder.end = assessment_testing::assess(mocks::recovering_runs());
  EXPECT_EQ(exit_code_for(ladder), ExitCode::pass);
  EXPECT_THAT(render(ladder, {Format::html}),
              AllOf(HasSubstr("A &lt;step&gt;"), HasSubstr("helps, at a price"),
                    HasSubstr("2000 ms (before: 200 ms)"), HasSubstr("before: the last 30.0 s"),
                    HasSubstr("without them it is BACKUP-LIKE")));
  ladder.rungs[0].step.scripts = {{"prod", "1-prod-a.sh", ""}};
  EXPECT_THAT(render_instructions(ladder, Language::english),
              AllOf(HasSubstr("## 1."), HasSubstr("`sh step/step.sh apply`"),
                    HasSubstr("`sh step/step.sh undo`")));
  EXPECT_THAT(render(ladder, {Format::markdown, Language::german}), HasSubstr("Ein Schritt"));
}

}  // namespace
}  // namespace ernstfall::ladder_test
