// trend_test: when a change is told, what stands beside it, and which nights are missing.
#include "harness/analysis/trend/trend.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <limits>

#include "harness/analysis/status/status.h"
#include "harness/analysis/trend/chart.h"
#include "harness/analysis/trend/doubt.h"
#include "reports/render.h"
#include "tests/mocks/marked_words.h"
#include "tests/mocks/synthetic_nights.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using testing::AnyOf;
using testing::ElementsAre;
using testing::Field;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::SizeIs;

// `count` values around `middle`, no two alike, in no order.
void add_around(std::vector<double>& values, double middle, int count) {
  for (int i = 0; i < count; ++i)
    values.push_back(middle + (i * 7 % 11) * 0.1 +
                     static_cast<double>(values.size()) * 1e-3 * (i % 2 == 0 ? 1 : -1));
}

TEST(Trend, AnOutageThatTheTestEndedIsABound) {
  // From the 26th night on the hold (0: it recovers by itself) and the time after it are these.
  const auto shifts = [](double hold_s, double after_s, bool never_recovers_once = false) {
    std::vector<RunSummary> runs(35);
    for (std::size_t night = 0; night < runs.size(); ++night) {
      const double held_ms = 1000 * (night < 25 ? 45 : hold_s);
      const double ms =
          held_ms + 1000 * (night < 25 ? 4 : after_s) + static_cast<double>(night * 7 % 11) * 20;
      runs[night].counts = true;
      runs[night].started_utc = fmt::format("2026-{:02}-{:02}", 1 + night / 20, 1 + night % 20);
      runs[night].outage = {ms, ms, true, held_ms > 0 ? std::optional(held_ms) : std::nullopt};
    }
    if (never_recovers_once) runs[3].outage = {9e5, std::nullopt, true};
    return shifts_of(runs).size();
  };
  EXPECT_EQ(shifts(90, 4), 0U);
  EXPECT_EQ(shifts(90, 4, true), 0U);
  EXPECT_EQ(shifts(45, 7), 1U);
  EXPECT_EQ(shifts(0, 70), 0U);
  EXPECT_EQ(shifts(0, 20), 1U);
}

TEST(TrendChart, FindsWhereItBecameSlower) {
  std::vector<double> values;
  add_around(values, 40, 25);
  EXPECT_THAT(change_points(values), IsEmpty());
  add_around(values, 52, 8);
  const auto found = change_points(values);
  ASSERT_THAT(found, SizeIs(1));
  EXPECT_TRUE(found[0].larger);
  EXPECT_EQ(found[0].first_after, 25U);
  EXPECT_LT(found[0].noticed_at, 33U);
}

// As a lab had them whose machine was busier from the seventeenth night on, and whose DRBD waited
// longer from the 21st. It is noticed after the fourth night, and five belong to a change.
TEST(TrendChart, ASmallRiseBeforeALargeOneIsNotItsPlace) {
  const std::vector<double> values{5.8, 5.5,  5.6,  5.7,  5.7,  5.8,  5.8,  5.7, 5.6,
                                   5.4, 5.4,  5.3,  5.5,  5.4,  5.5,  5.6,  6.0, 5.8,
                                   6.0, 5.75, 12.2, 11.6, 12.3, 11.9, 12.0, 11.7};
  EXPECT_THAT(change_points(values),
              ElementsAre(Field(&ChangePoint::first_after, AnyOf(19U, 20U))));
}

TEST(TrendChart, SeesASlowdownAfterAnImprovement) {
  std::vector<double> values;
  add_around(values, 60, 30);
  add_around(values, 20, 25);
  add_around(values, 30, 10);  // still better than the first thirty
  EXPECT_THAT(change_points(values),
              ElementsAre(Field(&ChangePoint::larger, false), Field(&ChangePoint::larger, true)));
}

TEST(TrendChart, EqualValuesAndOneBadNightAreNoChange) {
  std::vector<double> values(60, 0.0);  // no outage at all
  EXPECT_THAT(change_points(values), IsEmpty());
  values[50] = std::numeric_limits<double>::infinity();
  EXPECT_THAT(change_points(values), IsEmpty());
}

