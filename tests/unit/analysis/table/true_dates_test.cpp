// true_dates_test: months of nights, of which some have a clock that is ahead.
#include "harness/analysis/table/true_dates.h"

#include <gmock/gmock.h>

#include "harness/analysis/night/tell.h"
#include "harness/analysis/trend/trend.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall::true_dates_test {
namespace {

using testing::ElementsAre;

std::string utc_of(int day) {
  return format_utc(std::chrono::system_clock::time_point(std::chrono::days(20'000 + day)));
}

// Weekly faults and a weekly sign of life, decided as a nightly run decides them.
struct Calendar {
  RunTable stored;
  std::vector<int> fault_days;
  std::vector<int> heard_days;

  RunSummary add_run(const std::string& id, const std::string& started_utc) {
    RunSummary& run = stored.runs.emplace_back();
    run.run_id = id;
    run.started_utc = started_utc;
    return run;
  }

  void night_of(int day, int days_ahead) {
    NightReport night;
    night.night_id = std::to_string(day);
    night.started_utc = utc_of(day + days_ahead);
    const RunTable past = with_true_dates(stored, night.started_utc);
    if (!past.nights.empty()) {
      night.night_before = past.nights.back().night_id;
      night.heard_utc = past.nights.back().heard_utc;
    }
    night.heard_utc.try_emplace("phone", night.started_utc);
    NotifyConfig phone;
    phone.on = {NotifyConfig::Event::weekly};
    if (is_week_over(phone, "phone", night)) {
      night.heard_utc["phone"] = night.started_utc;
      heard_days.push_back(day);
    }
    if (faults_are_due(NightsConfig::Faults::weekly, past.nights, night.started_utc)) {
      night.runs.emplace_back().run = add_run(night.night_id, night.started_utc);
      fault_days.push_back(day);
    }
    stored.nights.push_back(night);
    std::ranges::stable_sort(stored.nights, {}, &NightReport::started_utc);
    std::ranges::stable_sort(stored.runs, {}, &RunSummary::started_utc);
  }
};

TEST(TrueDates, NoWeekPassesWithoutFaultsOrASignOfLife) {
  for (const int days_ahead : {5, 20, 40, 365})
    for (const int wrong_nights : {1, 3}) {
      SCOPED_TRACE(fmt::format("{} nights, {} days ahead", wrong_nights, days_ahead));
      Calendar calendar;
      for (int day = 0; day < 70; ++day)
        calendar.night_of(day, day >= 10 && day < 10 + wrong_nights ? days_ahead : 0);
      for (std::vector<int> days : {calendar.fault_days, calendar.heard_days}) {
        days.push_back(70);
        for (std::size_t i = 1; i < days.size(); ++i)
          EXPECT_LE(days[i] - days[i - 1], 7) << days[i];
        EXPECT_LE(days.size(), 13U) << "and they are not more than weekly";
      }
    }
}

TEST(TrueDates, ARunFromTheFutureIsNotTheNewest) {
  Calendar calendar;
  for (int day = 0; day < 12; ++day) calendar.night_of(day, day == 2 ? 40 : 0);
  calendar.add_run("by hand", utc_of(99));
  const RunTable past = with_true_dates(calendar.stored, utc_of(12));
  EXPECT_THAT(pluck(past.runs, &RunSummary::run_id), ElementsAre("0", "2", "8"));
  EXPECT_EQ(past.nights.back().night_id, "11");
}

TEST(TrueDates, ANightFromTheFutureHidesNoMissingNights) {
  Calendar calendar;
  for (int day = 0; day < 9; ++day) calendar.night_of(day, day == 8 ? 365 : 0);
  EXPECT_THAT(
      pluck(trend_of({.cluster = "home", .nights = calendar.stored.nights}, utc_of(20)).gaps,
            &TrendGap::after_utc),
      ElementsAre(utc_of(7)));
}

}  // namespace
}  // namespace ernstfall::true_dates_test
