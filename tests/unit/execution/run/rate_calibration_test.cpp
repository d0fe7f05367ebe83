// rate_calibration_test: a scenario is fitted to services that are slow, fast, broken or away, with the
// probes and the ledger themselves.
#include "harness/execution/run/traffic/rate_calibration.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/execution/run/traffic/traffic.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/history/kinds.h"
#include "tests/mocks/fake_webdav.h"
#include "tests/mocks/moments.h"
#include "tests/mocks/sim_nodes.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using testing_support::eventually;
using namespace std::chrono_literals;

class RateTrial : public testing::Test {
 protected:
  void SetUp() override {
    sim_.service = &service_;
    const auto secret = temp_.path() / "secret";
    ASSERT_TRUE(write_file_atomic(secret, mocks::FakeWebdav::kPassword, 0600));
    sim_.cluster.service.emplace();
    sim_.cluster.service->url = service_.url();
    sim_.cluster.service->user = mocks::FakeWebdav::kUser;
    sim_.cluster.service->password = {SecretRef::Kind::file, secret.string()};
    for (const char* name : {"webdav.write", "webdav.read", "http.get"}) {
      ProbeSpec probe;
      probe.probe = name;
      probe.timeout = 1s;
      scenario_.probes.push_back(probe);
    }
    scenario_.loads = {LoadSpec{}};
    run_ = *board_.define_source({0, "run", "run", "", 0, 0});
  }

  Result<Scenario> fit(const std::stop_token& stop = {}) {
    const SteadyTime begin = steady_now();
    auto fitted = fit_rates(*sim_.set, scenario_, "run", board_, run_, stop);
    took_ = steady_now() - begin;
    return fitted;
  }
  static double sum_hz(const Scenario& scenario) {
    double all = 0;
    for (const ProbeSpec& probe : scenario.probes) all += probe.rate_hz;
    for (const LoadSpec& load : scenario.loads) all += load.rate_hz;
    return all;
  }
  // Whether every probe is good for `lasts` without a break, before one is bad.
  testing::AssertionResult is_steady(const Scenario& scenario, Nanos lasts) {
    auto watch = Traffic::start(*sim_.set, scenario, "run", board_, {});
    EXPECT_TRUE(watch) << to_string(watch.error());
    const auto bad = [this]() -> std::optional<SourceView> {
      for (SourceView& view : board_.views())
        if (view.bad > 0) return std::move(view);
      return {};
    };
    EXPECT_TRUE(eventually(std::chrono::seconds(60), [&] {
      return bad() || board_.service_stable(clock_.now(), lasts.count());
    }));
    if (const auto view = bad())
      return testing::AssertionFailure() << view->source.kind << ": " << view->last_detail;
    return testing::AssertionSuccess();
  }
  nlohmann::json recorded() {
    const History history = *read_history(temp_.path() / "history");
    for (const Event& event : history.events)
      if (event.kind == kinds::kRates) return nlohmann::json::parse(event.text);
    return {};
  }

  sim::Scheduler time_;
  testing_support::TempFolder temp_;
  mocks::FakeWebdav service_;
  sim::SimCluster sim_{{"prod", "mirror"}};
  Scenario scenario_;
  RunClock clock_;
  std::unique_ptr<HistoryWriter> history_ =
      *HistoryWriter::create(temp_.path() / "history", "run", clock_);
  LiveBoard board_{*history_};
  SourceId run_ = 0;
  Nanos took_{};
};

TEST_F(RateTrial, ASlowServiceIsAskedAsItCanCarryAndIsSteadyThen) {
  service_.set_one_worker(100ms);
  const auto fitted = fit();
  ASSERT_TRUE(fitted) << to_string(fitted.error());
  EXPECT_LT(sum_hz(*fitted), 9);
  for (const ProbeSpec& probe : fitted->probes) EXPECT_GE(probe.rate_hz, kLowestFittedHz);
  EXPECT_GE(fitted->baseline + 1us, 8 * Nanos(std::llround(1e9 / fitted->probes[1].rate_hz)))
      << "the baseline is too short to wait for ten answers of the slowest probe";
  EXPECT_EQ(recorded()["carries"], "less");
  EXPECT_TRUE(is_steady(*fitted, 3s));
}

TEST_F(RateTrial, ARehearsalSparesASlowService) {
  service_.set_one_worker(100ms);
  scenario_.faults = {{"drbd.rehearse", "mirror", {}}};
  EXPECT_LT(sum_hz(fit().value()), 1.5);
}