std::string utc_of(int day) {
  return (day < 31 ? "2026-10-" : "2026-11-") + std::string(day % 31 < 9 ? "0" : "") +
         std::to_string(day % 31 + 1) + "T02:00:00.000Z";
}

RunSummary kill_run(int day, double outage_s, const std::string& drbd = "9.2.10",
                    const std::string& hold = "30s") {
  RunSummary run;
  run.run_id = utc_of(day) + "-kill-prod";
  run.cluster = "home";
  run.scenario = "kill-prod";
  run.started_utc = utc_of(day);
  run.verdict = RunVerdict::pass;
  run.counts = true;
  run.outage = {outage_s * 1000 - 100, outage_s * 1000, true};
  run.outage_allowed_ms = 60'000;
  run.settings = make_settings({{"version: drbd@prod", drbd},
                                {"node: prod drbd-options resource r0 net ping-int", "10"},
                                {"scenario: faults.0.hold", hold}});
  return run;
}

NightReport quiet_night(int day) {
  NightReport night;
  night.night_id = utc_of(day) + "-night";
  night.cluster = "home";
  night.started_utc = utc_of(day);
  night.ended_utc = utc_of(day);
  night.outcome = NightOutcome::good;
  return night;
}

// Slower by a third from day 25 on, with a newer DRBD since day 24.
std::vector<RunSummary> slower_since_an_upgrade() {
  std::vector<double> outages;
  add_around(outages, 40, 25);
  add_around(outages, 53, 9);
  std::vector<RunSummary> runs;
  for (int day = 0; day < 34; ++day)
    runs.push_back(
        kill_run(day, outages[static_cast<std::size_t>(day)], day < 24 ? "9.2.10" : "9.2.11"));
  return runs;
}

TEST(Trend, AChangeStandsBesideWhatElseChangedThen) {
  const std::vector<RunSummary> runs = slower_since_an_upgrade();
  const TrendReport trend = trend_of({"home", runs, {}, {}}, utc_of(36));
  ASSERT_THAT(trend.scenarios, SizeIs(1));
  const TrendScenario& row = trend.scenarios[0];
  EXPECT_EQ(row.since_utc, utc_of(0));
  EXPECT_NEAR(*row.proof_age_days, 3, 0.01);
  ASSERT_THAT(row.shifts, SizeIs(1));
  EXPECT_TRUE(row.shifts[0].longer);
  EXPECT_EQ(row.shifts[0].since_utc, utc_of(25));
  ASSERT_THAT(row.shifts[0].changes, SizeIs(1));
  EXPECT_EQ(row.shifts[0].changes[0].started_utc, utc_of(24));
  EXPECT_EQ(row.shifts[0].changes[0].change.now, "9.2.11");
  const std::string page = render(status_of({{"home", runs}, utc_of(36)}));
  EXPECT_THAT(page, testing::AllOf(HasSubstr("have grown in the test"), HasSubstr("drbd@prod")));
}

TEST(Trend, SlowerAnswersAreFollowedLikeOutages) {
  const auto trend_with = [](double slower_ms) {
    std::vector<RunSummary> runs;
    for (int day = 0; day < 34; ++day) {
      runs.push_back(kill_run(day, 40));
      runs.back().latency_before_ms = 20;
      runs.back().latency_during_ms = (day < 25 ? 60 : slower_ms) + day % 5;
    }
    return trend_of({"home", runs, {}, {}}, utc_of(36));
  };
  const TrendReport slower = trend_with(600);
  const TrendScenario& row = slower.scenarios.at(0);
  EXPECT_THAT(row.shifts, IsEmpty());
  ASSERT_THAT(row.latency_shifts, SizeIs(1));
  EXPECT_EQ(row.latency_shifts[0].since_utc, utc_of(25));
  EXPECT_TRUE(row.is_slower());
  EXPECT_THAT(render(status_of({{"home", row.runs}, utc_of(36)}), {Format::markdown}),
              testing::AllOf(HasSubstr("answers during the fault have been slower since"),
                             HasSubstr("(before: 20 ms)")));
  EXPECT_FALSE(trend_with(80).scenarios.at(0).is_slower()) << "nobody notices 20 ms";
}

