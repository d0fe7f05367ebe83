// service_rates_test: services of known capacity, asked in a time of their own: what they carry is
// found, never exceeded for long, and never confused with a service that fails.
#include "harness/execution/run/traffic/service_rates.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

namespace ernstfall {
namespace {

using ::testing::AllOf;
using ::testing::Each;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using namespace std::chrono_literals;

// First come, first served, by so many workers.
class PlannedService final : public ServiceTrial {
 public:
  PlannedService(std::vector<ServiceQuestion> questions, Nanos per_request, int workers = 1)
      : questions_(std::move(questions)), per_request_(per_request), workers_(workers) {}

  std::uint64_t fail_every = 0;
  std::uint64_t hiccup_at = 0;      // this question waits for a second
  std::uint64_t busy_every = 0;     // each so many questions one waits for 400 ms
  int stop_after = -1;              // orders
  std::size_t unqueued = SIZE_MAX;  // this question is answered at once
  std::stop_source user;

  Result<AloneAnswer> ask_alone(std::size_t question, const std::stop_token& stop) override {
    ERNSTFALL_CHECK(order(stop));
    spent += per_request_;
    return AloneAnswer{answers_well(), question == unqueued ? 1ms : per_request_, "HTTP 500"};
  }

  void keep_rates(const std::vector<double>&) override {}  // its cheap question costs nothing

  Result<TogetherAnswers> ask_together(double share, Nanos lasts, Nanos latest,
                                       const std::stop_token& stop) override {
    ERNSTFALL_CHECK(order(stop));
    shares.push_back(share);
    TogetherAnswers answers;
    answers.quickest.resize(questions_.size());
    std::vector<std::pair<Nanos, std::size_t>> due;
    for (std::size_t i = 0; i < questions_.size(); ++i)
      for (Nanos at{}; at < lasts; at += Nanos(std::llround(1e9 / (questions_[i].rate_hz * share))))
        due.emplace_back(at, i);
    std::sort(due.begin(), due.end());
    std::vector<Nanos> free(static_cast<std::size_t>(workers_));
    for (const auto& [at, question] : due) {
      if (question == unqueued) {
        answers.quickest[question] = 1ms;
        continue;
      }
      const auto worker = std::min_element(free.begin(), free.end());
      *worker = std::max(*worker, at) + per_request_;
      const bool well = answers_well();
      if (asked_ == hiccup_at) *worker += 1s;
      if (busy_every != 0 && asked_ % busy_every == 0) *worker += 400ms;
      if (*worker - at > latest) {
        spent += at + latest;
        longest_queue = std::max(longest_queue, *worker - at);
        return TogetherAnswers{TogetherAnswers::Trouble::late, question, latest};
      }
      if (!well)
        return TogetherAnswers{TogetherAnswers::Trouble::failing, question, {}, "HTTP 500"};
      std::optional<Nanos>& quickest = answers.quickest[question];
      if (at >= lasts / 2) quickest = std::min(quickest.value_or(*worker - at), *worker - at);
    }
    spent += lasts;
    return answers;
  }

  std::vector<double> shares;  // of every time that all were asked together
  Nanos spent{};
  Nanos longest_queue{};
  int orders = 0;

 private:
  Status order(const std::stop_token& stop) {
    if (stop.stop_requested()) return fail(Errc::cancelled, "stopped");
    if (++orders == stop_after) user.request_stop();
    return {};
  }
  bool answers_well() {
    ++asked_;
    return fail_every == 0 || asked_ % fail_every != 0;
  }

