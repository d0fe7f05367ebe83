// assessment_report_test: what the pages of an assessment say.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <nlohmann/json.hpp>

#include "harness/analysis/assess/assessment.h"
#include "reports/render.h"
#include "tests/mocks/golden.h"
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
using testing::HasSubstr;
using testing::Not;

TEST(AssessReport, IsTheGoldenPage) {
  const Assessment a = assess(mocks::homelab_runs());
  mocks::expect_golden("assessment/assessment.txt", render(a));
  mocks::expect_golden("assessment/assessment.md", render(a, {Format::markdown}));
  mocks::expect_golden("assessment/assessment.de.md",
                       render(a, {Format::markdown, Language::german}));
  mocks::keep_page("assessment.html", render(a, {Format::html}));
  mocks::expect_golden("assessment/assessment.json", render_json(a) + "\n");
}

// A slot without an answer is no outage, and no proof that there was none.
TEST(AssessReport, WhereNoOutageWasSeenItSaysHowLongOneCouldHaveBeen) {
  std::vector<MadeUpRun> runs = homelab_runs();
  const auto served = std::find_if(runs.begin(), runs.end(), [](const MadeUpRun& run) {
    return !run.report.rto.outage_observed;
  });
  ASSERT_NE(served, runs.end());
  EXPECT_THAT(render(assess(runs), {Format::markdown}), Not(HasSubstr("at most 414 ms")));
  served->report.rto.upper_ms = 414;
  EXPECT_THAT(render(assess(runs), {Format::markdown}), HasSubstr("| at most 414 ms |"));
}

// The sentence about how little no loss proves is only said where there was none, and of runs in
// which it would have been seen.
TEST(Assess, OnlyRunsWithAcknowledgedWritesCountAsLossless) {
  std::vector<MadeUpRun> runs = recovering_runs();
  const std::size_t all = runs.size();
  EXPECT_THAT(render(assess(runs), {Format::markdown}),
              HasSubstr("No loss in " + std::to_string(all) + " runs"));
  runs[0].report.rpo.acknowledged = 0;
  EXPECT_THAT(render(assess(runs), {Format::markdown}),
              HasSubstr("No loss in " + std::to_string(all - 1) + " runs"));
  MadeUpRun other = mocks::run_of(runs, "disk-prod");
  other.folder = "runs/fill";
  mocks::set_fault(other.report.faults.front(), "disk.fill");
  other.report.rpo.lost = 3;
  runs.push_back(other);
  EXPECT_THAT(render(assess(runs), {Format::markdown}), Not(HasSubstr("No loss in")));
}

TEST(Assess, NoSinglePointSeenIsNotSaidWithoutWhatWasNotTested) {
  const std::vector<MadeUpRun> all = recovering_runs();
  EXPECT_THAT(render(assess(all), {Format::markdown}), HasSubstr("the nodes were not read"));
  const std::vector<MadeUpRun> few{all[0], all[1]};
  const Assessment a = assess(few);
  for (const std::string& text :
       {render(a, {Format::markdown}), render(a, {Format::html}), render(a)})
    EXPECT_THAT(text, HasSubstr("Unknown. No run has shown one, but "));
}

TEST(AssessReport, JsonHoldsEveryRuleWithItsEvidence) {
  const auto json = nlohmann::json::parse(render_json(assess(homelab_runs())));
  EXPECT_EQ(json["class"], "backup-like");
  EXPECT_EQ(json["rules"].size(), assessment_rules().size());
  for (const auto& rule : json["rules"]) {
    EXPECT_FALSE(rule["evidence"].empty()) << rule["id"];
    for (const auto& evidence : rule["evidence"]) EXPECT_NE(evidence["text"], "");
  }
}

TEST(AssessReport, PageIsAccessibleAndLoadsNothing) {
  std::vector<MadeUpRun> runs = homelab_runs();
  runs[0].report.scenario = "<script>alert(1)</script>";
  const std::string html = render(assess(runs), {Format::html, Language::german});
  EXPECT_THAT(html, AllOf(HasSubstr("<html lang=\"de\">"), HasSubstr("<caption>"),
                          HasSubstr("<th scope=\"col\">"), HasSubstr("<th scope=\"row\">"),
                          HasSubstr("/report.html\"")));
  EXPECT_THAT(html, AllOf(Not(HasSubstr("<script")), Not(HasSubstr("src="))));
}

// Nobody asks two faults at once for more than the data: a page that says `ha` must not show it red
// without a word.
TEST(AssessReport, APairThatWaitedForTheUndoIsNoFailure) {
  std::vector<MadeUpRun> runs = recovering_runs();
  mocks::outage(mocks::run_of(runs, "stale-takeover-prod-mirror"), RecoveredBy::undo, 80'000,
                80'500);
  const Assessment a = assess(runs);
  ASSERT_EQ(a.cluster_class, ClusterClass::ha);
  const std::string html = render(a, {Format::html});
  EXPECT_THAT(html,
              AllOf(HasSubstr("two faults at once"), Not(HasSubstr("✕</b>&nbsp;down until"))));
  EXPECT_THAT(render(a, {Format::markdown, Language::german}),
              HasSubstr("zwei Störungen zugleich"));

  // The same of one fault is one.
  mocks::outage(mocks::run_of(runs, "data-power-prod"), RecoveredBy::undo, 80'000, 80'500);
  EXPECT_THAT(render(assess(runs), {Format::html}), HasSubstr("✕</b>&nbsp;down until"));
}

// A quorum, and no way to fence: what is met has to be read, not counted.
TEST(AssessReport, ConsoleNamesTheWayByWhichARuleIsMet) {
  const Assessment a = assess(recovering_runs());
  ASSERT_EQ(state_of(a, AssessRule::fencing), Verdict::pass);
  const auto met = evidence_of(a, AssessRule::fencing, Verdict::pass);
  const auto not_met = evidence_of(a, AssessRule::fencing, Verdict::fail);
  ASSERT_FALSE(met.empty());
  ASSERT_FALSE(not_met.empty());
  const std::string text = render(a);
  const std::string rule = text.substr(text.find("fencing: "));
  EXPECT_THAT(rule, AllOf(HasSubstr("✓ " + met.front().substr(0, 20)),
                          HasSubstr("– " + not_met.front().substr(0, 20)), Not(HasSubstr("✕"))));
}

TEST(AssessReport, ConsoleFitsEightyColumns) {
  for (const Language language : {Language::english, Language::german}) {
    const std::string text = render(assess(homelab_runs()), {Format::console, language});
    EXPECT_THAT(text, HasSubstr("BACKUP-LIKE"));
    for (const std::string& line : split(text, '\n'))
      EXPECT_LE(
          std::count_if(line.begin(), line.end(),
                        [](char c) { return (static_cast<unsigned char>(c) & 0xC0U) != 0x80U; }),
          80)
          << line;
  }
}

}  // namespace
}  // namespace ernstfall