TEST(Trend, TheRunThatMadeItCertainTellsTheNight) {
  const std::vector<RunSummary> runs = slower_since_an_upgrade();
  std::vector<int> told;
  for (std::size_t day = 20; day < runs.size(); ++day) {
    const std::vector<RunSummary> until(runs.begin(), runs.begin() + static_cast<int>(day) + 1);
    NightReport report;
    report.runs = {night_run(until.back(), until)};
    note_longer_outages(report, until);
    if (!report.runs[0].longer_since_utc.empty()) told.push_back(static_cast<int>(day));
  }
  ASSERT_THAT(told, SizeIs(1)) << "once, and not every morning";
  EXPECT_THAT(told[0], testing::AllOf(testing::Ge(29), testing::Le(33)));
}

TEST(Trend, AnotherTestBeginsAnew) {
  std::vector<RunSummary> runs = slower_since_an_upgrade();
  runs.push_back(kill_run(35, 80, "9.2.11", "60s"));
  const TrendScenario row = trend_of({"home", runs, {}, {}}, utc_of(36)).scenarios.at(0);
  EXPECT_THAT(row.runs, SizeIs(1));
  EXPECT_EQ(row.other_versions, 34U);
  EXPECT_THAT(row.shifts, IsEmpty());
}

TEST(Trend, AProofSaysWhichVersionsCameAfterIt) {
  std::vector<RunSummary> runs{kill_run(0, 40), kill_run(1, 40, "9.2.11")};
  runs[1].scenario = "other";
  const TrendReport trend = trend_of({"home", runs, {}, {}}, utc_of(9));
  ASSERT_THAT(trend.scenarios, SizeIs(2));
  ASSERT_THAT(trend.scenarios[0].after_proof, SizeIs(1));
  EXPECT_EQ(trend.scenarios[0].after_proof[0].before, "9.2.10");
  EXPECT_THAT(trend.scenarios[1].after_proof, IsEmpty());
}

TEST(Trend, AnOptionThatIsGoneHasChangedAndAnUnknownNodeHasNot) {
  const RunSettings before{{{"node: prod drbd-options net ping-int", "10"},
                            {"node: prod drbd-options net timeout", "60"},
                            {"node: mirror sysctl vm.swappiness", "60"},
                            {"version: k3s@prod", "v1.30"}},
                           {}};
  const RunSettings now{{{"node: prod drbd-options net timeout", "60"}}, {}};
  const auto changes = setting_changes(before, now);
  ASSERT_THAT(changes, SizeIs(1));
  EXPECT_EQ(changes[0].what, "prod drbd-options net ping-int");
  EXPECT_EQ(changes[0].now, "");
}

TEST(Trend, NightsThatNeverBeganAreMissed) {
  std::vector<NightReport> nights;
  for (const int day : {0, 1, 2, 3, 7, 8, 9}) nights.push_back(quiet_night(day));
  const auto gaps = trend_of({"home", {}, nights, {}}, utc_of(12)).gaps;
  ASSERT_THAT(gaps, SizeIs(2));
  EXPECT_EQ(gaps[0].after_utc, utc_of(9));
  EXPECT_EQ(gaps[1].after_utc, utc_of(3));
  EXPECT_EQ(gaps[1].nights, 3U);
  EXPECT_THAT(trend_of({"home", {}, nights, {}}, utc_of(10)).gaps, SizeIs(1))
      << "tonight's may come";
}

