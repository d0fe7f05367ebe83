// price_test: what shipped scenarios cost on a large volume behind a home line.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/analysis/night/plan.h"
#include "harness/analysis/table/impact_estimate.h"
#include "harness/execution/suite/whole_price.h"
#include "harness/foundation/core/files.h"
#include "tests/mocks/shipped_catalogue.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall {
namespace {

using namespace std::chrono_literals;

class RunPrice : public ::testing::Test {
 protected:
  RunPrice() {
    cluster_.drbd =
        DrbdConfig{.resource = "r0", .nodes = {"prod", "mirror"}, .line_bits_per_s = 20e6};
  }
  Scenario shipped(const std::string& name) const {
    const auto any =
        load_scenario("scenarios/" + name + ".yaml", testing_support::shipped_catalogue());
    return fit_scenario(any.value(), cluster_).value();
  }
  static CrashCost cost(const std::string& resource, const std::string& options,
                        std::int64_t size_mib = 204800) {
    DrbdNodeState primary;
    primary.volumes[0].size_kib = size_mib * 1024;
    return {"prod", resource, crash_resync(resource, primary, parse_drbd_options(options).value())};
  }
  Price price(const std::string& name,
              const std::vector<CrashCost>& costs = {cost("r0", "")}) const {
    return price_of(shipped(name), cluster_, costs, {});
  }
  static RunSummary ran(const std::string& scenario, double duration_s,
                        const OutageValue& outage = {0.0, 0.0}) {
    RunSummary run;
    run.scenario = scenario;
    run.duration_s = duration_s;
    run.counts = true;
    run.outage = outage;
    return run;
  }
  Estimate estimate(const std::string& name, const std::vector<RunSummary>& past = {}) const {
    return estimate_impact(shipped(name), cluster_, past).estimate;
  }
  Cluster cluster_ = usual_cluster();
};

TEST_F(RunPrice, APowerCutTakesRealFilesOnlyWithConsent) {
  EXPECT_FALSE(price("kill-prod").loses_unflushed_writes);
  cluster_.guards.lose_unflushed_writes = true;
  EXPECT_TRUE(price("kill-prod").loses_unflushed_writes);
}

TEST_F(RunPrice, ACutNamesDrbdVersionsThatLoseWrites) {
  const auto names_them = testing::Contains(testing::HasSubstr("prod has DRBD 9.3.3"));
  CrashCost old = cost("r0", "");
  EXPECT_THAT(price("kill-prod", {old}).side_effects,
              testing::Not(testing::Contains(testing::HasSubstr("known defects"))));
  old.defective_versions = "DRBD 9.3.3";
  for (const char* name : {"kill-prod", "isolate-prod"})
    EXPECT_THAT(price(name, {old}).side_effects, names_them) << name;
  for (const char* name : {"kill-service", "rehearsal"})
    EXPECT_THAT(price(name, {old}).side_effects, testing::Not(names_them)) << name;
}

// Measured on a lab with these settings: 48 minutes, and 4 min 34 s with checksums.
TEST_F(RunPrice, APowerCutCostsTheActivityLog) {
  const Price plain = price("kill-prod-attended");
  EXPECT_EQ(plain.line_bytes, 4948ULL << 20U);
  EXPECT_GT(plain.resync_min, 30min);
  EXPECT_LT(plain.resync_min, 48min);
  EXPECT_GT(plain.resync_max, 48min);
  EXPECT_GT(plain.one_copy_max, plain.resync_max);
  const Price cured =
      price("kill-prod-attended",
            {cost("r0", "resource r0 { net { csums-alg sha1; } disk { c-fill-target 2048s; } }")});
  EXPECT_LT(cured.resync_min, 274s);
  EXPECT_GT(cured.resync_max, 274s);
  EXPECT_LT(cured.resync_max, 15min);
  const CrashCost half_cured = cost("r0", "resource r0 { net { csums-alg sha1; } }");
  EXPECT_GT(price("kill-prod", {half_cured}).resync_max, 50min);
}

TEST_F(RunPrice, EveryResourceCountsWithItsOwnSettingsAndSize) {
  const std::string options = R"(resource "r0" { disk { al-extents 67; } } resource "db" { })";
  const std::vector<CrashCost> costs{cost("r0", options), cost("db", options, 1000)};
  EXPECT_EQ(price("kill-prod", costs).resync_bytes, 1268ULL << 20U);
  EXPECT_EQ(price("detach-prod-disk", costs).resync_bytes, 268ULL << 20U);
}

TEST_F(RunPrice, OtherFaultsCostNoActivityLog) {
  cluster_.guards.lose_unflushed_writes = true;
  for (const char* name : {"reboot-mirror", "isolate-prod", "throttle-home-link"}) {
    EXPECT_EQ(price(name).resync_bytes, 0U) << name;
    EXPECT_GT(price(name).one_copy_max, 0s) << name;
    EXPECT_FALSE(price(name).loses_unflushed_writes) << name;
  }
  for (const char* name : {"partition-load", "fill-disk-prod", "kill-service"})
    EXPECT_EQ(one_copy_words(price(name)), "none") << name;
}

TEST_F(RunPrice, AnUnknownLineIsLearnedFromAnEarlierRun) {
  cluster_ = usual_cluster();
  EXPECT_EQ(one_copy_words(estimate_impact(shipped("kill-prod"), cluster_, {})), "unknown");
  const nlohmann::json result{{"cluster", cluster_.name},
                              {"scenario", "kill-prod"},
                              {"price", price_to_json(price("kill-prod", {cost("r0", "", 600)}))},
                              {"resync", {{"bytes", 60 << 20}, {"took_ms", 60'000}}},
                              {"rto", {{"upper_ms", 50'000}, {"outage_observed", true}}}};
  const std::vector<RunSummary> past{summary_of(result)};
  EXPECT_EQ(estimate_impact(shipped("power-cycle-prod"), cluster_, past).resync_min, 10min);
  EXPECT_EQ(earlier_runs(past, shipped("kill-prod")).outage, 50s);
  EXPECT_EQ(earlier_runs(past, shipped("power-cycle-prod")).outage, std::nullopt);
}

TEST_F(RunPrice, ANightBeginsNoRunWhoseResyncOutlastsItsWindow) {
  const Scenario scenario = shipped("kill-prod");
  const NightTurn turn = turn_of(scenario, {});
  EXPECT_EQ(why_not_now(turn, {}, {}, 30min), std::nullopt);
  EXPECT_EQ(why_not_now(with_resync(turn, price("kill-prod")), {}, {}, 30min), NotRun::window);
}

TEST_F(RunPrice, WithoutARunALimitIsCalledALimit) {
  EXPECT_EQ(estimate("rehearsal").words(),
            "takes at most 19 min (not measured yet); users cut off: not expected");
  EXPECT_EQ(estimate("kill-service").time_from, TimeFrom::file);
  EXPECT_EQ(estimate("kill-prod").time_from, TimeFrom::limits);
  EXPECT_EQ(estimate("kill-prod").outage_words(), "unknown before the first run");
  EXPECT_LT(shortest_run(shipped("rehearsal")), 1min);
  EXPECT_EQ(why_not_now(turn_of(shipped("rehearsal"), {}), {}, {}, 15min), NotRun::window);
  cluster_ = usual_cluster();
  EXPECT_THAT(estimate("kill-prod").time_words(), testing::HasSubstr("plus a resync"));
}

TEST_F(RunPrice, EarlierRunsReplaceTheLimitsButNotTheRoomForAResync) {
  const std::vector past{ran("rehearsal", 103), ran("kill-prod", 170, {40e3, 41e3, true})};
  EXPECT_EQ(estimate("rehearsal", past).time_words(), "about 103 s, as in earlier runs");
  const Price cut = estimate_impact(shipped("kill-prod"), cluster_, past);
  EXPECT_EQ(cut.estimate.words(),
            "takes about 3 min, as in earlier runs; users cut off: up to 41 s in earlier runs");
  const Scenario scenario = shipped("kill-prod");
  EXPECT_GT(with_resync(turn_of(scenario, past), cut).cost.time, 30min);
  Scenario thrice = scenario;
  thrice.repeat.at_least = thrice.repeat.at_most = 3;
  const WholePrice whole = whole_price(thrice, cut).value();
  EXPECT_EQ(whole.time, 3 * 170s);
  EXPECT_EQ(whole.outage, 3 * 41s);
  EXPECT_THAT(whole_price(thrice, price("kill-prod")).value().words(),
              testing::HasSubstr("at most"));
  EXPECT_EQ(whole_price(shipped("rehearsal"), price("rehearsal")).value().outage, 0s);
}

TEST_F(RunPrice, OnlyARehearsalThatWentThroughStandsForAnother) {
  std::vector past{ran("my-rehearsal", 103), ran("kill-service", 60)};
  past.front().counts = false;
  past.front().rehearsal.emplace();
  EXPECT_EQ(estimate("rehearsal", past).time_from, TimeFrom::limits);
  past.front().rehearsal->could_take_over = true;
  EXPECT_EQ(estimate("rehearsal", past).time, 103s);
  EXPECT_EQ(estimate("kill-prod", past).time_from, TimeFrom::limits);
}

TEST_F(RunPrice, AnOutageWithoutAnEndIsNotFree) {
  const std::vector past{ran("kill-prod", 170), ran("kill-prod", 400, {300e3, {}, true})};
  EXPECT_EQ(estimate("kill-prod", past).outage_words(), "at least 5 min in earlier runs");
  EXPECT_EQ(turn_of(shipped("kill-prod"), past).cost.outage, 400s);
}

TEST_F(RunPrice, ALongerHoldOutdatesEarlierRuns) {
  Scenario longer = shipped("kill-service");
  longer.faults = {{.fault = "net.isolate", .on = "prod", .hold = 1h}};
  const std::vector past{ran("kill-service", 60)};
  EXPECT_GT(estimate_impact(longer, cluster_, past).estimate.time, 1h);
  EXPECT_GT(turn_of(longer, past).cost.time, 1h);
}

TEST_F(RunPrice, ASumSaysHowMuchOfItIsMeasured) {
  const std::vector past{ran("kill-prod", 170, {40e3, 41e3, true})};
  Estimate sum = estimate("kill-prod", past).times(2);
  sum += estimate("power-cycle-prod", past);
  EXPECT_THAT(sum.time_words(), testing::ContainsRegex("^at most .*1 of 3 runs not measured"));
  EXPECT_EQ(sum.outage_words(), "up to 82 s in earlier runs, and unknown for 1 of 3 runs");
}

TEST_F(RunPrice, NoProbeOfTheServiceGivesUpBeforeItsUsers) {
  cluster_.service.emplace().timeout = 8s;
  for (const ProbeSpec& probe : shipped("kill-prod").probes)
    EXPECT_EQ(probe.timeout == 8s, probe.on.empty()) << probe.probe;
}

}  // namespace
}  // namespace ernstfall
