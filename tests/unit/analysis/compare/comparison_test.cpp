// comparison_test: planted regressions; and how often the gate is right.
#include "harness/analysis/compare/comparison.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/compare/judge.h"
#include "tests/mocks/synthetic_reports.h"
#include "tests/unit/analysis/compare/comparison_testing.h"

namespace ernstfall {
namespace {

using comparison_testing::compare;
using comparison_testing::measure_of;
using comparison_testing::Sides;
using comparison_testing::ten_each;
using mocks::Recovery;
using testing::Contains;
using testing::HasSubstr;
using testing::Not;
using testing::SizeIs;

// The promise of the gate, at the spread that the benchmark documents, with a fixed seed.
TEST(Compare, IsRightAsOftenAsPromised) {
  const Recovery same;
  int false_alarms = 0;
  int passed = 0;
  int found = 0;
  for (std::uint64_t pair = 0; pair < 100; ++pair) {
    const Verdict calm = compare(ten_each(same, same, 1000 + pair)).outcome;
    false_alarms += calm == Verdict::fail ? 1 : 0;
    passed += calm == Verdict::pass ? 1 : 0;
    const Sides slow = ten_each(same, mocks::slower(same, 1.3), 2000 + pair);
    found += compare(slow).outcome == Verdict::fail ? 1 : 0;
  }
  EXPECT_LE(false_alarms, 5);
  EXPECT_GE(found, 90);
  EXPECT_GE(passed, 60);  // a gate that always says "not enough data" would be none
}

TEST(Compare, AnOutageThatTheTestEndedIsABound) {
  // The outage's outcome, given each side's hold (0: it recovers by itself) and the time after it.
  const auto outcome = [](double base_hold, double base_ms, double hold, double ms) {
    const auto side = [](double held, double after) {
      Rows rows;
      for (int run = 0; run < 10; ++run) {
        RunRow row;
        row.outage = {held + after + run * 10, held + after + run * 10 + 100, true,
                      held > 0 ? std::optional(held) : std::nullopt};
        rows.push_back(std::make_shared<RunRow>(row));
      }
      return rows;
    };
    return judge_measures(side(base_hold, base_ms), side(hold, ms), {}, 0.05).front().outcome;
  };
  EXPECT_EQ(outcome(8e3, 4e3, 45e3, 4e3), Verdict::pass) << "only the hold differs";
  EXPECT_EQ(outcome(45e3, 4e3, 45e3, 7e3), Verdict::fail) << "the hold must not hide it";
  EXPECT_EQ(outcome(0, 20e3, 45e3, 4e3), Verdict::fail) << "no failover any more";
  EXPECT_NE(outcome(45e3, 4e3, 0, 70e3), Verdict::fail) << "70 s may be less than the bound hid";
}

TEST(Compare, OnePhaseThatIsSlowerIsFoundAndNamed) {
  Recovery slow;
  slow.promoted_ms *= 1.8;
  const ComparisonReport report = compare(ten_each({}, slow));
  ASSERT_THAT(report.scenarios, SizeIs(1));
  EXPECT_EQ(report.outcome, Verdict::fail);
  EXPECT_EQ(measure_of(report.scenarios[0], "noticed by DRBD -> promoted").outcome, Verdict::fail);
  EXPECT_NE(measure_of(report.scenarios[0], "fault -> noticed by DRBD").outcome, Verdict::fail);
  EXPECT_EQ(exit_code_for(report.outcome), ExitCode::violated);
}

TEST(Compare, FasterIsNoRegressionAndSaysSo) {
  const ComparisonReport report = compare(ten_each({}, mocks::slower({}, 0.6)));
  EXPECT_EQ(report.outcome, Verdict::pass);
  EXPECT_TRUE(measure_of(report.scenarios[0], "users cut off").better);
  EXPECT_EQ(exit_code_for(report.outcome), ExitCode::pass);
}

// Nothing but the rate of the questions differs: the same times are seen in wider bounds.
TEST(Compare, ADifferentProbeRateIsNotARegression) {
  Recovery often;
  Recovery seldom;
  seldom.probe_period_ms = 4'000;
  for (std::uint64_t seed = 0; seed < 20; ++seed) {
    EXPECT_NE(compare(ten_each(often, seldom, seed)).outcome, Verdict::fail) << seed;
    EXPECT_NE(compare(ten_each(seldom, often, seed)).outcome, Verdict::fail) << seed;
  }
}

// A base that was asked every five seconds may have had the same outage of 2 s, and not have seen
// it.
TEST(Compare, AnOutageThatTheBaseCouldNotSeeIsNoRegression) {
  const auto outcome_with = [](double base_period_ms) {
    Sides sides = ten_each({}, {});
    for (MadeUpRun& run : sides.base) {
      run.report.rto.outage_observed = false;
      run.report.rto.lower_ms = run.report.rto.upper_ms = 0;
      run.report.rto.probe_period_ms = base_period_ms;
    }
    for (MadeUpRun& run : sides.candidate) {
      run.report.rto.lower_ms = 1'900;
      run.report.rto.upper_ms = 2'100;
    }
    return measure_of(compare(sides).scenarios[0], "users cut off").outcome;
  };
  EXPECT_EQ(outcome_with(5'000), Verdict::unknown);
  EXPECT_EQ(outcome_with(200), Verdict::fail);
}

// In the same moment of loss a ledger loses as many writes as it makes then.
void answer_in(std::vector<MadeUpRun>& runs, double ms) {
  for (MadeUpRun& run : runs) {
    ProbeLatency& latency = run.report.latencies.emplace_back();
    latency.during.p50 = Latency::Value{ms, ms};
    ms *= 1.01;
  }
}

TEST(Compare, SlowerAnswersDuringTheFaultAreARegression) {
  const auto outcome_at = [](double candidate_ms) {
    Sides sides = ten_each({}, {});
    answer_in(sides.base, 60);
    answer_in(sides.candidate, candidate_ms);
    const ScenarioComparison result = compare(sides).scenarios.at(0);
    return std::pair{measure_of(result, "answers during the fault").outcome, result.outcome};
  };
  const auto regression = std::pair{Verdict::fail, Verdict::fail};
  const auto none = std::pair{Verdict::pass, Verdict::pass};
  EXPECT_EQ(outcome_at(900), regression);
  EXPECT_EQ(outcome_at(60), none);
  EXPECT_EQ(outcome_at(200), none) << "within the tolerance of 250 ms, as for an outage";
}

// Runs whose users were cut off for the whole fault have no latency, and are compared as before.
TEST(Compare, LatencyThatOneSideLacksChangesNothing) {
  Sides sides = ten_each({}, {});
  const Verdict without = compare(sides).outcome;
  EXPECT_THROW(measure_of(compare(sides).scenarios.at(0), "answers during the fault"),
               std::runtime_error);
  answer_in(sides.base, 60);
  const ScenarioComparison result = compare(sides).scenarios.at(0);
  EXPECT_EQ(result.outcome, without);
  EXPECT_EQ(measure_of(result, "answers during the fault").outcome, Verdict::unknown);
}

TEST(Compare, LostWritesAreWeighedByTheRateOfTheLedger) {
  const auto outcome_with = [](double base_hz, std::uint64_t base_lost, double candidate_hz,
                               std::uint64_t candidate_lost) {
    Sides sides = ten_each({}, {});
    for (MadeUpRun& run : sides.base) {
      run.report.rpo.rate_hz = base_hz;
      run.report.rpo.lost = base_lost;
    }
    for (MadeUpRun& run : sides.candidate) {
      run.report.rpo.rate_hz = candidate_hz;
      run.report.rpo.lost = candidate_lost;
    }
    return measure_of(compare(sides).scenarios[0], "acknowledged writes lost").outcome;
  };
  EXPECT_EQ(outcome_with(5, 0, 5, 1), Verdict::fail);
  EXPECT_EQ(outcome_with(0.5, 0, 5, 3), Verdict::unknown);
  EXPECT_EQ(outcome_with(0.5, 0, 5, 60), Verdict::fail) << "six writes of the base";
  EXPECT_EQ(outcome_with(1, 2, 5, 10), Verdict::unknown);
  EXPECT_EQ(outcome_with(5, 10, 5, 10), Verdict::pass);
  EXPECT_EQ(outcome_with(5, 2, 0.5, 2), Verdict::unknown) << "twenty at the base's rate";
}

TEST(Compare, SlowerWithinTheToleranceIsAccepted) {
  Recovery steady;
  steady.sigma = 0.02;
  steady.phase_sigma = 0.02;
  const Sides sides = ten_each(steady, mocks::slower(steady, 1.15));
  EXPECT_EQ(compare(sides).outcome, Verdict::fail);
  CompareSettings wide;
  wide.tolerance = {25, 0};
  EXPECT_EQ(compare(sides, wide).outcome, Verdict::pass);
}

TEST(Compare, OneLostWriteIsARegressionWhenTheBaseLostNone) {
  Sides sides = ten_each({}, {});
  sides.candidate[4].report.rpo.lost = 1;
  const ComparisonReport report = compare(sides);
  EXPECT_EQ(report.outcome, Verdict::fail);
  EXPECT_EQ(measure_of(report.scenarios[0], "acknowledged writes lost").outcome, Verdict::fail);
  CompareSettings settings;
  settings.lost_tolerance = 1;
  EXPECT_NE(compare(sides, settings).outcome, Verdict::fail);
}

// Planted: another run in which more may be lost, which hid the loss that is certain.
TEST(Compare, ALossThatIsCertainIsNotHiddenByOneThatIsNot) {
  Sides sides = ten_each({}, {});
  sides.candidate[4].report.rpo.lost = 2;
  sides.candidate[5].report.rpo.unaudited = 100;
  EXPECT_EQ(compare(sides).outcome, Verdict::fail);
  // Nor does a run of the base that lost more for certain hide how much another one may have lost.
  sides = ten_each({}, {});
  sides.base[1].report.rpo.lost = 5;
  sides.base[2].report.rpo.unaudited = 8;
  CompareSettings settings;
  settings.lost_tolerance = 6;
  const ComparisonReport report = compare(sides, settings);
  EXPECT_THAT(measure_of(report.scenarios[0], "acknowledged writes lost").note,
              Not(HasSubstr("none lost")));
}

TEST(Compare, LossOnBothSidesIsAMatterOfNumbers) {
  Sides sides = ten_each({}, {});
  for (std::size_t i = 0; i < 10; ++i) {
    sides.base[i].report.rpo.lost = i;
    sides.candidate[i].report.rpo.lost = i;
  }
  EXPECT_NE(compare(sides).outcome, Verdict::fail);
  for (MadeUpRun& run : sides.candidate) run.report.rpo.lost += 100;
  EXPECT_EQ(compare(sides).outcome, Verdict::fail);
}

TEST(Compare, ABrokenInvariantCountsEvenInARunThatDoesNot) {
  Sides sides = ten_each({}, {});
  sides.candidate[0].report.checks[0].verdict = Verdict::fail;
  sides.candidate[0].report.aborted = "DRBD called its split-brain helper";
  const ComparisonReport report = compare(sides);
  EXPECT_EQ(report.outcome, Verdict::fail);
  EXPECT_THAT(report.scenarios[0].reasons,
              Contains(HasSubstr("single-primary: broken in 1 of 10")));
}

// Planted: what DRBD promised is gone, and no measure of the service says so.
TEST(Compare, AcknowledgedBlocksThatTheBaseNeverLostAreARegression) {
  for (const char* name : {"block-loss", "write-order"}) {
    Sides sides = ten_each({}, {}, 1, 14);
    for (auto* side : {&sides.base, &sides.candidate})
      for (MadeUpRun& run : *side) run.report.checks.push_back({name, Verdict::pass, "", {}});
    EXPECT_EQ(compare(sides).outcome, Verdict::pass);
    sides.candidate[3].report.checks.back().verdict = Verdict::fail;
    sides.candidate[3].report.verdict = RunVerdict::violated;
    const ComparisonReport report = compare(sides);
    EXPECT_EQ(report.outcome, Verdict::fail);
    EXPECT_THAT(report.scenarios[0].reasons,
                Contains(HasSubstr(std::string(name) + ": broken in 1 of 14")));
    // Nobody watched the candidate's blocks.
    for (MadeUpRun& run : sides.candidate) run.report.checks.pop_back();
    EXPECT_EQ(compare(sides).outcome, Verdict::unknown);
  }
}

TEST(Compare, ARegressionBeatsUnknownElsewhere) {
  Sides sides = ten_each({}, mocks::slower({}, 2));
  sides.base.push_back(sides.base[0]);
  sides.base.back().report.scenario = "a-partition";
  EXPECT_EQ(compare(sides).outcome, Verdict::fail);
}

TEST(ParseTolerance, TakesShareTimeOrBoth) {
  EXPECT_DOUBLE_EQ(parse_tolerance("10%")->of(2000), 200);
  EXPECT_DOUBLE_EQ(parse_tolerance("2s")->of(1e6), 2000);
  EXPECT_DOUBLE_EQ(parse_tolerance("10%,250ms")->of(1000), 250);
  for (const char* wrong : {"", "10", "fast", "1%,2s,3s", "-1%", "1%,2%", "1s,2s"})
    EXPECT_FALSE(parse_tolerance(wrong)) << wrong;
}

}  // namespace
}  // namespace ernstfall
