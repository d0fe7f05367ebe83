// single_primary_test: two nodes that were Primary at a time are found, and nothing else is taken for that.
#include <fmt/core.h>
#include <gtest/gtest.h>

#include "harness/analysis/verdict/check.h"
#include "tests/mocks/synthetic_run.h"
#include "tests/unit/analysis/verdict/drbd_testing.h"

namespace ernstfall {
namespace {

using drbd_testing::healthy;
using drbd_testing::judge_drbd;
using drbd_testing::polls;
using mocks::HistoryBuilder;
using mocks::seconds_ns;

TEST(SinglePrimary, HealthyPairPasses) {
  const CheckResult result = judge_drbd("single-primary", healthy().finish());
  EXPECT_EQ(result.verdict, Verdict::pass) << result.message;
  ASSERT_FALSE(result.evidence.empty());
}

TEST(SinglePrimary, TwoPrimariesApartFail) {
  HistoryBuilder out = healthy();
  out.drbd_connection("prod", 30, "Connecting", "Unknown");
  out.drbd_connection("mirror", 30, "Connecting", "Unknown");
  out.drbd_role("mirror", 35, "Primary");
  const CheckResult result = judge_drbd("single-primary", out.finish());
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_NE(result.message.english().find("both Primary"), std::string::npos) << result.message;
}

// DRBD 9 lets the others promote a node while the one that was cut off is Primary still: that is
// what a quorum is for.
TEST(SinglePrimary, APrimaryWithoutQuorumIsNotAWriter) {
  for (const bool has_quorum : {false, true}) {
    HistoryBuilder out = healthy();
    out.drbd_connection("prod", 30, "Connecting", "Unknown");
    out.drbd_change("prod", 30.1,
                    std::string("device name:r0 volume:0 minor:0 disk:UpToDate quorum:") +
                        (has_quorum ? "yes" : "no"));
    out.drbd_connection("mirror", 30, "Connecting", "Unknown");
    out.drbd_role("mirror", 35, "Primary");
    const CheckResult result = judge_drbd("single-primary", out.finish());
    EXPECT_EQ(result.verdict, has_quorum ? Verdict::fail : Verdict::pass);
    EXPECT_EQ(result.message.english().find("without DRBD's quorum") == std::string::npos,
              has_quorum)
        << result.message;
  }
}

TEST(SinglePrimary, APrimaryThatStillWaitsForItsStandbyIsNotAWriter) {
  const auto verdict_with = [](double noticed_s, const std::string& quorum) {
    HistoryBuilder out = healthy();
    out.drbd_connection("mirror", 30, "Connecting", "Unknown");
    out.drbd_role("mirror", 31, "Primary");
    out.drbd_connection("prod", noticed_s, "Connecting", "Unknown");
    out.drbd_change("prod", 35.001, "device name:r0 volume:0 minor:0 quorum:" + quorum);
    return judge_drbd("single-primary", out.finish()).verdict;
  };
  EXPECT_EQ(verdict_with(35, "no"), Verdict::pass);
  EXPECT_EQ(verdict_with(33, "no"), Verdict::fail);
  EXPECT_EQ(verdict_with(35, "yes"), Verdict::fail);
}

TEST(SinglePrimary, ANodeThatSaysItsResourceIsDownIsNoPrimary) {
  const auto down_until = [](int until_s) {
    HistoryBuilder out = healthy(20);
    out.drbd_connection("prod", 20, "Connecting", "Unknown");
    out.event(out.source("drbd.state", "mirror"), 20, kinds::kDrbdStreamClosed, "{}");
    for (int at_s = 22; at_s < until_s; at_s += 2)
      out.event(out.source("drbd.state", "mirror"), at_s, kinds::kDrbdPoll, "exists -\n");
    polls(out, "prod", 22, 60, "Primary", "Connecting", "Unknown");
    return judge_drbd("single-primary", out.finish()).verdict;
  };
  EXPECT_EQ(down_until(60), Verdict::pass);
  EXPECT_EQ(down_until(30), Verdict::unknown);
}

TEST(SinglePrimary, ANodeThatSeesTwoPrimariesIsBelieved) {
  HistoryBuilder out = healthy();
  out.drbd_connection("prod", 30, "Connected", "Primary");
  out.drbd_connection("prod", 30.2, "Connected", "Secondary");
  EXPECT_EQ(judge_drbd("single-primary", out.finish()).verdict, Verdict::fail);
}

// prod hands over to mirror at 30 s; prod's line that says so is `late_s` late.
History handover(double late_s, bool mirror_saw_it) {
  HistoryBuilder out;
  out.drbd_open("prod", 0.5, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
  out.drbd_open("mirror", 0.6, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
  polls(out, "prod", 2, 29, "Primary");
  polls(out, "mirror", 2.1, 29, "Secondary", "Connected", "Primary");
  if (mirror_saw_it)
    out.drbd_connection("mirror", 30, "Connected", "Secondary");
  else
    out.drbd_connection("mirror", 30, "Connecting", "Unknown");
  out.drbd_role("mirror", 30.1, "Primary");
  out.drbd_role("prod", 30.1 + late_s, "Secondary");
  polls(out, "prod", 32, 60, "Secondary", "Connected", "Primary");
  polls(out, "mirror", 32.1, 60, "Primary");
  return out.finish();
}

TEST(SinglePrimary, OverlapWithinArrivalTimeIsSettledByTheStreamThatSawBoth) {
  EXPECT_EQ(judge_drbd("single-primary", handover(0.3, true)).verdict, Verdict::pass);
  EXPECT_EQ(judge_drbd("single-primary", handover(0.3, false)).verdict, Verdict::unknown);
  EXPECT_EQ(judge_drbd("single-primary", handover(1.0, false)).verdict, Verdict::unknown);
  EXPECT_EQ(judge_drbd("single-primary", handover(1.01, false)).verdict, Verdict::fail);
}

TEST(SinglePrimary, PowerCutEndsTheOldPrimary) {
  const mocks::SyntheticRun run = mocks::kill_prod({.attended = true});
  const CheckResult result =
      run_check(*find_check("single-primary"), {run.history, run.cluster, run.scenario});
  EXPECT_EQ(result.verdict, Verdict::pass) << result.message;
  bool says_off = false;
  for (const Evidence& evidence : result.evidence)
    says_off = says_off || evidence.text.english().find("without power") != std::string::npos;
  EXPECT_TRUE(says_off);
}

TEST(SinglePrimary, WithoutAConfirmedCutTheOldPrimaryIsNotKnownToBeGone) {
  mocks::SyntheticRun run = mocks::kill_prod({.attended = true});
  std::erase_if(run.history.events,
                [](const Event& e) { return e.kind == kinds::kFaultConfirmed; });
  const CheckResult result =
      run_check(*find_check("single-primary"), {run.history, run.cluster, run.scenario});
  EXPECT_EQ(result.verdict, Verdict::unknown) << result.message;
}

void power_seen(HistoryBuilder& out, const std::string& node, double at, bool on) {
  out.event(
      out.source("run"), at, kinds::kPowerSeen,
      fmt::format(R"({{"node":"{}","on":{},"asked_ns":{}}})", node, on, seconds_ns(at - 0.1)));
}

// prod was away, and is a connected Secondary of mirror's from `at` on, for 20 s.
void prod_comes_back(HistoryBuilder& out, double at) {
  out.drbd_open("prod", at, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
  out.drbd_connection("mirror", at, "Connected", "Secondary");
  polls(out, "prod", at + 2, at + 20, "Secondary", "Connected", "Primary");
  polls(out, "mirror", at + 2.1, at + 20, "Primary");
}

// prod is cut off at 20 s, and mirror cuts its power before it promotes itself at 26 s; prod boots
// from 50 s on and is Connected again at 80 s. The power control is asked every two seconds.
HistoryBuilder fenced_by_its_peer(double first_off, double last_off) {
  HistoryBuilder out;
  out.drbd_open("prod", 0.5, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
  out.drbd_open("mirror", 0.6, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
  polls(out, "prod", 2, 25, "Primary");
  polls(out, "mirror", 2.1, 21, "Secondary", "Connected", "Primary");
  out.event(out.source("drbd.state", "prod"), 25.5, kinds::kDrbdStreamClosed, "{}");
  for (double at = 21; at < first_off; at += 2) power_seen(out, "prod", at, true);
  for (double at = first_off; at <= last_off; at += 2) power_seen(out, "prod", at, false);
  power_seen(out, "prod", 52, true);
  out.drbd_connection("mirror", 24, "Connecting", "Unknown");
  out.drbd_role("mirror", 26, "Primary");
  polls(out, "mirror", 28, 80, "Primary", "Connecting", "Unknown");
  prod_comes_back(out, 80);
  return out;
}

TEST(SinglePrimary, ANodeThatItsClusterFencedIsNotPrimaryMeanwhile) {
  const CheckResult result = judge_drbd("single-primary", fenced_by_its_peer(26, 50).finish());
  EXPECT_EQ(result.verdict, Verdict::pass) << result.message;
  bool says_control = false;
  for (const Evidence& evidence : result.evidence)
    says_control = says_control || evidence.text.english().find("power") != std::string::npos;
  EXPECT_TRUE(says_control);
}

TEST(SinglePrimary, AControlThatSaysOffLateProvesNothingOfTheTimeBefore) {
  EXPECT_EQ(judge_drbd("single-primary", fenced_by_its_peer(46, 50).finish()).verdict,
            Verdict::unknown);
  HistoryBuilder never = fenced_by_its_peer(60, 50);
  EXPECT_EQ(judge_drbd("single-primary", never.finish()).verdict, Verdict::unknown);
}

TEST(SinglePrimary, APowerControlThatSaidOnBetweenBreaksTheStretch) {
  HistoryBuilder out = fenced_by_its_peer(26, 26);
  power_seen(out, "prod", 30, true);
  power_seen(out, "prod", 48, false);
  power_seen(out, "prod", 50, false);
  EXPECT_EQ(judge_drbd("single-primary", out.finish()).verdict, Verdict::unknown);
}

// Its power was off for a moment only, and no control was asked then: a line of its journal says
// when it booted.
TEST(SinglePrimary, ANodeThatItsClusterRestartedWasPrimaryUntilThenAtMost) {
  const auto judged_with_boot_at = [](double boot_s) {
    HistoryBuilder out = fenced_by_its_peer(60, 50);
    out.journal("prod", 70, "", "", "drbd: initialized", true, boot_s, "boot-2");
    return judge_drbd("single-primary", out.finish()).verdict;
  };
  EXPECT_EQ(judged_with_boot_at(25), Verdict::pass);
  EXPECT_EQ(judged_with_boot_at(50), Verdict::unknown) << "mirror was Primary for 24 s by then";
}

// Nobody hears prod from 20 s on, but its kernel keeps DRBD connected until it is restarted at 40
// s.
TEST(SinglePrimary, AConnectionBeforeARebootProvesNothingAfterIt) {
  HistoryBuilder out;
  out.drbd_open("prod", 0.5, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
  out.drbd_open("mirror", 0.6, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
  polls(out, "prod", 2, 20, "Primary");
  polls(out, "mirror", 2.1, 40, "Secondary", "Connected", "Primary");
  out.event(out.source("drbd.state", "prod"), 20.5, kinds::kDrbdStreamClosed, "{}");
  out.drbd_connection("mirror", 41, "Connecting", "Unknown");
  out.drbd_role("mirror", 43, "Primary");
  polls(out, "mirror", 44, 80, "Primary", "Connecting", "Unknown");
  prod_comes_back(out, 80);
  HistoryBuilder nobody_says = out;
  EXPECT_EQ(judge_drbd("single-primary", nobody_says.finish()).verdict, Verdict::unknown);
  out.journal("prod", 70, "", "", "drbd: initialized", true, 40, "boot-2");
  const CheckResult result = judge_drbd("single-primary", out.finish());
  EXPECT_EQ(result.verdict, Verdict::pass) << result.message;
}

// mirror is Primary from 25 s on; prod was it, is hit by `fault` at 20 s, is not heard for 50 s,
// and then is Connected again without a sign of a split brain. Runs of before did not record what
// the fault makes of its node.
History unheard_after(const std::string& fault, const std::string& node_fate) {
  HistoryBuilder out;
  out.drbd_open("prod", 0.5, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
  out.drbd_open("mirror", 0.6, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
  polls(out, "prod", 2, 20, "Primary");
  polls(out, "mirror", 2.1, 20, "Secondary", "Connected", "Primary");
  const std::string what = R"({"fault":")" + fault + R"(","node":"prod","index":0)";
  const std::string fate = node_fate.empty() ? "" : R"(,"node_fate":")" + node_fate + '"';
  out.run_event(19.9, kinds::kFaultIntended, what + fate + "}");
  out.run_event(22, kinds::kFaultConfirmed,
                what + fmt::format(R"(,"by":"it was seen","effect_from_ns":{}}})", seconds_ns(20)));
  out.run_event(24, kinds::kFaultUndoBegin, what + "}");
  out.event(out.source("drbd.state", "prod"), 20.5, kinds::kDrbdStreamClosed, "{}");
  out.drbd_connection("mirror", 21, "Connecting", "Unknown");
  out.drbd_role("mirror", 25, "Primary");
  polls(out, "mirror", 26, 70, "Primary", "Connecting", "Unknown");
  prod_comes_back(out, 70);
  return out.finish();
}

TEST(SinglePrimary, ANodeThatKeptItsMemoryIsNotExcused) {
  for (const char* fault : {"node.clock-step", "node.clock-drift", "node.freeze"})
    for (const char* fate : {"", "stays", "away"}) {
      const CheckResult result = judge_drbd("single-primary", unheard_after(fault, fate));
      EXPECT_EQ(result.verdict, Verdict::unknown) << fault << ": " << result.message;
      EXPECT_EQ(judge_drbd("no-split-brain", unheard_after(fault, fate)).verdict, Verdict::pass)
          << "mirror was heard all the time";
    }
}

TEST(SinglePrimary, ANodeThatLostItsMemoryIsSettledByTheHandshake) {
  for (const char* fault : {"node.power-off", "node.power-cycle", "node.crash", "node.reboot"}) {
    const CheckResult result = judge_drbd("single-primary", unheard_after(fault, ""));
    EXPECT_EQ(result.verdict, Verdict::pass) << fault << ": " << result.message;
  }
  EXPECT_EQ(judge_drbd("single-primary", unheard_after("node.melt", "restarts")).verdict,
            Verdict::pass)
      << "what the fault said of itself counts, not its name";
}

TEST(SinglePrimary, StreamThatStopsIsUnknownAndNamed) {
  // prod's link is cut; mirror is promoted; prod's stream goes deaf and no poll gets through.
  HistoryBuilder out;
  out.drbd_open("prod", 0.5, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
  out.drbd_open("mirror", 0.6, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
  polls(out, "prod", 2, 20, "Primary");
  polls(out, "mirror", 2.1, 20, "Secondary", "Connected", "Primary");
  out.drbd_connection("mirror", 21, "Connecting", "Unknown");
  out.drbd_role("mirror", 22, "Primary");
  polls(out, "mirror", 23, 60, "Primary", "Connecting", "Unknown");
  out.event(out.source("drbd.state", "prod"), 40, kinds::kDrbdStreamStalled,
            R"({"since_ns":19000000000,"why":"a poll shows Secondary, the stream said nothing"})");
  const CheckResult result = judge_drbd("single-primary", out.finish());
  EXPECT_EQ(result.verdict, Verdict::unknown);
  EXPECT_NE(result.message.english().find("prod"), std::string::npos) << result.message;
  ASSERT_FALSE(result.evidence.empty());
}

TEST(SinglePrimary, DeafStreamWhosePollsShowASecondPrimaryFails) {
  HistoryBuilder out;
  out.drbd_open("prod", 0.5, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
  out.drbd_open("mirror", 0.6, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
  polls(out, "prod", 2, 60, "Primary", "Connecting", "Unknown");
  polls(out, "mirror", 2.1, 20, "Secondary", "Connected", "Primary");
  polls(out, "mirror", 30.1, 40, "Primary", "Connecting", "Unknown");
  out.event(out.source("drbd.state", "mirror"), 32.2, kinds::kDrbdStreamStalled,
            R"({"since_ns":19000000000,"why":"a poll shows Primary"})");
  EXPECT_EQ(judge_drbd("single-primary", out.finish()).verdict, Verdict::fail);
}

TEST(SinglePrimary, BlindForFifteenSecondsIsToleratedAndLongerIsNot) {
  for (const double blind_s : {15.0, 15.2}) {
    HistoryBuilder out;
    out.drbd_open("prod", 0.5, "Primary", "Connecting", "Unknown", "UpToDate", "DUnknown");
    out.drbd_open("mirror", 0.5, "Secondary", "Connecting", "Unknown", "UpToDate", "DUnknown");
    polls(out, "prod", 2, 60, "Primary", "Connecting", "Unknown");
    polls(out, "mirror", 2, 19, "Secondary", "Connecting", "Unknown");  // the last one at 18 s
    out.event(out.source("drbd.state", "mirror"), 18.5, kinds::kDrbdStreamClosed, "{}");
    out.drbd_open("mirror", 18 + blind_s, "Secondary", "Connecting", "Unknown", "UpToDate",
                  "DUnknown");
    polls(out, "mirror", 34, 60, "Secondary", "Connecting", "Unknown");
    EXPECT_EQ(judge_drbd("single-primary", out.finish()).verdict,
              blind_s == 15.0 ? Verdict::pass : Verdict::unknown);
  }
}

TEST(SinglePrimary, AConnectedPeerSpeaksForANodeThatWeCannotHear) {
  HistoryBuilder out;
  out.drbd_open("prod", 0.5, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
  out.drbd_open("mirror", 0.6, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
  polls(out, "prod", 2, 60, "Primary");
  polls(out, "mirror", 2.1, 10, "Secondary", "Connected", "Primary");
  EXPECT_EQ(judge_drbd("single-primary", out.finish()).verdict, Verdict::pass);
}

TEST(SinglePrimary, NothingHeardIsUnknown) {
  HistoryBuilder out;
  out.run_event(1, kinds::kPhase, R"({"phase":"baseline"})");
  EXPECT_EQ(judge_drbd("single-primary", out.finish()).verdict, Verdict::unknown);
  EXPECT_EQ(judge_drbd("no-split-brain", out.finish()).verdict, Verdict::unknown);
  EXPECT_EQ(judge_drbd("converged", out.finish()).verdict, Verdict::unknown);
}

}  // namespace
}  // namespace ernstfall