TEST_F(RateTrial, OnlyALoadThatWasSlowedForARehearsalEndsEarly) {
  const auto ends_early = [this] {
    const Scenario fitted = fit().value();
    const auto traffic = Traffic::start(*sim_.set, fitted, "run", board_, {}).value();
    traffic->stop_sparing_loads();
    sleep_until(Deadline::after(10s), {});
    const std::uint64_t before = board_.tally().acknowledged_writes;
    const std::size_t probed = service_.requests();
    sleep_until(Deadline::after(30s), {});
    EXPECT_GT(service_.requests(), probed) << "the probes go on";
    return board_.tally().acknowledged_writes == before;
  };
  service_.set_one_worker(100ms);
  EXPECT_FALSE(ends_early());
  scenario_.faults = {{"drbd.rehearse", "mirror", {}}};
  EXPECT_TRUE(ends_early());
  service_.set_one_worker({});
  EXPECT_FALSE(ends_early());
}

// What the fit is for: the same service, asked as often as a fast one.
TEST_F(RateTrial, WithoutFittingASlowServiceFails) {
  service_.set_one_worker(100ms);
  EXPECT_FALSE(is_steady(scenario_, 20s));
}

// One that became so slow after its rates were fitted. Asked in each slot it fails within seconds.
TEST_F(RateTrial, AServiceThatCannotKeepUpAnyMoreIsSparedAndStaysSteady) {
  service_.set_one_worker(100ms);
  for (ProbeSpec& probe : scenario_.probes) probe.timeout = 2s;  // as they have by default
  EXPECT_TRUE(is_steady(scenario_, 10s));
  ASSERT_TRUE(history_->close());
  const History history = *read_history(temp_.path() / "history");
  EXPECT_TRUE(std::any_of(history.samples.begin(), history.samples.end(), [](const Sample& sample) {
    return sample.outcome == Outcome::held_back;
  }));
}

TEST_F(RateTrial, AFixedRateThatIsTooMuchIsRefusedAndNothingIsLeft) {
  service_.set_one_worker(100ms);
  for (ProbeSpec& probe : scenario_.probes) probe.rate_hz = 10;
  scenario_.probes.front().place = "slow.yaml:7:5";
  const auto fitted = fit();
  ASSERT_FALSE(fitted);
  EXPECT_EQ(fitted.error().code, Errc::refused);
  EXPECT_EQ(fitted.error().where, "slow.yaml:7:5");
  EXPECT_THAT(fitted.error().what,
              AllOf(HasSubstr("webdav.write 10Hz"), HasSubstr("These would do: webdav.write ")));
  EXPECT_LT(took_, 30s);
  EXPECT_FALSE(service_.has_folder("ernstfall-run"));
}

TEST_F(RateTrial, AFastServiceKeepsTheDefaultRates) {
  const auto fitted = fit();
  ASSERT_TRUE(fitted) << to_string(fitted.error());
  EXPECT_EQ(fitted->probes[0].rate_hz, 5);
  EXPECT_EQ(fitted->probes[1].rate_hz, 2);
  EXPECT_EQ(fitted->probes[2].rate_hz, 5);
  EXPECT_EQ(fitted->loads[0].rate_hz, 5);
  EXPECT_EQ(fitted->baseline, scenario_.baseline);
  EXPECT_EQ(recorded()["carries"], "all");
}

TEST_F(RateTrial, AFailingServiceKeepsItsRates) {
  for (ProbeSpec& probe : scenario_.probes) probe.rate_hz = 5;
  service_.fail_every(5);
  const auto fitted = fit();
  ASSERT_TRUE(fitted) << to_string(fitted.error());
  EXPECT_EQ(fitted->probes[0].rate_hz, 5);
  EXPECT_EQ(recorded()["carries"], "unknown");
  EXPECT_THAT(recorded()["limit"]["said"].get<std::string>(),
              HasSubstr("error inside the service"));
}

TEST_F(RateTrial, AServiceThatIsAwayIsUnreachable) {
  service_.go_away();
  const auto fitted = fit();
  ASSERT_FALSE(fitted);
  EXPECT_EQ(fitted.error().code, Errc::unreachable);
}

TEST_F(RateTrial, NothingIsAskedAfterAStop) {
  service_.set_one_worker(50ms);
  std::stop_source stop;
  std::size_t asked = 0;
  Thread user([&] {
    EXPECT_TRUE(eventually(std::chrono::seconds(60), [&] { return service_.requests() >= 25; }));
    stop.request_stop();
    asked = service_.requests();
  });
  const auto fitted = fit(stop.get_token());
  user.join();
  ASSERT_FALSE(fitted);
  EXPECT_EQ(fitted.error().code, Errc::cancelled);
  // What was on its way, and the removal of the folder.
  EXPECT_LE(service_.requests(), asked + 6);
  EXPECT_FALSE(service_.has_folder("ernstfall-run"));
}

TEST_F(RateTrial, ProbesOfNodesKeepTheirRates) {
  scenario_.loads.clear();
  scenario_.probes = {ProbeSpec{}};
  scenario_.probes.front().probe = "node.reach";
  scenario_.probes.front().on = "*";
  const auto fitted = fit();
  ASSERT_TRUE(fitted);
  EXPECT_EQ(fitted->probes.front().rate_hz, 0);
  EXPECT_EQ(service_.requests(), 0U);
}

}  // namespace
}  // namespace ernstfall
