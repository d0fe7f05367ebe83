// upgrade_trial_test: from the recorded steps to "go ahead", "stop" or "unknown".
#include "harness/analysis/verdict/upgrade_trial.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/foundation/core/json.h"
#include "tests/mocks/history_builder.h"

namespace ernstfall::upgrade_trial_test {
namespace {

using ::testing::HasSubstr;

// Every step passes in 4 s, except `odd`. Without a verdict it was never recorded.
TrialResult tried(const std::string& odd, const std::string& verdict, bool old_fails = false) {
  mocks::HistoryBuilder out;
  for (const char* step :
       {"generation", "copy", "mount", "fetch", "old", "stock", "stop", "prepare", "new",
        "migration", "contents", "upload", "rollback", "cuts"}) {
    const nlohmann::json fields{{"node", "mirror"},
                                {"step", step},
                                {"what", "its words"},
                                {"not_tried", {"lifecycle"}},
                                {"old_fails", old_fails},
                                {"took_ns", 4'000'000'000},
                                {"verdict", step == odd ? verdict : "pass"}};
    if (step != odd || !verdict.empty()) out.run_event(1, kinds::kRehearsalStep, fields.dump());
  }
  RunFacts facts;
  facts.faults.emplace_back().node = "mirror";
  return judge_trial(out.finish(), facts, {"drbd.rehearse", "mirror", {}});
}

TEST(TrialVerdict, DowntimeIsStopPreparationAndStart) {
  const TrialResult result = tried("", "");
  EXPECT_EQ(result.verdict, Verdict::pass);
  EXPECT_EQ(result.downtime_ms, 12'000);
  EXPECT_THAT(result.summary.english(), HasSubstr("Do not restart it for another 4.0 s"));
  EXPECT_THAT(result.summary.english(), HasSubstr("as far as the test user can see"));
  EXPECT_THAT(result.summary.english(), HasSubstr("were not tried: lifecycle."));
  EXPECT_THAT(result.notes.at(0).english(), HasSubstr("Only the test user's"));
}

TEST(TrialVerdict, ADefectOfTheNewVersionStopsIt) {
  for (const char* step : {"prepare", "new", "migration", "contents", "upload"}) {
    EXPECT_EQ(tried(step, "fail").verdict, Verdict::fail) << step;
    EXPECT_THAT(tried(step, "fail").summary.english(), HasSubstr("its words"));
    EXPECT_EQ(tried(step, "fail").downtime_ms, std::nullopt);
    EXPECT_EQ(tried(step, "").verdict, Verdict::unknown) << step;
    EXPECT_THAT(tried(step, "unknown").notes.at(0).english(), HasSubstr("--room (now 1GiB"));
  }
}

TEST(TrialVerdict, AVersionThatNoLongerSurvivesAPowerCutIsStopped) {
  const TrialResult result = tried("cuts", "fail");
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_EQ(result.summary.english(), "The new version does not survive a power cut: its words");
}

TEST(TrialVerdict, WhatPowerCutsHaveNotShownIsInTheHeadline) {
  const auto caveats = [](const TrialResult& result) {
    EXPECT_EQ(result.verdict, Verdict::pass);
    return trial_caveats(result).front().id;
  };
  EXPECT_EQ(caveats(tried("cuts", "fail", true)), Msg::gate_fails_cuts);
  EXPECT_EQ(caveats(tried("cuts", "unknown")), Msg::gate_no_cuts);
  EXPECT_EQ(caveats(tried("", "")), Msg::gate_one_user);
}

TEST(TrialVerdict, ADefectBeforeTheNewVersionSaysNothingAboutIt) {
  for (const char* step : {"generation", "copy", "mount", "fetch", "old", "stock", "stop"})
    EXPECT_EQ(tried(step, "fail").verdict, Verdict::unknown) << step;
}

TEST(TrialVerdict, AFailedFirstLookNeedsNoCopyAndNoAdviceAboutRoom) {
  for (const auto& [said, verdict] :
       {std::pair{"fail", Verdict::fail}, {"unknown", Verdict::unknown}}) {
    mocks::HistoryBuilder out;
    out.run_event(
        1, kinds::kRehearsalStep,
        nlohmann::json{
            {"node", "mirror"}, {"step", "ahead"}, {"what", "not found"}, {"verdict", said}}
            .dump());
    const TrialResult result = judge_trial(out.finish(), {}, {"drbd.rehearse", "mirror", {}});
    EXPECT_EQ(result.verdict, verdict);
    EXPECT_THAT(result.summary.english(), HasSubstr("not found"));
    EXPECT_THAT(result.notes, testing::IsEmpty());
  }
}

TEST(TrialVerdict, WithoutAProvenRollbackItAsksForABackup) {
  for (const char* verdict : {"fail", "unknown", ""}) {
    const TrialResult result = tried("rollback", verdict);
    EXPECT_EQ(result.verdict, Verdict::pass);
    EXPECT_NE(result.rollback, Verdict::pass);
    EXPECT_THAT(result.summary.english(), HasSubstr("take a backup first"));
  }
}

}  // namespace
}  // namespace ernstfall::upgrade_trial_test
