// gaps_test: what an assessment says is missing for the next class, and which changes it offers.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "reports/render.h"
#include "tests/mocks/synthetic_assessment.h"
#include "tests/unit/analysis/assess/assessment_testing.h"

namespace ernstfall {
namespace {

using assessment_testing::assess;
using assessment_testing::evidence_of;
using assessment_testing::state_of;
using mocks::homelab_runs;
using mocks::recovering_runs;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

std::vector<std::string> gap_texts(const std::vector<MadeUpRun>& runs, AssessRule rule) {
  std::vector<std::string> texts;
  for (const NextClass& next : assess(runs).next)
    for (const Gap& gap : next.gaps) {
      if (gap.rule != rule) continue;
      texts.push_back(gap.missing.english());
      for (const GapOption& option : gap.options) texts.push_back(option.what.english());
    }
  return texts;
}

TEST(AssessGaps, RecommendsNoChangeThatIsInPlace) {
  std::vector<MadeUpRun> runs = homelab_runs();
  const auto ping_every = [&runs](const std::string& seconds) {
    for (MadeUpRun& run : runs)
      run.environment["node: prod drbd-options resource r0 net ping-int"] = seconds;
  };
  ping_every("10");
  EXPECT_THAT(gap_texts(runs, AssessRule::target), Contains(HasSubstr("faster-detection")));
  ping_every("3");
  EXPECT_THAT(gap_texts(runs, AssessRule::target), Not(Contains(HasSubstr("faster-detection"))));

  EXPECT_THAT(gap_texts(runs, AssessRule::unattended), Contains(HasSubstr("second-ingress")));
  for (MadeUpRun& run : runs) run.cluster.nodes[1].roles.emplace_back("ingress");
  EXPECT_THAT(gap_texts(runs, AssessRule::unattended), Not(Contains(HasSubstr("second-ingress"))));

  EXPECT_THAT(gap_texts(runs, AssessRule::served_again), Contains(HasSubstr("write a runbook")));
  for (MadeUpRun& run : runs) run.cluster.runbook.emplace().steps.emplace_back();
  EXPECT_THAT(gap_texts(runs, AssessRule::served_again),
              Not(Contains(HasSubstr("write a runbook"))));
}

TEST(AssessGaps, AStuckFileIsCalledUnreadableAndNotBlamedOnDrbd) {
  std::vector<MadeUpRun> runs = recovering_runs();
  mocks::run_of(runs, "restart-prod").report.rpo.stuck_for_good = 1;
  const Assessment assessment = assess(runs);
  ASSERT_EQ(state_of(assessment, AssessRule::block_loss), Verdict::pass);
  EXPECT_THAT(evidence_of(assessment, AssessRule::service_loss, Verdict::fail),
              ElementsAre(HasSubstr("1 of 500 acknowledged files unreadable")));
  EXPECT_THAT(render(assessment, {Format::markdown}), HasSubstr("1 of 500 (1 unreadable)"));
  EXPECT_THAT(gap_texts(runs, AssessRule::service_loss), Not(Contains(HasSubstr("protocol"))));
}

TEST(AssessGaps, AMissingRunIsNotCalledAMissingCanary) {
  EXPECT_THAT(gap_texts(homelab_runs(), AssessRule::block_loss), Contains(HasSubstr("canary")));
  std::vector<MadeUpRun> runs = recovering_runs();
  runs.erase(runs.begin());
  EXPECT_THAT(gap_texts(runs, AssessRule::block_loss),
              ElementsAre(HasSubstr("not tested: "), HasSubstr("run a scenario")));
}

TEST(AssessGaps, SaysWhatStandsBeforeTheNextClassAndWhatItCosts) {
  const Assessment a = assess(homelab_runs());
  ASSERT_EQ(a.next.size(), 2U);
  EXPECT_EQ(a.next[0].value, ClusterClass::data_ha);
  EXPECT_EQ(a.next[1].value, ClusterClass::ha);
  const std::vector<Gap>& gaps = a.next[1].gaps;
  EXPECT_THAT(gaps.back().missing.english(),
              AllOf(HasSubstr("each node reboots"), HasSubstr("a large file is uploaded")));
  const Gap& fencing = gaps.at(gaps.size() - 2);
  EXPECT_EQ(fencing.rule, AssessRule::fencing);
  EXPECT_FALSE(fencing.evidence.empty());
  EXPECT_EQ(say(Language::english, fencing.missing),
            "no proven way to stop an unreachable node from writing: mirror");
  std::string options;
  for (const GapOption& option : fencing.options) {
    options += say(Language::english, option.what) + "\n";
    EXPECT_FALSE(say(Language::english, option.trade_off).empty());
  }
  EXPECT_THAT(options, AllOf(HasSubstr("quorum majority"), HasSubstr("Intel AMT on mirror"),
                             HasSubstr("watchdog self-fencing"), HasSubstr("smart plug")));
}

TEST(AssessGaps, OffersOnlyThePromotionThatRunsOnThisDrbd) {
  const auto options_with = [](const char* drbd, bool third_member) {
    std::vector<MadeUpRun> runs = homelab_runs();
    for (MadeUpRun& run : runs) {
      run.report.versions = {{"drbd@prod", drbd}, {"drbd@mirror", drbd}};
      if (third_member) run.cluster.drbd->nodes.emplace_back("load");
    }
    std::string options;
    const Assessment assessment = assess(runs);
    for (const NextClass& next : assessment.next)
      for (const Gap& gap : next.gaps)
        for (const GapOption& option : gap.options) options += option.what.english() + "\n";
    return options;
  };
  const auto by_pacemaker = HasSubstr("change automatic-promotion");
  const auto by_reactor = HasSubstr("change drbd-reactor");
  const auto quorum_first = HasSubstr("a quorum of three; then");
  EXPECT_THAT(options_with("8.4.11", false), AllOf(by_pacemaker, by_reactor, quorum_first));
  EXPECT_THAT(options_with("9.3.3", false), AllOf(Not(by_pacemaker), by_reactor, quorum_first));
  EXPECT_THAT(options_with("9.3.3", true), AllOf(Not(by_pacemaker), by_reactor, Not(quorum_first)));
}

// Planted: a write lost under protocol A; and the same setting where nothing was lost.
TEST(AssessGaps, AProtocolThatExplainsALossIsNamed) {
  for (const bool lost : {true, false}) {
    std::vector<MadeUpRun> runs = recovering_runs();
    MadeUpRun& run = mocks::run_of(runs, "restart-prod");
    run.report.rpo.lost = lost ? 1 : 0;
    for (const char* node : {"prod", "mirror"})
      run.environment["node: " + std::string(node) +
                      " drbd-options resource \"r0\" connection net protocol"] = "A";
    const Assessment assessment = assess(runs);
    std::string options;
    for (const NextClass& next : assessment.next)
      for (const Gap& gap : next.gaps)
        for (const GapOption& option : gap.options) options += option.what.english() + "\n";
    if (lost)
      EXPECT_THAT(options, HasSubstr("protocol A was recorded on mirror, prod"));
    else
      EXPECT_THAT(options, testing::Not(HasSubstr("protocol A")));
  }
}

}  // namespace
}  // namespace ernstfall
