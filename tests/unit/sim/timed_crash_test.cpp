// timed_crash_test: power cuts that end by themselves, and the time between two cuts.
#include <gmock/gmock.h>

#include "harness/commands/night/night_run.h"
#include "harness/foundation/core/lists.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

// A cluster with the default guards, whose prod follows timed_crash.sh and fresh_start.sh.
class CrashingCluster : public Simulation {
 public:
  explicit CrashingCluster(Traits traits = {.writeback = 0s}) : Simulation(std::move(traits)) {
    cluster.guards = {};
    model.own_script = [this](const Machine&, const std::string& order, const Argv& argv) {
      return answer(order, argv);
    };
    world.on_order = [this](const Machine&, const std::string& order) {
      if (order.starts_with("power ")) power_orders.push_back(order);
      if (order == "power off" || order == "apply timed_crash") up_at_cuts.push_back(up_for());
    };
  }

  Scenario by_crash(const std::string& name) const {
    Scenario made = scenario(name);
    made.faults.front().params["by"].text = "crash";
    return made;
  }
  std::optional<NightReport> night(const Argv& names) {
    std::vector<Scenario> scenarios;
    for (const std::string& name : names) scenarios.push_back(scenario(name));
    for (Scenario& one : scenarios) one.tags = {kNightlyTag};
    std::optional<NightReport> report;
    as_harness(
        [&] { report = run_night(cluster, scenarios, request<NightSettings>(), {}).value(); });
    return report;
  }

  bool is_proven = false;
  bool restarts = true;
  Argv power_orders;
  std::vector<Nanos> up_at_cuts;

 private:
  static ExecResult says(const std::string& out) { return {0, "", out, ""}; }
  Nanos up_for() const { return model.prod.boots == 1 ? 1h : steady_now() - model.prod.up_at; }

  // The arguments follow `sh -s -- TOKEN`.
  std::optional<ExecResult> answer(const std::string& order, const Argv& argv) {
    const auto seconds_at = [&argv](std::size_t i) { return std::stoi(argv.at(i)) * 1s; };
    if (order == "fresh_start") return says(std::to_string(up_for() / 1s));
    if (order == "ready timed_crash" && contains(argv, "proven") && !is_proven)
      return ExecResult{1, "", "", "it is not proven"};
    if (order == "judge_return timed_crash")
      is_proven = seconds_at(8) - up_for() < seconds_at(5) && (is_proven || argv[9] == "watched");
    if (order == "apply timed_crash") crash(seconds_at(4));
    if (order == "sync" || order.ends_with(" timed_crash")) return says("");
    return std::nullopt;
  }

  // The simulated switch takes a crashed node for one that is off.
  void crash(Nanos down_for) {
    Scheduler::get().start_in(Scheduler::kOutside, [this, down_for] {
      pass(100ms);
      model.power(model.prod, false);
      pass(down_for);
      if (restarts) model.power(model.prod, true);
    });
  }
};

TEST(TimedCrashes, ANightCutsNoPowerUntilAWatchedCrashHasEndedByItself) {
  in_simulated_time(1, [] {
    CrashingCluster home;
    const NightReport before = home.night({"kill-prod", "block-drbd"}).value();
    EXPECT_THAT(home.up_at_cuts, IsEmpty());
    EXPECT_EQ(before.runs.size(), 1U);
    EXPECT_EQ(before.passed_over.at(0).reason, NotRun::not_possible);
    EXPECT_NE(home.run(home.by_crash("power-cycle-prod")).value().verdict, RunVerdict::dirty);
    EXPECT_TRUE(home.is_proven);
    EXPECT_EQ(home.night({"kill-prod"}).value().runs.size(), 1U);
    EXPECT_EQ(home.model.prod.boots, 3);
    EXPECT_THAT(home.power_orders, IsEmpty());
    EXPECT_THAT(home.model.leftovers(), IsEmpty());
  });
}

