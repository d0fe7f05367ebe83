// one_screen_test: the console's short answer, and the advice that it starts with.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/run/advice.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/lang/messages.h"
#include "reports/pages/run_sections.h"
#include "reports/render.h"
#include "reports/writers/text_width.h"
#include "tests/unit/reports/report_testing.h"

namespace ernstfall::one_screen_test {
namespace {

using report_testing::assembled;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

std::string unwrapped(const std::string& text) {
  return join(words_of(on_one_line(text)), " ");
}

std::string screen_of(const RunReport& report) {
  return unwrapped(render(report, {.one_screen = true}));
}

TEST(OneScreen, HasTheVerdictExplainedTheFiguresWhyAndOneStep) {
  const RunReport report = assembled(mocks::kill_prod());
  EXPECT_THAT(
      screen_of(report),
      AllOf(HasSubstr("VIOLATED The cluster did not recover during the fault, only after it. "
                      "The outage was too long."),
            HasSubstr("BACKUP-LIKE (it has a second copy"),
            HasSubstr("users cut off does not recover by itself limit"),
            HasSubstr("mirror did not take over"), HasSubstr("write a runbook"),
            Not(HasSubstr("Corosync")), Not(HasSubstr("webdav.")), Not(HasSubstr("E5"))));
  const std::vector<std::string> lines = split(render(report, {.one_screen = true}), '\n');
  EXPECT_LE(lines.size(), 28U);
  for (const std::string& line : lines) EXPECT_LE(display_width(line), 80U) << line;
}

TEST(OneScreen, TellsTheClustersOwnTimeFromThatUntilTheTestEndedTheFault) {
  RunReport report = assembled(mocks::kill_prod());
  report.rto.redundancy_ms = Bounds{.lower = 52'000, .upper = 54'000, .ended_by_test = 47'000};
  EXPECT_THAT(screen_of(report),
              HasSubstr("restored 53.0 s ± 1.0 s (6.0 s ± 1.0 s after the undo)"));
  EXPECT_THAT(screen_of(report), HasSubstr("In all, the outage lasted 1 min 44.4 s ± 0.3 s."));
  EXPECT_THAT(unwrapped(render(report)), HasSubstr("back after the undo 42.4 s ± 0.3 s"));
}

TEST(Figures, RedundancyThatTheTestGaveBackIsNoMerit) {
  RunReport report = assembled(mocks::kill_prod());
  const auto tone_with = [&report](const Bounds& restored_ms) {
    report.rto.redundancy_ms = restored_ms;
    const Section figures = run_figures(report, {});
    for (const Cards::Card& card : std::get<Cards>(figures.parts.front()).cards)
      if (card.label.id == Msg::run_redundancy) return card.tone;
    return Tone::bad;
  };
  EXPECT_EQ(tone_with({.lower = 52'000, .upper = 54'000}), Tone::good);
  EXPECT_EQ(tone_with({.lower = 52'000, .upper = 54'000, .ended_by_test = 47'000}), Tone::none);
}

TEST(OneScreen, NamesAndAdvisesOnBothMissedLimits) {
  const mocks::SyntheticRun run = mocks::kill_prod();
  RunReport report = assembled(run);
  report.rpo.lost = 3;
  drop_advice(report);
  suggest(report, {}, run.cluster, {});
  EXPECT_THAT(screen_of(report), AllOf(HasSubstr("too long. Acknowledged writes were lost."),
                                       HasSubstr("Against the loss: "),
                                       HasSubstr("Against the outage: write a runbook")));
}

TEST(OneScreen, DoesNotAskForARunbookThatIsThere) {
  mocks::SyntheticRun run = mocks::kill_prod();
  run.cluster.runbook.emplace().steps.emplace_back();
  EXPECT_THAT(screen_of(assembled(run)), AllOf(HasSubstr("with the cluster file's runbook"),
                                               Not(HasSubstr("write a runbook"))));
}

TEST(OneScreen, NeverHidesACheckThatNothingElseTellsOf) {
  RunReport report = assembled(mocks::kill_prod());
  report.checks.push_back({"converged", Verdict::fail, "mirror is Inconsistent", {}});
  report.checks.push_back({"stale-reads", Verdict::unknown, "nothing was read", {}});
  EXPECT_THAT(screen_of(report),
              AllOf(HasSubstr("mirror is Inconsistent"), HasSubstr("nothing was read")));
}

TEST(OneScreen, ShowsAKindOfRequestThatNeverCameBack) {
  RunReport report = assembled(mocks::kill_prod());
  find_by(report.checks, &CheckResult::name, "availability")->message +=
      Text(Msg::av_gap_open, {std::string("webdav.read"), DurationValue{90'000}});
  EXPECT_THAT(screen_of(report), HasSubstr("webdav.read"));
}

TEST(OneScreen, KeepsTheAlarmOfADirtyRun) {
  EXPECT_THAT(screen_of(assembled(mocks::kill_prod(), true)),
              AllOf(HasSubstr("DIRTY"), HasSubstr("not proven undone")));
}

TEST(Advice, AnAlternativeIsNoFurtherStep) {
  EXPECT_THAT(unwrapped(render(assembled(mocks::kill_prod()))),
              AllOf(HasSubstr("3. have Pacemaker"),
                    HasSubstr("Or, instead of steps 2 and 3: 1. move to DRBD 9"),
                    HasSubstr("2. then have drbd-reactor"), Not(HasSubstr(" 4. "))));
}

TEST(Advice, AnInconclusiveRunOnlySaysHowToGetAConclusiveOne) {
  mocks::SyntheticRun unconfirmed = mocks::kill_prod();
  report_testing::drop_events(unconfirmed, kinds::kFaultConfirmed);
  EXPECT_THAT(assembled(unconfirmed).next_steps,
              ElementsAre(HasSubstr("why node.power-off has no effect on prod")));

  mocks::SyntheticRun unwell = mocks::kill_prod();
  for (Event& event : unwell.history.events)
    if (event.kind == kinds::kBaseline) event.text = R"({"ok":false,"why":"12 bad answers"})";
  EXPECT_THAT(assembled(unwell).next_steps, ElementsAre(HasSubstr("ernstfall check")));

  mocks::SyntheticRun close = mocks::kill_prod({.attended = true});
  const RtoResult rto = assembled(close).rto;
  close.scenario.expect.rto_max =
      Nanos(static_cast<TimeNs>((rto.lower_ms.value() + rto.upper_ms.value()) / 2 * 1e6));
  EXPECT_THAT(assembled(close).next_steps, ElementsAre(HasSubstr("rto cannot be judged")));
}

TEST(Advice, AFaultThatEndedEarlyDidHaveAnEffect) {
  RunReport report = assembled(mocks::kill_prod());
  drop_advice(report);
  report.verdict = RunVerdict::inconclusive;
  report.faults.front().outcome = FaultOutcome::not_seen;
  suggest(report, {}, {}, {});
  EXPECT_THAT(screen_of(report), HasSubstr("To get a conclusive run: look in the log of prod"));

  drop_advice(report);
  report.cluster_class = ClusterClass::unsafe;
  suggest(report, {}, {}, {});
  EXPECT_THAT(screen_of(report),
              AllOf(HasSubstr("compare the two copies"), Not(HasSubstr("To get a"))));
}

TEST(Figures, AreNotBrokenAtTheEndOfALine) {
  EXPECT_EQ(wrap("back 4.3 s ± 0.4 s later", 15, 0), "back\n4.3 s ± 0.4 s\nlater\n");
  EXPECT_EQ(wrap("after 1 min 02.0 s", 13, 0), "after\n1 min 02.0 s\n");
  EXPECT_EQ(wrap("it has 12 MiB.", 10, 0), "it has\n12 MiB.\n");
  EXPECT_EQ(wrap("it has 12 seats", 10, 0), "it has 12\nseats\n");
}

TEST(Figures, HaveNoBoundOfZero) {
  OutageValue time{1000, 2000, true};
  time.ended_by_test_ms = 0;
  EXPECT_EQ(Text(time).english(), "1.5 s ± 0.5 s");
  time.lower_ms = 0;
  EXPECT_EQ(Text(time).english(), "at most 2.0 s");
}

}  // namespace
}  // namespace ernstfall::one_screen_test
