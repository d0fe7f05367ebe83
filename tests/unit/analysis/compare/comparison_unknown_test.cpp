// comparison_unknown_test: missing data, and planted changes around the runs, are never taken for a pass.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/analysis/compare/comparison.h"
#include "harness/foundation/lang/messages.h"
#include "reports/render.h"
#include "tests/mocks/marked_words.h"
#include "tests/mocks/synthetic_reports.h"
#include "tests/unit/analysis/compare/comparison_testing.h"

namespace ernstfall {
namespace {

using comparison_testing::compare;
using comparison_testing::measure_of;
using comparison_testing::Sides;
using comparison_testing::ten_each;
using mocks::Recovery;
using testing::AllOf;
using testing::Contains;
using testing::Ge;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Le;
using testing::Not;
using testing::SizeIs;

// Three runs of each side can prove nothing, however far apart they are: 1 split of 20.
TEST(Compare, FewRunsAreNotEnoughAndItSaysHowManyAre) {
  const ComparisonReport report = compare(ten_each({}, mocks::slower({}, 3), 1, 3));
  EXPECT_EQ(report.outcome, Verdict::unknown);
  EXPECT_EQ(exit_code_for(report.outcome), ExitCode::inconclusive);
  ASSERT_TRUE(report.scenarios[0].repeats);
  EXPECT_THAT(*report.scenarios[0].repeats, AllOf(Ge(5U), Le(40U)));
  EXPECT_THAT(render(report), AllOf(HasSubstr("UNKNOWN"), HasSubstr("not enough data"),
                                    Not(HasSubstr("NO REGRESSION"))));
}

// One value has no spread: how many repeats would be enough is not guessed from it, however wide or
// narrow its bounds are. What is certain is with how few nothing can be said.
TEST(Compare, OneRunOnEachSideCannotEstimateTheRunsNeeded) {
  Recovery coarse;
  coarse.probe_period_ms = 5'000;  // its bounds leave little to see
  Recovery coarser;
  coarser.probe_period_ms = 20'000;
  for (const Recovery& recovery : {Recovery{}, coarse, coarser})
    for (const int count : {1, 2}) {
      const ComparisonReport report = compare(ten_each(recovery, recovery, 1, count));
      const ScenarioComparison& scenario = report.scenarios[0];
      EXPECT_EQ(report.outcome, Verdict::unknown);
      EXPECT_FALSE(scenario.repeats);
      EXPECT_EQ(scenario.repeats_least, 4U);
      const bool wide = recovery.probe_period_ms > 15'000;
      const Text& note = measure_of(scenario, "users cut off").note;
      EXPECT_THAT(note, HasSubstr("at least 4 repeats on each side"));
      EXPECT_THAT(note,
                  wide ? HasSubstr("a higher probe `rate`") : HasSubstr("their spread will show"));
      for (const std::string& text : {render(report), render(report, {Format::markdown}),
                                      render(report, {Format::html}), render_json(report)})
        EXPECT_THAT(text,
                    Not(testing::AnyOf(HasSubstr("would be enough"), HasSubstr("nough would be"))));
      for (const std::string& text : {render(report, {Format::console, Language::marked}),
                                      render(report, {Format::markdown, Language::marked}),
                                      render(report, {Format::html, Language::marked})})
        EXPECT_THAT(mocks::unmarked_words(text), testing::IsEmpty());
      EXPECT_THAT(render(report), HasSubstr("At least 4 repeats on each side are needed."));
    }
}

TEST(Compare, ProbesThatAskTooSeldomAreNotMendedByRepeats) {
  Recovery coarse;
  coarse.probe_period_ms = 20'000;
  const ComparisonReport report = compare(ten_each(coarse, coarse));
  const Measure& outage = measure_of(report.scenarios[0], "users cut off");
  EXPECT_EQ(outage.outcome, Verdict::unknown);
  EXPECT_FALSE(outage.repeats);
  EXPECT_THAT(outage.note, HasSubstr("no number of repeats"));
}

TEST(Compare, RunsThatDoNotCountAreNamedWithTheirReason) {
  Sides sides = ten_each({}, {}, 1, 14);
  sides.base[0].report.aborted =
      recorded("there is no steady state to disturb, so nothing was touched");
  sides.base[0].report.faults.clear();
  sides.base[1].report.verdict = RunVerdict::inconclusive;
  sides.base[1].report.faults[0].outcome = FaultOutcome::not_seen;
  sides.candidate[2].report.aborted = Msg::rec_stopped_by_user;
  const ComparisonReport report = compare(sides);
  const ScenarioComparison& comparison = report.scenarios[0];
  EXPECT_EQ(comparison.base_runs, 12U);
  EXPECT_EQ(comparison.candidate_runs, 13U);
  EXPECT_THAT(render(report),
              AllOf(HasSubstr("base run-0: ended early: there is no steady state"),
                    HasSubstr("base run-1: inconclusive: node.power-off on prod not seen"),
                    HasSubstr("candidate run-2: ended early: stopped by the user")));
  EXPECT_EQ(measure_of(comparison, "users cut off").base.n, 12U);
}

// What ended badly may be the regression itself: leaving it out must not make a pass.
TEST(Compare, ACandidateThatEndsBadlyIsNoPass) {
  const Sides good = ten_each({}, {}, 1, 14);
  ASSERT_EQ(compare(good).outcome, Verdict::pass);
  const auto planted = [&good](const auto& defect) {
    Sides sides = good;
    defect(sides.candidate[3]);
    return compare(sides).outcome;
  };
  const Verdict unknown = Verdict::unknown;
  EXPECT_EQ(planted([](MadeUpRun& r) { r.report.aborted = "redundancy was not restored"; }),
            unknown);
  EXPECT_EQ(planted([](MadeUpRun& r) { r.report.verdict = RunVerdict::dirty; }), unknown);
  EXPECT_EQ(planted([](MadeUpRun& r) { r.report.history_truncated = true; }), unknown);
  EXPECT_EQ(planted([](MadeUpRun& r) { r.problem = "history: corrupt"; }), unknown);
}

TEST(Compare, AMeasureThatIsMissingIsUnknown) {
  Sides sides = ten_each({}, {}, 1, 14);
  for (MadeUpRun& run : sides.candidate) run.report.rto.lower_ms.reset();
  EXPECT_EQ(compare(sides).outcome, Verdict::unknown);
  for (MadeUpRun& run : sides.base) run.report.rto.lower_ms.reset();
  EXPECT_EQ(compare(sides).outcome, Verdict::unknown);
  sides = ten_each({}, {}, 1, 14);
  for (MadeUpRun& run : sides.candidate) run.report.rto.redundancy_ms.reset();
  EXPECT_EQ(compare(sides).outcome, Verdict::unknown);
  sides = ten_each({}, {}, 1, 14);
  for (MadeUpRun& run : sides.candidate) run.report.rpo.acknowledged = 0;
  EXPECT_EQ(compare(sides).outcome, Verdict::unknown);
}

// Half of the candidate's runs know nothing: the other half does not speak for them.
TEST(Compare, AMeasureThatSomeRunsLackIsUnknown) {
  const auto planted = [](const auto& defect) {
    Sides sides = ten_each({}, {}, 1, 28);
    for (std::size_t i = 0; i < 14; ++i) defect(sides.candidate[i].report);
    return compare(sides);
  };
  EXPECT_EQ(planted([](RunReport&) {}).outcome, Verdict::pass);
  EXPECT_EQ(planted([](RunReport& r) { r.rto.lower_ms.reset(); }).outcome, Verdict::unknown);
  EXPECT_EQ(planted([](RunReport& r) { r.rto.redundancy_ms.reset(); }).outcome, Verdict::unknown);
  const ComparisonReport report = planted([](RunReport& r) { r.rpo.acknowledged = 0; });
  EXPECT_EQ(report.outcome, Verdict::unknown);
  EXPECT_THAT(measure_of(report.scenarios[0], "acknowledged writes lost").note,
              HasSubstr("not measured in 14 of 28 runs"));
}

// Planted: a few that never came back, which no median shows.
TEST(Compare, OneRunThatNeverComesBackIsNoPass) {
  Sides sides = ten_each({}, {}, 1, 14);
  ASSERT_EQ(compare(sides).outcome, Verdict::pass);
  const auto never_back = [](MadeUpRun& run) {
    run.report.rto.upper_ms.reset();
    run.report.verdict = RunVerdict::violated;
  };
  never_back(sides.candidate[2]);
  const ComparisonReport report = compare(sides);
  EXPECT_EQ(report.outcome, Verdict::unknown);
  EXPECT_THAT(report.scenarios[0].reasons,
              Contains(HasSubstr("did not recover by itself in 1 of 14 runs (base: 0 of 14)")));
  // As often as before is no worse.
  never_back(sides.base[7]);
  EXPECT_EQ(compare(sides).outcome, Verdict::pass);
}

TEST(Compare, WhatNeverRecoversIsARegression) {
  Sides sides = ten_each({}, {});
  for (MadeUpRun& run : sides.candidate) {
    run.report.rto.lower_ms = 300'000;
    run.report.rto.upper_ms.reset();
  }
  const ComparisonReport report = compare(sides);
  EXPECT_EQ(measure_of(report.scenarios[0], "users cut off").outcome, Verdict::fail);
  EXPECT_THAT(render(report), HasSubstr("not recovered"));
  const auto json = nlohmann::json::parse(render_json(report));
  EXPECT_TRUE(json["scenarios"][0]["measures"][0]["shift"]["upper"].is_null());
}

TEST(Compare, NoOutageOnBothSidesIsNoRegression) {
  Sides sides = ten_each({}, {}, 1, 14);
  for (auto* side : {&sides.base, &sides.candidate})
    for (MadeUpRun& run : *side) {
      run.report.rto.outage_observed = false;
      run.report.rto.lower_ms = run.report.rto.upper_ms = 0;
    }
  EXPECT_EQ(compare(sides).outcome, Verdict::pass);
  for (MadeUpRun& run : sides.candidate) {
    run.report.rto.outage_observed = true;
    run.report.rto.lower_ms = 900;
    run.report.rto.upper_ms = 1100;
  }
  EXPECT_EQ(compare(sides).outcome, Verdict::fail);
}

TEST(Compare, DifferencesAroundTheRunsComeFirst) {
  Sides sides = ten_each({}, {});
  for (MadeUpRun& run : sides.candidate) {
    run.environment["version: drbd@prod"] = "9.2.12";
    run.environment["node: prod drbd-options r0 options on-no-quorum"] = "io-error";
  }
  const ComparisonReport report = compare(sides);
  const std::string text = render(report);
  EXPECT_THAT(text,
              AllOf(HasSubstr("version: drbd@prod             base 9.2.10 · candidate 9.2.12"),
                    HasSubstr("base not recorded")));
  EXPECT_LT(text.find("9.2.12"), text.find("users cut off"));
  EXPECT_NE(report.outcome, Verdict::fail);
}

TEST(Compare, AnotherTestIsNeverAPass) {
  Sides sides = ten_each({}, {}, 1, 14);
  for (MadeUpRun& run : sides.candidate) run.environment["scenario: faults.0.hold"] = "5s";
  ASSERT_EQ(compare(sides).outcome, Verdict::unknown);
  EXPECT_THAT(compare(sides).scenarios[0].reasons[0], HasSubstr("not runs of the same test"));
  CompareSettings settings;
  settings.accept_scenario_changes = true;
  EXPECT_EQ(compare(sides, settings).outcome, Verdict::pass);
  // Titles and limits change nothing that happens.
  sides = ten_each({}, {}, 1, 14);
  for (MadeUpRun& run : sides.candidate) run.environment["scenario: expect.rto_max"] = "5s";
  EXPECT_EQ(compare(sides).outcome, Verdict::pass);
}

TEST(Compare, AScenarioThatOneSideLacksIsUnknown) {
  Sides sides = ten_each({}, {}, 1, 14);
  sides.base.push_back(sides.base[0]);
  sides.base.back().report.scenario = "partition";
  const ComparisonReport report = compare(sides);
  ASSERT_THAT(report.scenarios, SizeIs(2));
  EXPECT_EQ(report.outcome, Verdict::unknown);
  EXPECT_THAT(report.scenarios[1].reasons, Contains("the candidate has no run of it"));
  EXPECT_EQ(compare_runs({}, {}, {}).outcome, Verdict::unknown);
}

}  // namespace
}  // namespace ernstfall
