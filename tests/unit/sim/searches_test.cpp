// searches_test: threshold searches on a service whose limit is known, and a soak.
#include <gmock/gmock.h>

#include <nlohmann/json.hpp>

#include "harness/analysis/suite/suite_report.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/commands/run/suite_run.h"
#include "reports/render.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim {
namespace {

constexpr std::uint64_t kLimitBytes = 10U << 20U;

class Search : public Simulation {
 public:
  Search() : Simulation({.needs_free_bytes = kLimitBytes}) {}

  // Begins the search, or goes on with it.
  void go() {
    const Scenario space = scenario("space", R"(
faults: [{fault: disk.fill, on: prod, hold: 12s, with: {mount: /srv/cloud}}]
threshold: {vary: leave, from: 2MiB, to: 32MiB, scale: log, resolution: 20%, worse: less, repeat: 3, broken_when: {error_rate: 30%}}
probes: [{probe: webdav.write, rate: 2Hz}, {probe: drbd.state, on: "*"}])");
    as_harness([&] {
      const auto ended = suite().empty()
                             ? start_suite(cluster, space, request(), stop_source.get_token())
                             : resume_suite(suite(), cluster, request(), stop_source.get_token());
      EXPECT_TRUE(ended) << to_string(ended.error());
    });
    stop_source = {};
  }
  nlohmann::json threshold() const {
    return nlohmann::json::parse(
        render_json(load_suite(suite(), catalogue()).value()))["threshold"];
  }
  void expect_the_limit() const {
    const nlohmann::json found = threshold();
    ASSERT_EQ(found["end"], "found");
    EXPECT_EQ(found["confirmed"], true);
    EXPECT_LT(found["first_failed"]["value"], kLimitBytes);
    EXPECT_GE(found["last_held"]["value"], kLimitBytes);
  }

 private:
  std::filesystem::path suite() const {
    std::error_code none_yet;
    for (const auto& entry : std::filesystem::directory_iterator(runs, none_yet))
      if (entry.path().string().ends_with("-suite")) return entry.path();
    return {};
  }
};

TEST(SimulatedSearch, FindsAKnownLimitWithinThePromisedTrials) {
  in_simulated_time(1, [] {
    Search search;
    search.go();
    search.expect_the_limit();
    EXPECT_LE(search.threshold()["trials"], search.threshold()["most_trials"]);
  });
}

TEST(SimulatedSearch, CallsALimitThatWandersNoisy) {
  in_simulated_time(1, [] {
    Search search;
    search.world.on_order = [&, trials = 0](const Machine&, const std::string& order) mutable {
      if (order == "apply fill")
        search.model.traits.needs_free_bytes = ++trials % 2 == 0 ? 3U << 20U : 24U << 20U;
    };
    search.go();
    EXPECT_EQ(search.threshold()["end"], "noisy");
  });
}

TEST(SimulatedSearch, GoesOnAfterAStopAndAfterADeath) {
  in_simulated_time(1, [] {
    Search search;
    int trials = 0;
    search.world.on_order = [&](const Machine&, const std::string& order) {
      if (order != "confirm fill") return;
      if (++trials == 2) search.stop();
      if (trials == 4) Scheduler::get().start_in(Scheduler::kOutside, [&] { search.kill(); });
    };
    for (const int trials_by_then : {2, 4}) {
      search.go();
      EXPECT_EQ(trials, trials_by_then);
      search.wait_for_keepers();
    }
    search.go();
    search.expect_the_limit();
  });
}

TEST(SimulatedSoak, HalfAnHourOfFaultsLeavesNothing) {
  in_simulated_time(1, [] {
    Simulation simulation;
    const RunReport report = simulation
                                 .run(simulation.scenario("soak", R"(
soak:
  for: 30min
  pick: [{fault: unit.kill, on: prod}, {fault: drbd.disconnect, on: mirror}, {fault: net.isolate, on: load}]
probes: [{probe: webdav.write, rate: 1Hz}, {probe: drbd.state, on: "*"}])"))
                                 .value();
    EXPECT_EQ(report.verdict, RunVerdict::pass) << report.why.english();
    EXPECT_GE(report.faults.size(), 20U);
    EXPECT_THAT(simulation.model.leftovers(), ::testing::IsEmpty());
  });
}

}  // namespace
}  // namespace ernstfall::sim