TEST(TrendDoubt, TwoSlowestNightsInARowAreLookedIntoOnce) {
  std::vector<RunSummary> runs;
  for (int day = 0; day < 20; ++day) runs.push_back(kill_run(day, 40 + day % 7));
  runs.push_back(kill_run(20, 50));
  EXPECT_FALSE(is_in_doubt("kill-prod", runs, {})) << "too few nights";
  runs.push_back(kill_run(21, 47));
  EXPECT_TRUE(is_in_doubt("kill-prod", runs, {}));
  EXPECT_FALSE(is_in_doubt("other", runs, {}));
  NightReport before = quiet_night(21);
  before.doubts = {{"kill-prod", 5, Verdict::unknown}};
  EXPECT_FALSE(is_in_doubt("kill-prod", runs, {before}));
  runs.push_back(kill_run(22, 41));
  EXPECT_FALSE(is_in_doubt("kill-prod", runs, {}));
}

TEST(TrendDoubt, TheVerdictOfExtraRunsHoldsUntilTheChartFindsTheShift) {
  const auto all = slower_since_an_upgrade();
  NightReport night = quiet_night(26);
  night.doubts = {{"kill-prod", 5, Verdict::fail}};
  const auto after = [&](int day, const NightReport& looked) {
    return trend_of({"home", {all.begin(), all.begin() + day + 1}, {looked}, {}}, utc_of(day))
        .scenarios[0];
  };
  EXPECT_EQ(after(27, night).slower_since_utc, utc_of(26));
  EXPECT_TRUE(after(27, night).is_slower());
  EXPECT_EQ(after(33, night).slower_since_utc, "") << "the chart has it";
  EXPECT_TRUE(after(33, night).is_slower());
  night.doubts[0].answer = Verdict::pass;
  EXPECT_FALSE(after(27, night).is_slower());
}

TEST(TrendDoubt, MoreRunsDecide) {
  const testing_support::TempFolder root;
  std::vector<RunSummary> before;
  std::vector<RunSummary> slow;
  std::vector<RunSummary> usual;
  const auto make = [&root](int day, double up_s) {
    RunSummary made = kill_run(day, up_s);
    made.folder = (root.path() / made.run_id).string();
    mocks::write_run_folder(made.folder, mocks::kill_prod({.service_up_s = up_s, .day = day}),
                            made.started_utc);
    return made;
  };
  for (int day = 0; day < 10; ++day) before.push_back(make(day, 124 + day * 0.3));
  for (int day = 10; day < 12; ++day) before.push_back(make(day, 180));  // on neither side
  for (int i = 0; i < 5; ++i) slow.push_back(make(12 + i, 175 + i * 0.4));
  for (int i = 0; i < 5; ++i) usual.push_back(make(20 + i, 124.1 + i * 0.5));
  const auto answer = [&before](const std::vector<RunSummary>& more) {
    const auto settled = settle_doubt("kill-prod", before, more, mocks::nights_catalogue());
    EXPECT_TRUE(settled) << to_string(settled.error());
    return settled.value_or(Verdict::unknown);
  };
  EXPECT_EQ(answer(slow), Verdict::fail);
  EXPECT_EQ(answer(usual), Verdict::pass);
  before.insert(before.begin(), make(30, 178));
  EXPECT_EQ(answer(slow), Verdict::unknown) << "one night in ten has always been like it";
}

TEST(Trend, EverySentenceIsInTheCatalogue) {
  std::vector<NightReport> nights;
  for (const int day : {0, 1, 2, 3, 7}) nights.push_back(quiet_night(day));
  nights[1].ended_utc.clear();
  nights[2].ended_by = NotRun::window;
  const PastThreshold limit{"s",     "",    "home", "ha", utc_of(3), "net.delay: delay",
                            "found", "1ms", "2ms"};
  const ClusterStatus trend =
      status_of({{"home", slower_since_an_upgrade(), nights, {limit}}, utc_of(36)});
  for (const std::string& text : {render(trend, {Format::html, Language::marked}),
                                  render(trend, {Format::console, Language::marked})}) {
    auto words = mocks::unmarked_words(text);
    std::erase_if(words, [](const std::string& word) { return word == "home"; });
    EXPECT_THAT(words, IsEmpty());
  }
}

}  // namespace
}  // namespace ernstfall