  const std::vector<ServiceQuestion> questions_;
  const Nanos per_request_;
  const int workers_;
  std::uint64_t asked_ = 0;
};

std::vector<ServiceQuestion> questions(bool fixed = false) {
  return {{"webdav.write", 5, fixed, "s.yaml:9:5"},
          {"webdav.read", 2, fixed, "s.yaml:10:5"},
          {"http.get", 5, fixed, "s.yaml:11:5"},
          {"ledger.webdav", 5, fixed, "s.yaml:13:5"}};
}

double sum(const std::vector<double>& rates) {
  double all = 0;
  for (const double rate : rates) all += rate;
  return all;
}

TEST(CheapRequests, KeepTheirRateOnlyWithoutALogin) {
  const auto rate_of_quick_one = [](bool logs_in) {
    const std::vector<ServiceQuestion> questions{{"webdav.write", 5, false, "", true},
                                                 {"quick", 5, false, "", logs_in}};
    PlannedService service(questions, 900ms);
    service.unqueued = 1;
    return rates_within(questions, find_capacity(questions, service, {}).value()).value().at(1);
  };
  EXPECT_EQ(rate_of_quick_one(false), 5);
  EXPECT_LT(rate_of_quick_one(true), 2) << "it is slowed with the uploads";
}

TEST(SparingRates, LeaveMostOfASlowServiceToItsUsers) {
  const std::vector<ServiceQuestion> questions{{"webdav.write", 1}, {"ledger.webdav", 2}};
  const auto busy_share = [&questions](Nanos each, bool spare_users) {
    PlannedService service(questions, each);
    const auto rates =
        rates_within(questions, find_capacity(questions, service, {}, spare_users).value()).value();
    EXPECT_TRUE(!spare_users || service.shares.size() == 1) << "it is not pressed any further";
    return (rates[0] + rates[1]) * std::chrono::duration<double>(each).count();
  };
  for (const Nanos each : {250ms, 430ms}) {
    EXPECT_GT(busy_share(each, false), 0.35);
    EXPECT_LT(busy_share(each, true), 0.2);
  }
  EXPECT_DOUBLE_EQ(busy_share(10ms, true), 0.03);
}

TEST(SparingRates, RefuseNoFixedRateThatTheServiceCarries) {
  const std::vector<ServiceQuestion> questions{{"webdav.write", 3, true}};
  PlannedService service(questions, 430ms, 4);
  EXPECT_THAT(rates_within(questions, find_capacity(questions, service, {}, true).value()).value(),
              ElementsAre(3));
}

TEST(ServiceRates, AFastServiceKeepsEveryRateAndLosesTwoSeconds) {
  PlannedService service(questions(), 10ms);
  const auto found = find_capacity(questions(), service, {});
  ASSERT_TRUE(found) << to_string(found.error());
  EXPECT_EQ(found->finding, ServiceCapacity::Finding::all);
  EXPECT_THAT(*rates_within(questions(), *found), ElementsAre(5, 2, 5, 5));
  EXPECT_LE(service.spent, 2s);
}

// Far away, and with many workers: slow answers alone are no reason to ask less often.
TEST(ServiceRates, HighLatencyDoesNotMeanLowCapacity) {
  PlannedService service(questions(), 200ms, 50);
  const auto found = find_capacity(questions(), service, {});
  ASSERT_TRUE(found);
  EXPECT_EQ(found->finding, ServiceCapacity::Finding::all);
  EXPECT_LE(service.shares.front(), 0.15) << "it begins low";
  EXPECT_TRUE(std::is_sorted(service.shares.begin(), service.shares.end()));
}

class Capacity : public ::testing::TestWithParam<std::pair<Nanos, int>> {};

TEST_P(Capacity, TheFittedRateIsJustBelowTheCapacity) {
  const auto [per_request, workers] = GetParam();
  const double capacity_hz = workers / std::chrono::duration<double>(per_request).count();
  PlannedService service(questions(), per_request, workers);
  const auto found = find_capacity(questions(), service, {});
  ASSERT_TRUE(found);
  ASSERT_EQ(found->finding, ServiceCapacity::Finding::less);
  const auto rates = rates_within(questions(), *found);
  ASSERT_TRUE(rates) << to_string(rates.error());
  EXPECT_LT(sum(*rates), 0.8 * capacity_hz);
  EXPECT_GT(sum(*rates), 0.25 * capacity_hz);
  EXPECT_LE(service.spent, 45s);
  EXPECT_THAT(service.shares, Each(::testing::Le(1)));
  // The rates that are left would themselves be carried: by the service, and not by our rule.
  std::vector<ServiceQuestion> fitted = questions();
  for (std::size_t i = 0; i < fitted.size(); ++i) fitted[i].rate_hz = (*rates)[i];
  PlannedService again(fitted, per_request, workers);
  const auto carried = again.ask_together(1, 10min, 5 * per_request + 250ms, {});
  EXPECT_EQ(carried->trouble, TogetherAnswers::Trouble::none);
}

INSTANTIATE_TEST_SUITE_P(Services, Capacity,
                         ::testing::Values(std::pair<Nanos, int>{100ms, 1},
                                           std::pair<Nanos, int>{250ms, 1},
                                           std::pair<Nanos, int>{500ms, 1},
                                           std::pair<Nanos, int>{500ms, 4}));

// Planted: one worker that is short of a few percent of its time. Its queue grows slowly, and would
// be an outage in the middle of a run.
TEST(ServiceRates, ALittleTooMuchIsTooMuch) {
  for (const Nanos per_request : {62ms, 65ms, 70ms, 80ms}) {
    PlannedService service(questions(), per_request);
    const auto found = find_capacity(questions(), service, {});
    ASSERT_TRUE(found);
    EXPECT_EQ(found->finding, ServiceCapacity::Finding::less) << per_request.count();
  }
}

TEST(ServiceRates, AQuickHealthPageDoesNotHideAGrowingQueue) {
  PlannedService service(questions(), 87ms);
  service.unqueued = 2;
  EXPECT_EQ(find_capacity(questions(), service, {})->finding, ServiceCapacity::Finding::less);
}

TEST(ServiceRates, AFixedRateThatIsTooMuchIsRefusedWithTheOneThatWouldDo) {
  PlannedService service(questions(true), 250ms);
  const auto found = find_capacity(questions(true), service, {});
  ASSERT_TRUE(found);
  const auto rates = rates_within(questions(true), *found);
  ASSERT_FALSE(rates);
  EXPECT_EQ(rates.error().code, Errc::refused);
  EXPECT_EQ(rates.error().where, "s.yaml:9:5");
  EXPECT_THAT(rates.error().what, AllOf(HasSubstr("webdav.write 5Hz"), HasSubstr("would do: ")));
  // What it names is carried.
  double would_do = 0;
  ASSERT_EQ(std::sscanf(rates.error().what.c_str() + rates.error().what.find("would do: "),
                        "would do: webdav.write %lfHz", &would_do),
            1);
  std::vector<ServiceQuestion> named = questions(true);
  for (ServiceQuestion& question : named) question.rate_hz *= would_do / 5;
  PlannedService again(named, 250ms);
  const auto second = find_capacity(named, again, {});
  EXPECT_EQ(second->finding, ServiceCapacity::Finding::all) << would_do;
  EXPECT_LE(service.spent, 15s);
}

TEST(ServiceRates, WhatIsNotFixedMakesRoomForWhatIs) {
  std::vector<ServiceQuestion> mixed = questions();
  mixed[0] = {"webdav.write", 2, true, ""};
  PlannedService service(mixed, 150ms);
  const auto found = find_capacity(mixed, service, {});
  ASSERT_TRUE(found);
  const auto rates = rates_within(mixed, *found);
  ASSERT_TRUE(rates) << to_string(rates.error());
  EXPECT_EQ((*rates)[0], 2);
  EXPECT_LT((*rates)[2], 5);
  EXPECT_LT(sum(*rates), 1 / 0.15);
}

// Planted: services that fail whatever they are asked. None of them is refused or called slow.
TEST(ServiceRates, FailuresAtEveryRateDoNotLowerTheRates) {
  for (const std::uint64_t every : {1U, 4U, 7U, 13U, 20U})
    for (const Nanos per_request : {Nanos(10ms), Nanos(150ms)}) {
      PlannedService service(questions(true), per_request);
      service.fail_every = every;
      const auto found = find_capacity(questions(true), service, {});
      ASSERT_TRUE(found);
      EXPECT_EQ(found->finding, ServiceCapacity::Finding::unknown)
          << every << " " << per_request.count();
      const auto rates = rates_within(questions(true), *found);
      ASSERT_TRUE(rates) << to_string(rates.error());
      EXPECT_THAT(*rates, ElementsAre(5, 2, 5, 5));
    }
}

TEST(ServiceRates, OneHiccupDoesNotLowerTheRates) {
  PlannedService service(questions(), 10ms);
  service.hiccup_at = 20;
  const auto found = find_capacity(questions(), service, {});
  EXPECT_EQ(found->finding, ServiceCapacity::Finding::all);
}

// The lab's service on a machine that had much else to do: 12 ms, now and then 400.
TEST(ServiceRates, ABusyMachineIsNoReasonToRefuseAFixedRate) {
  PlannedService service(questions(true), 10ms);
  service.busy_every = 15;
  const auto found = find_capacity(questions(true), service, {});
  ASSERT_TRUE(found);
  EXPECT_LT(service.shares[service.shares.size() - 2], 1) << "late before it was asked for longer";
  const auto rates = rates_within(questions(true), *found);
  ASSERT_TRUE(rates) << to_string(rates.error());
  EXPECT_THAT(*rates, ElementsAre(5, 2, 5, 5));
}

TEST(ServiceRates, OverloadIsShortAndNeverMuchMoreThanWasCarried) {
  PlannedService service(questions(), 250ms);
  ASSERT_TRUE(find_capacity(questions(), service, {}));
  EXPECT_LE(service.longest_queue, 3s);
  for (std::size_t i = 1; i < service.shares.size(); ++i)
    EXPECT_LE(service.shares[i], 1.71 * service.shares[i - 1]);
}

TEST(ServiceRates, NothingIsAskedAfterAStop) {
  PlannedService whole(questions(), 250ms);
  ASSERT_TRUE(find_capacity(questions(), whole, {}));
  ASSERT_GT(whole.orders, 8);
  for (int at = 1; at < whole.orders; ++at) {
    PlannedService service(questions(), 250ms);
    service.stop_after = at;
    const auto found = find_capacity(questions(), service, service.user.get_token());
    ASSERT_FALSE(found) << at;
    EXPECT_EQ(found.error().code, Errc::cancelled);
    EXPECT_EQ(service.orders, at);
  }
}

TEST(ServiceRates, TheRecordSaysWhatWasWantedAndWhy) {
  ServiceCapacity capacity;
  capacity.finding = ServiceCapacity::Finding::less;
  capacity.alone = {100ms};
  capacity.beyond = {TogetherAnswers::Trouble::late, 0, 2s};
  const std::vector<ServiceQuestion> one{{"http.get", 5, false}};
  EXPECT_EQ(describe_limit(one, capacity),
            "http.get takes 2.0 s, and 100 ms when nothing else is asked");
  const auto record = rates_json(one, capacity, {1.5});
  EXPECT_EQ(record, nlohmann::json::parse(R"({"carries": "less",
      "rates": [{"source": "http.get", "rate_hz": 1.5, "wanted_hz": 5.0, "fixed": false}],
      "limit": {"source": "http.get", "trouble": "late", "took_ns": 2000000000, "alone_ns": 100000000}})"));
}

}  // namespace
}  // namespace ernstfall
