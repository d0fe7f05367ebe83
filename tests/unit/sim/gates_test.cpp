// gates_test: upgrades that make the cluster slower or do not, and a cluster that may not be touched.
#include <gmock/gmock.h>

#include "harness/commands/gate/gate_run.h"
#include "harness/foundation/core/lists.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim {
namespace {

class Upgrades : public Simulation {
 public:
  Upgrades() {
    // The simulated nodes tell `check` nothing.
    for (const LintRule* rule : lint_rules())
      cluster.ignored.push_back({std::string(rule->id), "", "", "simulated", "2099-01-01"});
    world.on_order = [this](const Machine&, const std::string& order) {
      if (order == "apply kill") ++faults;
    };
  }
  // What it comes to, and how many faults it took.
  std::pair<Verdict, int> gate(bool dry_run = false) {
    auto settings = request<GateSettings>();
    settings.dry_run = dry_run;
    faults = 0;
    const GateTests tests{.faults = with_gated(), .of_nights = pluck(others, &Scenario::name)};
    as_harness([&] { report = run_gate(cluster, tests, settings, {}).value().report; });
    const auto folder =
        make_unique_folder(settings.runs, format_utc_compact(wall_now()) + "-gate").value();
    EXPECT_TRUE(write_report(folder, "gate", report, Language::english));
    return {report.outcome, faults};
  }

  std::vector<Scenario> with_gated() const {
    std::vector<Scenario> all = others;
    all.push_back(gated);
    return all;
  }

  Scenario gated = scenario("kill-service");
  std::vector<Scenario> others;
  GateReport report;
  int faults = 0;
};

TEST(SimulatedGate, StopsAnUpgradeThatSlowsRecoveryAndLetsTheNextOnePass) {
  in_simulated_time(1, [] {
    Upgrades home;
    EXPECT_EQ(home.gate(true), std::pair(Verdict::unknown, 0));
    EXPECT_EQ(home.gate(), std::pair(Verdict::pass, 5));
    EXPECT_EQ(home.gate(), std::pair(Verdict::unknown, 0)) << "nothing has changed or was tested";
    home.model.traits = {.service_start = 11s, .kernel = "6.2.0"};
    EXPECT_EQ(home.gate(), std::pair(Verdict::fail, 5));
    EXPECT_EQ(home.report.comparison.value().outcome, Verdict::fail);
    EXPECT_THAT(pluck(home.report.plan.changes, &SettingChange::now),
                ::testing::ElementsAre("6.2.0", "6.2.0", "6.2.0"));
    home.model.traits.libc = "2.36-10";
    EXPECT_EQ(home.gate(), std::pair(Verdict::fail, 5)) << "the slow runs are not the base";
    home.model.traits = {.kernel = "6.2.1"};
    EXPECT_EQ(home.gate(), std::pair(Verdict::pass, 5));
  });
}

TEST(SimulatedGate, TestsAgainAfterANewLibrary) {
  in_simulated_time(1, [] {
    Upgrades home;
    EXPECT_EQ(home.gate(), std::pair(Verdict::pass, 5));
    home.model.traits.libc = "2.36-10";
    EXPECT_EQ(home.gate(true), std::pair(Verdict::unknown, 0));
    EXPECT_THAT(home.report.cost, ::testing::HasSubstr("5 of kill-service"));
    EXPECT_EQ(home.gate(), std::pair(Verdict::pass, 5));
    EXPECT_THAT(pluck(home.report.plan.changes, &SettingChange::what),
                ::testing::Contains("package libc6@prod"));
    EXPECT_EQ(home.report.comparison.value().outcome, Verdict::pass);
  });
}

TEST(SimulatedGate, EndsWhenTheClusterChangesUnderIt) {
  in_simulated_time(1, [] {
    Upgrades home;
    home.world.on_order = [&home](const Machine&, const std::string& order) {
      if (order == "apply kill") home.model.traits.libc = std::to_string(++home.faults);
    };
    home.as_harness([&home] {
      const auto gate =
          run_gate(home.cluster, {.faults = {home.gated}}, home.request<GateSettings>(), {});
      ASSERT_FALSE(gate);
      EXPECT_THAT(gate.error().what, ::testing::HasSubstr("package libc6@prod"));
    });
    EXPECT_EQ(home.faults, 2);
  });
}

TEST(SimulatedGate, GoesOnWithoutAFaultFromWhichUsersCannotBeProtected) {
  in_simulated_time(1, [] {
    Upgrades home;
    home.cluster.guards.lose_unflushed_writes = false;
    home.cluster.takeover_after = 20s;
    home.others = {home.scenario("partition-prod-from-mirror")};
    EXPECT_EQ(home.gate(), std::pair(Verdict::pass, 5));
    EXPECT_THAT(pluck(home.report.plan.scenarios, &GateScenario::name),
                ::testing::ElementsAre("kill-service"));
    home.as_harness([&home] {
      const auto named =
          run_gate(home.cluster, {.faults = home.others}, home.request<GateSettings>(), {});
      EXPECT_TRUE(!named && named.error().code == Errc::refused) << "unless it was named by itself";
    });
  });
}

TEST(SimulatedGate, TouchesNoClusterThatIsUnknownOrLacksANode) {
  in_simulated_time(1, [] {
    Upgrades home;
    home.cluster.ignored.clear();
    EXPECT_EQ(home.gate(), std::pair(Verdict::unknown, 0));
    home.model.power(home.model.mirror, false);
    EXPECT_EQ(home.gate(), std::pair(Verdict::fail, 0));
  });
}

TEST(SimulatedGate, CountsNoRunOfAScenarioThatHasChangedSince) {
  in_simulated_time(1, [] {
    Upgrades home;
    EXPECT_EQ(home.gate(), std::pair(Verdict::pass, 5));
    home.gated.faults.front().hold += 6s;
    EXPECT_EQ(home.gate(true), std::pair(Verdict::unknown, 0));
    EXPECT_EQ(home.gate(), std::pair(Verdict::pass, 5));
    home.model.traits.kernel = "6.2.0";
    EXPECT_EQ(home.gate(), std::pair(Verdict::pass, 5));
    home.model.traits.kernel = "6.2.1";
    home.gated.faults.front().hold += 6s;
    EXPECT_EQ(home.gate(), std::pair(Verdict::unknown, 5))
        << "the change must not hide the upgrade";
  });
}

}  // namespace
}  // namespace ernstfall::sim
