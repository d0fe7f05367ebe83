// caveats_test: what limits an answer stands beside it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/gate/gate.h"
#include "reports/pages/run_sections.h"
#include "reports/render.h"
#include "tests/unit/reports/report_testing.h"

namespace ernstfall::caveats_test {
namespace {

using report_testing::assembled;
using testing::HasSubstr;
using testing::Not;

void expect_headline(Verdict rollback, bool all_users, const std::string& words) {
  TrialResult trial;
  trial.verdict = Verdict::pass;
  trial.rollback = rollback;
  trial.all_users = all_users;
  RunReport run = assembled(mocks::kill_prod({.attended = true}));
  run.trial = trial;
  GateReport gate;
  gate.trial = trial;
  gate.outcome = Verdict::pass;
  for (const Document& page : {page_of(run, {}), page_of(gate, {})}) {
    EXPECT_EQ(page.finding.word.english(), words);
    EXPECT_EQ(page.finding.tone == Tone::good, rollback == Verdict::pass);
  }
  gate.outcome = Verdict::fail;
  EXPECT_EQ(page_of(gate, {}).finding.word.english(), "STOP");
}

TEST(Caveats, AGoAheadSaysWhatTheTrialHasNotShown) {
  expect_headline(Verdict::pass, true, "GO AHEAD");
  expect_headline(Verdict::fail, true, "GO AHEAD (only with a backup)");
  expect_headline(Verdict::pass, false, "GO AHEAD (tried for one user)");
  expect_headline(Verdict::unknown, false, "GO AHEAD (only with a backup; tried for one user)");
}

TEST(Caveats, TheLossFigureSaysThatStoppingAVirtualMachineIsGentle) {
  using Kind = PowerConfig::Kind;
  const auto figure = [](Kind kind) {
    mocks::SyntheticRun run = mocks::kill_prod();
    run.cluster.nodes[0].power.kind = kind;
    return loss_card(assembled(run)).in_one_line().english();
  };
  for (const Kind kind : {Kind::libvirt, Kind::netcup})
    EXPECT_THAT(figure(kind), HasSubstr("prod is a virtual machine, so a real power cut may lose"));
  EXPECT_THAT(figure(Kind::command), HasSubstr("if prod is a virtual machine"));
  EXPECT_THAT(figure(Kind::ipmi), Not(HasSubstr("virtual")));
}

}  // namespace
}  // namespace ernstfall::caveats_test
