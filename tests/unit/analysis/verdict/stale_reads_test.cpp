// stale_reads_test: which reads of an overwritten file are stale, and which of those fail a run.
#include <gtest/gtest.h>

#include "harness/analysis/verdict/check.h"
#include "harness/analysis/verdict/rpo.h"
#include "harness/foundation/history/kinds.h"

namespace ernstfall {
namespace {

class StaleReads : public testing::Test {
 protected:
  StaleReads() {
    history_.sources = {{0, "a", std::string(kinds::kVersionsSource), "", 0, 0},
                        {1, "b", std::string(kinds::kVersionsSource), "", 0, 0},
                        {2, "ledger.webdav", "ledger.webdav", "", 0, 0}};
  }
  void add(LedgerStep step, std::uint64_t version, SourceId source = 0) {
    history_.ledger.push_back({source, version, step, ++now_, 0, {}});
  }
  void fault() {
    history_.events.push_back({0, ++now_, std::string(kinds::kFaultConfirmed), "{}"});
  }
  void roll_back() {
    add(LedgerStep::acknowledged, 0);
    add(LedgerStep::acknowledged, 1);
    add(LedgerStep::found, 0);
  }
  CheckResult judged() const { return run_check(kStaleReads, {history_, Cluster(), scenario_}); }

  History history_;
  Scenario scenario_;
  TimeNs now_ = 0;
};

TEST_F(StaleReads, NamesTheWriteAndTheRead) {
  roll_back();
  const CheckResult result = judged();
  EXPECT_EQ(result.verdict, Verdict::fail);
  ASSERT_EQ(result.evidence.size(), 2U);
  EXPECT_EQ(result.evidence[0].at, 2);
  EXPECT_EQ(result.evidence[1].at, 3);
}

TEST_F(StaleReads, ATimedOutWriteMayLandLateOrNever) {
  add(LedgerStep::acknowledged, 0);
  add(LedgerStep::indeterminate, 1);
  add(LedgerStep::found, 0);
  add(LedgerStep::acknowledged, 2);
  add(LedgerStep::found, 2);
  add(LedgerStep::found, 1);
  EXPECT_EQ(judged().verdict, Verdict::pass);
}

TEST_F(StaleReads, FilesAreIndependentAndNotCountedByRpo) {
  add(LedgerStep::acknowledged, 0);
  add(LedgerStep::acknowledged, 5, 1);
  EXPECT_FALSE(kStaleReads.has_data({history_, Cluster(), scenario_}));
  add(LedgerStep::found, 0);
  EXPECT_TRUE(kStaleReads.has_data({history_, Cluster(), scenario_}));
  EXPECT_EQ(judged().verdict, Verdict::pass);
  EXPECT_EQ(measure_rpo(history_, read_facts(history_)).acknowledged, 0U);
}

TEST_F(StaleReads, ALossThatRpoJudgesIsShownButDoesNotFailTwice) {
  fault();
  roll_back();
  EXPECT_EQ(judged().verdict, Verdict::fail);
  scenario_.expect.lost_max = 10;
  EXPECT_EQ(judged().verdict, Verdict::pass);
  scenario_.expect.lost_max = 0;
  add(LedgerStep::acknowledged, 0, 2);
  add(LedgerStep::lost, 0, 2);
  EXPECT_EQ(judged().verdict, Verdict::pass);
  EXPECT_EQ(judged().evidence.size(), 2U);
}

TEST_F(StaleReads, NoLimitExcusesOneBeforeTheFault) {
  scenario_.expect.lost_max = 10;
  roll_back();
  fault();
  EXPECT_EQ(judged().verdict, Verdict::fail);
}

}  // namespace
}  // namespace ernstfall
