// rpo_test: what counts as lost, what counts as nothing, and where the verdict turns.
#include "harness/analysis/verdict/rpo.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>
#include <nlohmann/json.hpp>

#include "harness/analysis/verdict/check.h"
#include "tests/mocks/synthetic_run.h"

namespace ernstfall {
namespace {

using mocks::HistoryBuilder;
using mocks::seconds_ns;

void add_power_cut(HistoryBuilder& out, int index, double effect_s) {
  out.run_event(effect_s + 1, kinds::kFaultConfirmed,
                R"({"fault":"node.power-off","node":"prod","by":"test","index":)" +
                    std::to_string(index) + R"(,"effect_from_ns":)" +
                    std::to_string(seconds_ns(effect_s)) + "}");
}
void add_fault(HistoryBuilder& out, double effect_s) {
  add_power_cut(out, 0, effect_s);
}

// `count` writes, one every 100 ms from 0.1 s on, acknowledged and found.
void add_found(HistoryBuilder& out, std::uint64_t count) {
  for (std::uint64_t seq = 1; seq <= count; ++seq) {
    out.ledger(seq, LedgerStep::invoked, 0.1 * static_cast<double>(seq));
    out.ledger(seq, LedgerStep::acknowledged, 0.1 * static_cast<double>(seq) + 0.01, 201);
    out.ledger(seq, LedgerStep::found, 100, 200);
  }
}

CheckResult judge_rpo(const History& history,
                      std::optional<std::uint64_t> lost_max = std::nullopt) {
  Scenario scenario = mocks::kill_prod_scenario(false);
  scenario.expect.lost_max = lost_max;
  const Cluster cluster = mocks::two_node_cluster();
  return run_check(*find_check("rpo"), {history, cluster, scenario});
}

TEST(Rpo, NothingLostPasses) {
  HistoryBuilder out;
  add_found(out, 50);
  add_fault(out, 6);
  const CheckResult result = judge_rpo(out.finish());
  EXPECT_EQ(result.verdict, Verdict::pass);
  EXPECT_EQ(result.message, "0 of 50 acknowledged writes were lost");
}

// Fifty writes that all survive a fault from which users were protected.
void add_protected_cut(HistoryBuilder& out) {
  add_found(out, 50);
  add_fault(out, 6);
  out.run_event(8, kinds::kDiscarded, R"({"node":"prod"})");
}
// It is taken after the fortieth write, and is the twentieth.
CheckResult judge_with_copy(const std::map<std::uint64_t, LedgerStep>& bad,
                            bool takes_uploads = true) {
  HistoryBuilder out;
  add_protected_cut(out);
  HistoryBuilder same;
  add_found(same, 1);
  const SourceId source = same.finish().ledger.front().source;
  nlohmann::json copy{{"node", "mirror"},           {"from_ns", 0},
                      {"cut_ns", seconds_ns(4.05)}, {"bad", nlohmann::json::array()},
                      {"earlier", {{"whole", 19}}}, {"takes_uploads", takes_uploads}};
  for (const auto& [seq, step] : bad) copy["bad"].push_back({source, seq, static_cast<int>(step)});
  out.run_event(9, kinds::kCutOnCopy, copy.dump());
  return judge_rpo(out.finish());
}

TEST(Rpo, AProtectedCutHasTheLossOfItsCopy) {
  const CheckResult result = judge_with_copy({{39, LedgerStep::empty}, {40, LedgerStep::lost}});
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_THAT(result.message.english(),
              testing::HasSubstr("on a copy cut off without a flush, 2 of 40 acknowledged writes"));
  EXPECT_EQ(judge_with_copy({}).verdict, Verdict::pass);
  EXPECT_EQ(judge_with_copy({{40, LedgerStep::stuck}}).verdict, Verdict::fail);
  EXPECT_EQ(judge_with_copy({}, false).verdict, Verdict::fail);
}

TEST(Rpo, AProtectedCutWithoutACopyProvesNothing) {
  HistoryBuilder out;
  add_protected_cut(out);
  EXPECT_EQ(judge_rpo(out.finish()).verdict, Verdict::unknown);
}

TEST(Rpo, ALossInSpiteOfProtectionCounts) {
  HistoryBuilder out;
  add_protected_cut(out);
  out.ledger(50, LedgerStep::lost, 101);
  const CheckResult result = judge_rpo(out.finish());
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_THAT(result.message.english(), testing::StartsWith("1 of 50"));
}

class Accused : public testing::TestWithParam<LedgerStep> {};

TEST_P(Accused, OneBadWriteAmongFiftyFails) {
  HistoryBuilder out;
  add_found(out, 50);
  out.ledger(31, GetParam(), 101);  // the last audit of a write wins
  add_fault(out, 6);
  const History history = out.finish();
  const CheckResult result = judge_rpo(history);
  EXPECT_EQ(result.verdict, Verdict::fail);
  ASSERT_EQ(result.evidence.size(), 1U);
  EXPECT_NE(result.evidence[0].text.english().find("write 31"), std::string::npos);
  EXPECT_NE(result.message.english().find("from the last 2.9 s before the fault"),
            std::string::npos)
      << result.message;
  EXPECT_NEAR(*measure_rpo(history, read_facts(history)).seconds, 2.89, 0.001);
}

INSTANTIATE_TEST_SUITE_P(Steps, Accused,
                         testing::Values(LedgerStep::lost, LedgerStep::unreadable,
                                         LedgerStep::wrong));

TEST(Rpo, ALossIsDatedFromTheNearestFault) {
  HistoryBuilder out;
  add_found(out, 50);
  out.ledger(50, LedgerStep::lost, 101);
  add_power_cut(out, 0, 1);
  add_power_cut(out, 1, 5.2);
  add_power_cut(out, 2, 40);
  const History history = out.finish();
  EXPECT_NEAR(*measure_rpo(history, read_facts(history)).seconds, 0.19, 0.001);
}

TEST(Rpo, ALossThatALaterReadFindsIsNoLoss) {
  HistoryBuilder out;
  add_found(out, 50);
  out.ledger(31, LedgerStep::lost, 101);
  out.ledger(31, LedgerStep::found, 102);
  add_fault(out, 6);
  EXPECT_EQ(judge_rpo(out.finish()).verdict, Verdict::pass);
}

TEST(Rpo, BrieflyStuckAndUnauditedWritesAreUnknownUnlessSomethingIsLost) {
  for (const auto& [asked_s, verdict] : {std::pair{40., Verdict::unknown}, {101., Verdict::fail}}) {
    HistoryBuilder stuck;
    add_found(stuck, 50);
    stuck.ledger(51, LedgerStep::invoked, 5.5);
    stuck.ledger(51, LedgerStep::acknowledged, 5.51);
    stuck.ledger(51, LedgerStep::stuck, asked_s);
    add_fault(stuck, 6);
    EXPECT_EQ(judge_rpo(stuck.finish()).verdict, verdict) << asked_s;
  }

  for (const bool also_lost : {false, true}) {
    HistoryBuilder out;
    add_found(out, 50);
    out.ledger(51, LedgerStep::invoked, 5.5);
    out.ledger(51, LedgerStep::acknowledged, 5.51);
    if (also_lost) out.ledger(10, LedgerStep::lost, 101);
    add_fault(out, 6);
    const History history = out.finish();
    EXPECT_EQ(judge_rpo(history).verdict, also_lost ? Verdict::fail : Verdict::unknown);
    EXPECT_EQ(measure_rpo(history, read_facts(history)).unaudited, 1U);
  }
}

// Seen with DRBD 9 and on-no-quorum io-error: every file was there, and after the next mount empty.
TEST(Rpo, WhatIsReadFromAVolumeThatTakesNoWritesProvesNothing) {
  HistoryBuilder out;
  add_found(out, 50);
  add_fault(out, 6);
  out.run_event(
      99, kinds::kResidue,
      R"({"node":"prod","section":"refused-writes","was":"nothing","is":"/srv/cloud: gave up"})");
  const History history = out.finish();
  const CheckResult result = judge_rpo(history);
  EXPECT_EQ(result.verdict, Verdict::unknown);
  EXPECT_NE(result.message.english().find("from memory"), std::string::npos) << result.message;
  EXPECT_EQ(measure_rpo(history, read_facts(history)).unaudited, 50U);
}

TEST(Rpo, WhatIsStuckIsNamedBesideTheLossesWithItsAge) {
  HistoryBuilder out;
  add_found(out, 50);
  for (const std::uint64_t seq : {40U, 41U, 42U}) out.ledger(seq, LedgerStep::unreadable, 101);
  out.ledger(43, LedgerStep::stuck, 101);
  add_fault(out, 6);
  const CheckResult result = judge_rpo(out.finish());
  EXPECT_EQ(result.verdict, Verdict::fail);
  EXPECT_EQ(result.message,
            "3 of 50 acknowledged writes were lost, all from the last "
            "2.0 s before the fault; 1 more stuck in processing (425)");
  ASSERT_EQ(result.evidence.size(), 4U);
  EXPECT_EQ(result.evidence.back().text.english(),
            "write 43 was acknowledged 1.7 s before the fault, and is stuck in processing (425) at "
            "the end");
}

TEST(Rpo, UnansweredWritesAreNotLosses) {
  HistoryBuilder out;
  add_found(out, 50);
  out.ledger(51, LedgerStep::invoked, 5.5);
  out.ledger(51, LedgerStep::indeterminate, 5.9);
  out.ledger(51, LedgerStep::lost, 101);
  out.ledger(52, LedgerStep::invoked, 5.6);  // the harness never heard back
  out.ledger(53, LedgerStep::invoked, 5.7);
  out.ledger(53, LedgerStep::refused, 5.7);
  add_fault(out, 6);
  const History history = out.finish();
  EXPECT_EQ(judge_rpo(history).verdict, Verdict::pass);
  const RpoResult rpo = measure_rpo(history, read_facts(history));
  EXPECT_EQ(rpo.indeterminate, 2U);
  EXPECT_EQ(rpo.refused, 1U);
}

TEST(Rpo, TwentyAcknowledgementsBeforeTheFaultAreEnoughAndNineteenAreNot) {
  for (const std::uint64_t count : {19U, 20U}) {
    HistoryBuilder out;
    add_found(out, count);
    add_fault(out, 6);
    EXPECT_EQ(judge_rpo(out.finish()).verdict, count == 20 ? Verdict::pass : Verdict::unknown);
  }
}

TEST(Rpo, TheAllowanceIsInclusive) {
  HistoryBuilder out;
  add_found(out, 50);
  for (const std::uint64_t seq : {40U, 41U, 42U}) out.ledger(seq, LedgerStep::lost, 101);
  add_fault(out, 6);
  const History history = out.finish();
  EXPECT_EQ(judge_rpo(history, 3).verdict, Verdict::pass);
  EXPECT_EQ(judge_rpo(history, 2).verdict, Verdict::fail);
}

TEST(Rpo, NoLedgerAtAllIsUnknown) {
  HistoryBuilder out;
  add_fault(out, 6);
  EXPECT_EQ(judge_rpo(out.finish()).verdict, Verdict::unknown);
}

TEST(Rpo, EvidenceIsBoundedAndShowsTheOldestAndTheYoungest) {
  HistoryBuilder out;
  add_found(out, 200);
  for (std::uint64_t seq = 101; seq <= 200; ++seq) out.ledger(seq, LedgerStep::lost, 101);
  add_fault(out, 21);
  const CheckResult result = judge_rpo(out.finish());
  ASSERT_EQ(result.evidence.size(), CheckResult::kMaxEvidence);
  EXPECT_NE(result.evidence.front().text.english().find("write 101 "), std::string::npos);
  EXPECT_NE(result.evidence.back().text.english().find("write 200 "), std::string::npos);
}

}  // namespace
}  // namespace ernstfall
