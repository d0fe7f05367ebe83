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

void expect_headline(Verdict rollback, bool all_users, const std::string& caveats) {
  TrialResult trial;
  trial.verdict = Verdict::pass;
  trial.rollback = rollback;
  trial.all_users = all_users;
  RunReport run = assembled(mocks::kill_prod({.attended = true}));
  run.trial = trial;
  GateReport gate;
  gate.trial = trial;
  judge_gate(gate);
  const char* const answer = rollback == Verdict::fail ? "STOP" : "GO AHEAD";
  for (const auto& [page, word] :
       {std::pair{page_of(run, {}), "WORKS ON A COPY"}, {page_of(gate, {}), answer}}) {
    EXPECT_EQ(page.finding.word.english(), word + caveats);
    EXPECT_EQ(page.finding.tone == Tone::good, rollback == Verdict::pass);
  }
  gate.trial->verdict = Verdict::fail;
  judge_gate(gate);
  EXPECT_EQ(page_of(gate, {}).finding.word.english(), "STOP");
}

TEST(Caveats, AGoAheadSaysWhatTheTrialHasNotShown) {
  expect_headline(Verdict::pass, true, "");
  expect_headline(Verdict::fail, true, " (only with a backup)");
  expect_headline(Verdict::pass, false, " (tried for one user)");
  expect_headline(Verdict::unknown, false, " (only with a backup; tried for one user)");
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