TEST(TimedCrashes, ProtectUsersAndAreMeasuredLikeACutByTheSwitch) {
  in_simulated_time(1, [] {
    CrashingCluster home{Traits()};
    const RunReport report = home.run(home.by_crash("kill-prod")).value();
    EXPECT_EQ(report.rpo.lost, 0U);
    EXPECT_EQ(report.faults.at(0).outcome, FaultOutcome::held);
    EXPECT_EQ(report.rto.recovered_by, RecoveredBy::undo);
    const Model::Outage truth = home.model.outages.at(0);
    EXPECT_GE(report.rto.upper_ms, to_ms((truth.until - truth.from).count()));
    EXPECT_LT(truth.until - truth.from, 75s);
  });
}

TEST(TimedCrashes, OutlastTheRunbook) {
  in_simulated_time(1, [] {
    CrashingCluster home;
    Scenario slow = home.by_crash("kill-prod-attended");
    slow.attended.value().reaction = 90s;
    EXPECT_EQ(home.run(slow).value().rto.recovered_by, RecoveredBy::operator_steps);
    EXPECT_THAT(home.power_orders, IsEmpty());
    EXPECT_THAT(home.model.leftovers(), IsEmpty());
  });
}

TEST(TimedCrashes, ANodeThatStaysDownIsPowerCycledAndTrustedNoMore) {
  in_simulated_time(1, [] {
    CrashingCluster home;
    home.is_proven = true;
    home.restarts = false;
    home.night({"kill-prod"});
    EXPECT_THAT(home.power_orders, ElementsAre("power on"));
    EXPECT_FALSE(home.is_proven);
    EXPECT_THAT(home.model.leftovers(), IsEmpty());
  });
}

TEST(TimedCrashes, TheSupervisorPowerCyclesANodeThatStaysDown) {
  in_simulated_time(1, [] {
    CrashingCluster home;
    home.restarts = false;
    home.at("hold", 1s, [&] { home.kill(); });
    home.run(home.by_crash("kill-prod"));
    home.wait_for_keepers();
    EXPECT_THAT(home.power_orders, ElementsAre("power on"));
    EXPECT_THAT(home.model.leftovers(), IsEmpty());
  });
}

TEST(TimedCrashes, AStopEndsALongOneByTheSwitchOrWaitsAndProvesNothing) {
  for (const bool has_switch : {true, false})
    in_simulated_time(1, [has_switch] {
      CrashingCluster home;
      if (!has_switch) home.cluster.nodes.front().power = {};
      Scenario lengthy = home.by_crash("kill-prod");
      lengthy.faults.front().hold = 20min;
      home.at("hold", 1s, [&] { home.stop(); });
      EXPECT_NE(home.run(lengthy).value().verdict, RunVerdict::dirty);
      const Model::Outage truth = home.model.outages.at(0);
      EXPECT_EQ(truth.until - truth.from < 1min, has_switch);
      EXPECT_FALSE(home.is_proven);
      EXPECT_THAT(home.model.leftovers(), IsEmpty());
    });
}

TEST(SettlingBetweenCuts, HoldsWithinARunAndAcrossRunsUnlessTheClusterIsDisposable) {
  for (const bool disposable : {false, true})
    in_simulated_time(1, [disposable] {
      CrashingCluster home;
      home.cluster.disposable = disposable;
      Scenario twice = home.scenario("power-cycle-prod");
      twice.faults.front().repeat = 2;
      home.run(twice);
      home.run(home.scenario("kill-prod"));
      ASSERT_EQ(home.up_at_cuts.size(), 3U);
      EXPECT_EQ(home.up_at_cuts[1] >= 3min, !disposable);
      EXPECT_EQ(home.up_at_cuts[2] >= 3min, !disposable);
    });
}

TEST(SettlingBetweenCuts, AServiceThatKeepsStartingIsNotCut) {
  in_simulated_time(1, [] {
    CrashingCluster home;
    home.model.own_script = [](const Machine&, const std::string& order, const Argv&) {
      return order == "fresh_start" ? std::optional(ExecResult{0, "", "20", ""}) : std::nullopt;
    };
    EXPECT_FALSE(home.run(home.scenario("kill-prod")));
    EXPECT_THAT(home.refusal, HasSubstr("keeps starting"));
    EXPECT_THAT(home.power_orders, IsEmpty());
  });
}

}  // namespace
}  // namespace ernstfall::sim
