// drbd_checks_test: single-primary, no-split-brain and converged against planted defects.
#include <gtest/gtest.h>

#include "harness/analysis/verdict/check.h"
#include "harness/analysis/verdict/drbd_timeline.h"
#include "tests/mocks/synthetic_run.h"
#include "tests/unit/analysis/verdict/drbd_testing.h"

namespace ernstfall {
namespace {

using drbd_testing::healthy;
using drbd_testing::judge_drbd;
using mocks::HistoryBuilder;
using mocks::seconds_ns;

// Five minutes in which the run's files are deleted and artefacts are collected: only the nodes'
// clocks are still asked.
void clean_up_slowly(HistoryBuilder& out, double from_s) {
  for (double at = from_s + 10; at < from_s + 300; at += 30) out.clock_answer("prod", at);
}

// A run that came to its end, with the probes stopped at 150 s; a run of before that was recorded
// says so by its last sample alone.
History slow_to_end(bool recorded, double heard_until_s, bool collected = true) {
  HistoryBuilder out;
  out.history = mocks::kill_prod({.attended = true}).history;
  std::erase_if(out.history.events, [&](const Event& e) {
    const bool deaf =
        out.history.sources[e.source].kind == "drbd.state" && e.at > seconds_ns(heard_until_s);
    return deaf || (!collected && e.text == R"({"phase":"collect"})");
  });
  if (recorded) out.run_event(150, kinds::kWatchEnded);
  clean_up_slowly(out, 150);
  return out.finish();
}

TEST(EndOfWatching, LaterSamplesAreNotJudged) {
  for (const char* check : {"single-primary", "no-split-brain", "converged", "availability"})
    for (const bool recorded : {true, false}) {
      const CheckResult result = judge_drbd(check, slow_to_end(recorded, 150), true);
      EXPECT_EQ(result.verdict, Verdict::pass) << check << recorded << ": " << result.message;
    }
}

TEST(EndOfWatching, AStreamThatWasLostBeforeItStaysUnknown) {
  for (const char* check : {"single-primary", "no-split-brain"})
    for (const bool recorded : {true, false}) {
      const CheckResult result = judge_drbd(check, slow_to_end(recorded, 133), true);
      EXPECT_EQ(result.verdict, Verdict::unknown) << check << recorded << ": " << result.message;
    }
}

TEST(EndOfWatching, ProbesThatNobodyStoppedAreMissed) {
  for (const char* check : {"single-primary", "no-split-brain"})
    EXPECT_EQ(judge_drbd(check, slow_to_end(false, 150, false), true).verdict, Verdict::unknown)
        << check;
}

TEST(NoSplitBrain, HealthyPairPasses) {
  EXPECT_EQ(judge_drbd("no-split-brain", healthy().finish()).verdict, Verdict::pass);
}

TEST(NoSplitBrain, HelperCallFails) {
  for (const char* helper : {"split-brain", "initial-split-brain"}) {
    HistoryBuilder out = healthy();
    out.event(out.source("drbd.state", "mirror"), 30, kinds::kDrbdLine,
              std::string("2026-11-23T03:12:36.000000+00:00 call helper name:r0 peer-node-id:0 "
                          "conn-name:peer volume:0 minor:0 helper:") +
                  helper);
    const CheckResult result = judge_drbd("no-split-brain", out.finish());
    EXPECT_EQ(result.verdict, Verdict::fail);
    ASSERT_EQ(result.evidence.size(), 1U);
    EXPECT_EQ(result.evidence[0].source, "drbd.state@mirror");
  }
}

TEST(NoSplitBrain, OtherHelpersAreHarmless) {
  HistoryBuilder out = healthy();
  out.event(out.source("drbd.state", "mirror"), 30, kinds::kDrbdLine,
            "2026-11-23T03:12:36.000000+00:00 call helper name:r0 peer-node-id:0 conn-name:peer "
            "volume:0 minor:0 helper:before-resync-target");
  EXPECT_EQ(judge_drbd("no-split-brain", out.finish()).verdict, Verdict::pass);
}

// mirror is StandAlone from 30 s on, for so long.
HistoryBuilder alone_for(double lasts_s) {
  HistoryBuilder out = healthy();
  out.drbd_connection("mirror", 30, "StandAlone", "Unknown");
  out.drbd_connection("mirror", 30 + lasts_s, "Connecting", "");
  out.drbd_connection("mirror", 31 + lasts_s, "Connected", "Primary");
  return out;
}

TEST(NoSplitBrain, AnUnexplainedStandAloneIsUnknown) {
  EXPECT_EQ(judge_drbd("no-split-brain", alone_for(4.9).finish()).verdict, Verdict::pass);
  const CheckResult result = judge_drbd("no-split-brain", alone_for(5).finish());
  EXPECT_EQ(result.verdict, Verdict::unknown);
  EXPECT_EQ(result.message,
            "mirror was StandAlone to prod for at least 5.0 s, and the kernel's reason was not "
            "recorded: it may have been a split brain");
}

// As DRBD 8.4 says it, DRBD 9, and 8.4 in older kernels.
TEST(NoSplitBrain, TheKernelsLineIsProofWhereNoHelperIsCalled) {
  for (const char* subject : {"drbd r0/0 drbd0: ", "drbd r0/0 drbd0 prod: ", "block drbd0: "}) {
    HistoryBuilder out = alone_for(10);
    out.journal("mirror", 29.9, "", "",
                std::string(subject) + "Split-Brain detected but unresolved, dropping connection!",
                true);
    const CheckResult result = judge_drbd("no-split-brain", out.finish());
    EXPECT_EQ(result.verdict, Verdict::fail) << subject;
    ASSERT_EQ(result.evidence.size(), 1U);
    EXPECT_EQ(result.evidence[0].source, "journal@mirror");
  }
}

TEST(NoSplitBrain, OnlyWhatTheKernelSaysOfThisResourceInThisRunCounts) {
  HistoryBuilder out = healthy();
  out.journal("mirror", 29.9, "", "", "drbd r1/0 drbd1: Split-Brain detected, 2 primaries", true);
  out.journal("mirror", 30, "", "", "block drbd1: Split-Brain detected, 2 primaries", true);
  // Said again when its journal was heard again.
  out.journal("mirror", -600, "", "", "drbd r0/0 drbd0: Split-Brain detected, 2 primaries", true);
  out.history.events.back().at = seconds_ns(40);
  EXPECT_EQ(judge_drbd("no-split-brain", out.finish()).verdict, Verdict::pass);
}

TEST(NoSplitBrain, DifferingSettingsAreNotASplitBrain) {
  for (const char* says : {"mirror", "prod"}) {  // the other one only hears that it is over
    HistoryBuilder out = alone_for(20);
    out.journal(says, 29.8, "", "", "drbd r0: incompatible after-sb-0pri settings", true);
    const CheckResult result = judge_drbd("no-split-brain", out.finish());
    EXPECT_EQ(result.verdict, Verdict::pass);
    EXPECT_EQ(result.message,
              "DRBD found no split brain; mirror was StandAlone to prod for at least 20.0 s; "
              "DRBD's reason: incompatible after-sb-0pri settings");
  }
}

TEST(NoSplitBrain, ADeliberateDisconnectIsNotASplitBrain) {
  HistoryBuilder out = alone_for(20);
  out.journal("mirror", 29.8, "", "", "drbd r0: conn( Connected -> Disconnecting ) ", true);
  const CheckResult result = judge_drbd("no-split-brain", out.finish());
  EXPECT_EQ(result.verdict, Verdict::pass);
  EXPECT_NE(result.message.english().find("other than this run disconnected it"),
            std::string::npos);
}

TEST(Converged, SaysWhyDrbdGaveAConnectionUp) {
  HistoryBuilder out = healthy();
  out.journal("mirror", 59.9, "", "", "drbd r0: incompatible protocol settings", true);
  out.drbd_connection("mirror", 60, "StandAlone", "Unknown");
  out.drbd_poll("mirror", 66, "Secondary", "StandAlone", "Unknown", "UpToDate", "DUnknown", "Off",
                0);
  const CheckResult result = judge_drbd("converged", out.finish());
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_EQ(result.message,
            "mirror is StandAlone to prod; DRBD's reason: incompatible protocol settings");
}

// mirror leaves prod at 30 s and comes back at `back_s`, as drbd.quorum-loss on `node` has it.
CheckResult left_by_a_fault(const std::string& node, double back_s) {
  HistoryBuilder out = healthy();
  const std::string fault = R"({"index":0,"fault":"drbd.quorum-loss","node":")" + node + "\"}";
  out.run_event(29.5, kinds::kFaultIntended, fault);
  out.drbd_connection("mirror", 30, "StandAlone", "Unknown");
  out.run_event(31, kinds::kFaultApplied, fault);
  out.run_event(40, kinds::kFaultUndoBegin, fault);
  out.run_event(41, kinds::kFaultUndone, fault);
  out.drbd_connection("mirror", back_s, "Connected", "Primary");
  return judge_drbd("no-split-brain", out.finish());
}

// Seen on DRBD 9: a class of "unsafe" for a node that did as it was told.
TEST(NoSplitBrain, AStandAloneCausedByTheFaultIsNotASplitBrain) {
  EXPECT_EQ(left_by_a_fault("mirror", 41).verdict, Verdict::pass);
  EXPECT_EQ(left_by_a_fault("prod", 41).verdict, Verdict::unknown);
  EXPECT_EQ(left_by_a_fault("mirror", 50).verdict, Verdict::unknown);
}

TEST(NoSplitBrain, SilenceOfBothEndsIsUnknown) {
  HistoryBuilder out = healthy(20);
  for (const char* node : {"prod", "mirror"})
    out.event(out.source("drbd.state", node), 20, kinds::kDrbdStreamClosed, "{}");
  out.drbd_open("prod", 50, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
  out.drbd_open("mirror", 50, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
  EXPECT_EQ(judge_drbd("no-split-brain", out.finish()).verdict, Verdict::unknown);
}

TEST(NoSplitBrain, ANodeThatSaysItsResourceIsDownShakesNoHands) {
  const auto down_until = [](int until_s) {
    HistoryBuilder out = healthy(20);
    for (const char* node : {"prod", "mirror"})
      out.event(out.source("drbd.state", node), 20, kinds::kDrbdStreamClosed, "{}");
    for (int at_s = 22; at_s < until_s; at_s += 2)
      out.event(out.source("drbd.state", "mirror"), at_s, kinds::kDrbdPoll, "exists -\n");
    out.drbd_open("prod", 50, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
    out.drbd_open("mirror", 50, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
    return judge_drbd("no-split-brain", out.finish()).verdict;
  };
  EXPECT_EQ(down_until(50), Verdict::pass);
  EXPECT_EQ(down_until(30), Verdict::unknown);
}

TEST(NoSplitBrain, EventsFromOneNodeAreEnough) {
  HistoryBuilder out = healthy(60);
  std::erase_if(out.history.events, [&](const Event& e) {
    return e.source == out.source("drbd.state", "mirror") && e.at > seconds_ns(10);
  });
  EXPECT_EQ(judge_drbd("no-split-brain", out.finish()).verdict, Verdict::pass);
}

TEST(Converged, HealthyPairPasses) {
  EXPECT_EQ(judge_drbd("converged", healthy().finish()).verdict, Verdict::pass);
}

TEST(Converged, OneKibOutOfSyncFails) {
  HistoryBuilder out = healthy();
  out.drbd_poll("prod", 61, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate",
                "Established", 1);
  const CheckResult result = judge_drbd("converged", out.finish());
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_NE(result.message.english().find("1 KiB"), std::string::npos) << result.message;
}

TEST(Converged, UnconnectedOrOutdatedFails) {
  HistoryBuilder apart = healthy();
  apart.drbd_poll("mirror", 61, "Secondary", "Connecting", "Unknown", "UpToDate", "DUnknown", "Off",
                  0);
  EXPECT_EQ(judge_drbd("converged", apart.finish()).verdict, Verdict::fail);
  HistoryBuilder outdated = healthy();
  outdated.drbd_poll("mirror", 61, "Secondary", "Connected", "Primary", "Inconsistent", "UpToDate",
                     "SyncTarget", 4096);
  EXPECT_EQ(judge_drbd("converged", outdated.finish()).verdict, Verdict::fail);
}

TEST(Converged, ALossAfterTheLastPollCounts) {
  HistoryBuilder out = healthy();
  out.drbd_connection("mirror", 61, "NetworkFailure", "Unknown");
  EXPECT_EQ(judge_drbd("converged", out.finish()).verdict, Verdict::fail);
}

// What is heard last of a run that was killed is not how it ended.
TEST(Converged, ACutHistoryDoesNotFail) {
  HistoryBuilder out = healthy();
  out.drbd_connection("mirror", 61, "NetworkFailure", "Unknown");
  out.history.truncated = true;
  const CheckResult result = judge_drbd("converged", out.finish());
  EXPECT_EQ(result.verdict, Verdict::unknown);
  EXPECT_NE(result.message.english().find("history is truncated"), std::string::npos)
      << result.message;
}

TEST(Converged, PollsBeforeRedundancyProveNothing) {
  HistoryBuilder out = healthy();
  out.run_event(70, kinds::kRedundancy);
  EXPECT_EQ(judge_drbd("converged", out.finish()).verdict, Verdict::unknown);
}

TEST(Converged, RedundancyLaterThanAllowedFails) {
  const mocks::SyntheticRun run = mocks::kill_prod();
  Scenario scenario = run.scenario;
  scenario.expect.redundancy_max = Nanos(seconds_ns(131.4 - 19.98));
  EXPECT_EQ(run_check(*find_check("converged"), {run.history, run.cluster, scenario}).verdict,
            Verdict::pass);
  scenario.expect.redundancy_max = *scenario.expect.redundancy_max - Nanos(1000);
  EXPECT_EQ(run_check(*find_check("converged"), {run.history, run.cluster, scenario}).verdict,
            Verdict::fail);
}

// A fault that leaves the copies alone, from 20 s to 50 s.
bool kept(const History& history) {
  const Cluster cluster = mocks::two_node_cluster();
  const DrbdTimeline timeline = fold_drbd(history, cluster, read_facts(history));
  return redundancy_was_kept(timeline, cluster, seconds_ns(20), seconds_ns(50));
}

TEST(Redundancy, UnbrokenRedundancyIsReportedAsKept) {
  EXPECT_TRUE(kept(healthy().finish()));
}

TEST(Redundancy, ALineOrAPollThatSaysOtherwiseIsALoss) {
  HistoryBuilder out = healthy();
  out.drbd_connection("prod", 30, "Connecting", "Unknown");
  out.drbd_connection("prod", 30.5, "Connected", "Secondary");
  EXPECT_FALSE(kept(out.finish())) << "a moment is enough";
  out = healthy();
  out.drbd_peer("mirror", 19, "SyncTarget", "UpToDate");
  EXPECT_FALSE(kept(out.finish())) << "it was not whole when the fault began";
  out = healthy();
  out.drbd_poll("prod", 31, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate",
                "Established", 4);
  EXPECT_FALSE(kept(out.finish())) << "blocks that differ, which no line tells";
}

TEST(Redundancy, IsNotCalledKeptAcrossAGapInTheEvents) {
  HistoryBuilder out = healthy();
  out.event(out.source("drbd.state", "mirror"), 30, kinds::kDrbdStreamClosed,
            R"({"why":"the connection was lost"})");
  EXPECT_FALSE(kept(out.finish())) << "a gap";
  EXPECT_FALSE(kept(healthy(40).finish())) << "heard until 40 s only";
  EXPECT_FALSE(kept(History{}));
}

}  // namespace
}  // namespace ernstfall
