// comparison_report_test: what the pages of a comparison say.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/analysis/compare/comparison.h"
#include "harness/foundation/lang/messages.h"
#include "reports/render.h"
#include "tests/mocks/golden.h"
#include "tests/mocks/marked_words.h"
#include "tests/mocks/synthetic_reports.h"
#include "tests/unit/analysis/compare/comparison_testing.h"

namespace ernstfall {
namespace {

using comparison_testing::compare;
using comparison_testing::Sides;
using comparison_testing::ten_each;
using mocks::Recovery;
using testing::AllOf;
using testing::HasSubstr;
using testing::Not;

TEST(Compare, IsTheGoldenPage) {
  Recovery slow;
  slow.promoted_ms *= 2.2;
  Sides sides = ten_each({}, slow, 7);
  for (MadeUpRun& run : sides.candidate) run.environment["version: drbd@prod"] = "9.2.12";
  for (MadeUpRun& run : sides.base) run.environment["version: drbd@prod"] = "9.2.10";
  sides.candidate[3].report.aborted = Msg::rec_stopped_by_user;
  ComparisonReport report = compare(sides);
  report.base = "runs/before";
  report.candidate = "runs/after";
  mocks::expect_golden("comparison/comparison.txt", render(report));
  mocks::expect_golden("comparison/comparison.md", render(report, {Format::markdown}));
  mocks::expect_golden("comparison/comparison.de.md",
                       render(report, {Format::markdown, Language::german}));
  mocks::expect_golden("comparison/comparison.json", render_json(report) + "\n");
  mocks::expect_golden("comparison/comparison.html", render(report, {Format::html}));
}

TEST(Compare, EveryRendererSaysTheOutcome) {
  const ComparisonReport report = compare(ten_each({}, mocks::slower({}, 2)));
  EXPECT_THAT(render(report), HasSubstr("REGRESSION  users cut off"));
  EXPECT_THAT(render(report, {Format::markdown}), HasSubstr("# Comparison: REGRESSION"));
  const auto json = nlohmann::json::parse(render_json(report));
  EXPECT_EQ(json["outcome"], "regression");
  EXPECT_EQ(json["schema_version"], 1);
  EXPECT_EQ(json["scenarios"][0]["measures"][0]["base"]["n"], 10);
  const std::string html = render(report, {Format::html});
  EXPECT_THAT(html, AllOf(HasSubstr("verdict violated"), HasSubstr("users cut off")));
}

// A number stands with what it is known to within, on every page.
TEST(Compare, ValuesAreShownWithTheirBounds) {
  Sides sides = ten_each({}, {}, 1, 1);
  for (auto* side : {&sides.base, &sides.candidate}) {
    side->front().report.rto.lower_ms = 9'100;
    side->front().report.rto.upper_ms = 9'300;
    side->front().report.rpo.lost = 2;
    side->front().report.rpo.unaudited = 3;
  }
  const ComparisonReport report = compare(sides);
  for (const std::string& text :
       {render(report), render(report, {Format::markdown}), render(report, {Format::html})})
    EXPECT_THAT(text, AllOf(HasSubstr("9.2 s ± 0.1 s"), HasSubstr("2 to 5")));
}

TEST(Compare, TextOfNodesCannotBecomeMarkup) {
  Sides sides = ten_each({}, {});
  for (MadeUpRun& run : sides.candidate)
    run.environment["version: x"] = "<script>alert(1)</script>|";
  const ComparisonReport report = compare(sides);
  EXPECT_THAT(render(report, {Format::html}), Not(HasSubstr("<script>alert")));
  EXPECT_THAT(render(report, {Format::markdown}), HasSubstr("\\|"));
}

// Both sides with every kind of note: worse, not enough, left out, another test.
TEST(CompareLanguage, EveryReportOfAComparisonCanBeSaidInGerman) {
  std::mt19937_64 random(3);
  std::vector<MadeUpRun> base = mocks::recovery_runs({}, random, 6);
  std::vector<MadeUpRun> candidate = mocks::recovery_runs(mocks::slower({}, 2), random, 6);
  candidate[0].report.aborted = Msg::rec_stopped_by_user;
  candidate[1].report.history_truncated = true;
  candidate[2].environment["scenario: faults.0.hold"] = "90s";
  candidate[3].report.rpo.lost = 2;
  for (const std::size_t few : {std::size_t{6}, std::size_t{1}, std::size_t{0}}) {
    base.resize(std::max<std::size_t>(few, 1));
    // Probes that ask too seldom, on both sides.
    for (std::vector<MadeUpRun>* side : {&base, &candidate})
      for (MadeUpRun& run : *side)
        if (few == 0 && run.report.rto.lower_ms && run.report.rto.upper_ms)
          *run.report.rto.upper_ms += 60'000;
    ComparisonReport report = compare_runs(rows_of(base), rows_of(candidate), {});
    report.base = "runs/base";
    report.candidate = "runs/candidate";
    const auto all = [&report](Language language) {
      return std::vector<std::string>{render(report, {Format::console, language}),
                                      render(report, {Format::markdown, language}),
                                      render(report, {Format::html, language})};
    };
    for (const std::string& text : all(Language::marked))
      EXPECT_THAT(mocks::unmarked_words(text), testing::IsEmpty());
    EXPECT_THAT(all(Language::german)[2], testing::HasSubstr("<html lang=\"de\">"));
    EXPECT_THAT(all(Language::german)[0], testing::HasSubstr("vorzeitig beendet: vom Benutzer"));
  }
}

}  // namespace
}  // namespace ernstfall
