// rehearsal_test: from the recorded steps to a verdict and a level of evidence.
#include "harness/analysis/verdict/rehearsal.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/foundation/core/json.h"
#include "tests/mocks/history_builder.h"

namespace ernstfall::rehearsal_test {
namespace {

using ::testing::HasSubstr;

// Every step passes, except `odd`. Without a verdict it was never recorded.
RehearsalResult rehearsed(const std::string& odd, const std::string& verdict, bool wanted = true) {
  mocks::HistoryBuilder out;
  for (const char* step : {"generation", "verify", "blocks", "copy", "mount", "service", "files",
                           "path", "pod", "way", "fsck"}) {
    nlohmann::json fields{{"node", "mirror"}, {"step", step}, {"what", step}};
    fields.update(step == odd ? nlohmann::json{{"verdict", verdict}, {"wanted", wanted}}
                              : nlohmann::json{{"verdict", "pass"}, {"took_ns", 2'000'000}});
    if (step != odd || !verdict.empty()) out.run_event(1, kinds::kRehearsalStep, fields.dump());
  }
  out.run_event(2, kinds::kRehearsalStep,
                R"({"node": "other", "step": "fsck", "verdict": "fail"})");
  RunFacts facts;
  facts.faults.emplace_back().traits = {FaultTrait::rehearsal};
  facts.faults.back().node = "mirror";
  return judge_rehearsals(out.finish(), facts, {}).at(0);
}

TEST(RehearsalVerdict, PassesWithoutAnOnlineVerify) {
  const RehearsalResult result = rehearsed("verify", "unknown");
  EXPECT_EQ(result.verdict, Verdict::pass);
  EXPECT_EQ(result.evidence_level, 4);
  EXPECT_EQ(result.service_up_ms, 2);
  EXPECT_THAT(result.summary.english(), HasSubstr("mirror could have taken over"));
}

TEST(RehearsalVerdict, AnyDefectFailsItAndEndsTheEvidence) {
  const std::map<std::string, int> levels{{"generation", 0}, {"blocks", 2}, {"mount", 3},
                                          {"files", 3},      {"fsck", 3},   {"service", 4}};
  for (const auto& [step, level] : levels) {
    EXPECT_EQ(rehearsed(step, "fail").verdict, Verdict::fail) << step;
    EXPECT_EQ(rehearsed(step, "fail").evidence_level, level) << step;
  }
}

TEST(RehearsalVerdict, TheWayToTheStandbyCountsUnlessItIsSwitchedOff) {
  for (const char* step : {"path", "pod", "way"}) {
    EXPECT_EQ(rehearsed(step, "fail").verdict, Verdict::fail) << step;
    EXPECT_EQ(rehearsed(step, "unknown").verdict, Verdict::unknown) << step;
  }
  const RehearsalResult without = rehearsed("pod", "unknown", false);
  EXPECT_EQ(without.verdict, Verdict::pass);
  EXPECT_EQ(without.not_covered.at(0), "test pod");
  EXPECT_EQ(without.only_read.back(), "user's path");
}

TEST(RehearsalVerdict, ClaimsNoMoreThanWasRead) {
  const RehearsalResult result = rehearsed("blocks", "unknown");
  EXPECT_EQ(result.verdict, Verdict::pass);
  EXPECT_EQ(result.evidence_level, 2);
  EXPECT_THAT(result.summary.english(), HasSubstr("; blocks"));
  EXPECT_THAT(rehearsed("blocks", "").summary.english(), HasSubstr("files were not compared"));
}

TEST(RehearsalVerdict, ARequiredStepThatIsMissingIsNoPass) {
  for (const char* step : {"copy", "mount", "files", "service", "fsck"})
    for (const char* verdict : {"", "unknown"})
      EXPECT_EQ(rehearsed(step, verdict).verdict, Verdict::unknown) << step;
}

TEST(RehearsalVerdict, WithoutTheServiceItClaimsOnlyTheData) {
  const RehearsalResult result = rehearsed("service", "unknown", false);
  EXPECT_EQ(result.verdict, Verdict::pass);
  EXPECT_THAT(result.summary.english(), HasSubstr("the service was not tried"));
}

}  // namespace
}  // namespace ernstfall::rehearsal_test
