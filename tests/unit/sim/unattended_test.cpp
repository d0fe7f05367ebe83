// unattended_test: a power cut while Ernstfall's own machine, disk or power control fails.
#include <gmock/gmock.h>

#include "harness/commands/night/night_run.h"
#include "harness/execution/run/run_folder.h"
#include "harness/foundation/core/files.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

void expect_whole_without_a_command(Simulation& simulation) {
  simulation.wait_for_keepers();
  pass(1min);
  EXPECT_THAT(simulation.model.leftovers(), IsEmpty());
}

TEST(Unattended, AFailedPowerOnIsRepeated) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.world.mishaps.failing_power_ons = 1;
    EXPECT_NE(simulation.run(simulation.scenario("kill-prod")).value().verdict, RunVerdict::dirty);
    EXPECT_THAT(simulation.world.told, IsEmpty());
    expect_whole_without_a_command(simulation);
  });
}

TEST(Unattended, TheSupervisorOutlastsADeadPowerControlAndTheOwnerHearsTwice) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.at("hold", 1s,
                  [&] { simulation.world.mishaps.power_down_until = steady_now() + 2h; });
    EXPECT_EQ(simulation.run(simulation.scenario("kill-prod")).value().verdict, RunVerdict::dirty);
    expect_whole_without_a_command(simulation);
    EXPECT_THAT(simulation.world.told,
                ElementsAre(HasSubstr("prod has not got its power back"), "served again"));
  });
}

TEST(Unattended, ALateOrderKeepsNoNodeOff) {
  for (const Nanos late_by : {Nanos(75s), Nanos(20min)})
    in_simulated_time(1, [late_by] {
      Simulation simulation;
      simulation.world.mishaps.power_off_late_by = late_by;
      EXPECT_NE(simulation.run(simulation.scenario("kill-prod")).value().verdict, RunVerdict::pass);
      expect_whole_without_a_command(simulation);
      EXPECT_EQ(simulation.model.prod.boots, 2);
    });
}

TEST(Unattended, ALateOrderIsNoticedWhileThePowerControlFails) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.world.mishaps.power_off_late_by = 5min;
    simulation.at("collect", 0s,
                  [&] { simulation.world.mishaps.power_down_until = steady_now() + 1h; });
    simulation.run(simulation.scenario("kill-prod"));
    expect_whole_without_a_command(simulation);
    EXPECT_EQ(simulation.model.prod.boots, 2);
  });
}

TEST(Unattended, APausedRunLeavesTheClusterToItsSupervisor) {
  in_simulated_time(1, [] {
    Simulation simulation({.writeback = 0s});
    simulation.at("hold", 1s, [&] { simulation.pause(3min); });
    const RunReport report = simulation.run(simulation.scenario("kill-prod-attended")).value();
    EXPECT_EQ(report.verdict, RunVerdict::inconclusive);
    EXPECT_EQ(report.rpo.lost, 0U);
    EXPECT_FALSE(simulation.phases.contains("operator"));
    expect_whole_without_a_command(simulation);
  });
}

TEST(Unattended, AFullDiskDoesNotStopTheFailback) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.at("operator", 0s, [&] { simulation.fill_own_disk(true); });
    simulation.run(simulation.scenario("kill-prod-attended"));
    EXPECT_TRUE(simulation.phases.contains("restore"));
    expect_whole_without_a_command(simulation);
  });
}

TEST(Unattended, NoDamagedLineKeepsANodeOffEvenWithoutTheJournalsCopy) {
  constexpr std::size_t kLines = 11;
  for (std::size_t line = 0; line < kLines; ++line)
    in_simulated_time(1, [line] {
      Simulation simulation;
      simulation.at("hold", 1s, [&] {
        std::filesystem::remove(simulation.last_run / "journal.copy");
        simulation.damage_journal(line);
        simulation.kill();
      });
      simulation.run(simulation.scenario("kill-prod"));
      expect_whole_without_a_command(simulation);
    });
}

TEST(Unattended, TheNextNightHealsWhatACrashOfOurMachineLeft) {
  for (const char* phase : {"hold", "restore"})
    in_simulated_time(1, [phase] {
      Simulation simulation;
      simulation.at(phase, 150ms, [&] {
        simulation.kill();
        EXPECT_TRUE(ask_keeper_to_end(simulation.last_run));
      });
      simulation.run(simulation.scenario("kill-prod-attended"));
      pass(20h);
      ASSERT_EQ(simulation.model.server(), nullptr);
      simulation.as_harness([&] {
        const auto night =
            run_night(simulation.cluster, {}, simulation.request<NightSettings>(), {});
        EXPECT_THAT(night.value().finished, ElementsAre(simulation.last_run.filename().string()));
      });
      expect_whole_without_a_command(simulation);
    });
}

TEST(Unattended, ProtectedUsersKeepWhatARawCutTakes) {
  for (const bool is_raw : {true, false})
    in_simulated_time(1, [is_raw] {
      Simulation simulation;
      simulation.cluster.guards.lose_unflushed_writes = is_raw;
      simulation.model.own_script = [](const Machine&, const std::string& order, const Argv&) {
        if (order.starts_with("secure_writes")) pass(5s);
        return std::optional<ExecResult>();
      };
      const RunReport report = simulation.run(simulation.scenario("kill-prod-attended")).value();
      EXPECT_EQ(report.rpo.lost > 0, is_raw);
      // Without a copy, the flush must not pass for a cluster that loses nothing.
      EXPECT_EQ(report.cluster_class, is_raw ? ClusterClass::backup_like : ClusterClass::unknown);
      EXPECT_EQ(report.why.english().find("protecting users") == std::string::npos, is_raw)
          << report.why.english();
      const Model::Outage truth = simulation.model.outages.at(0);
      EXPECT_GE(report.rto.upper_ms, to_ms((truth.until - truth.from).count()));
      expect_whole_without_a_command(simulation);
    });
}

TEST(Unattended, NoCutBeginsUnlessTheStandbyHasTheData) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.cluster.guards.lose_unflushed_writes = false;
    simulation.world.on_order = [&](const Machine&, const std::string& order) {
      if (order == "apply hold") simulation.model.invalidate_standby(20s);
      EXPECT_NE(order, "power off");
    };
    const RunReport report = simulation.run(simulation.scenario("kill-prod")).value();
    EXPECT_EQ(report.verdict, RunVerdict::inconclusive);
    EXPECT_THAT(report.aborted.english(), HasSubstr("guard protect-users"));
    expect_whole_without_a_command(simulation);
  });
}

Scenario protected_scenario(Simulation& simulation, const std::string& name) {
  simulation.cluster.guards.lose_unflushed_writes = false;
  return simulation.scenario(name);
}

TEST(Unattended, NoCutBeginsAfterTheHoldOrTheOwnersPatienceHasEnded) {
  for (const bool has_fired : {true, false})
    in_simulated_time(1, [has_fired] {
      Simulation simulation;
      Scenario scenario = protected_scenario(simulation, "kill-prod");
      if (!has_fired) scenario.stop_when.service_down_for = 4s;
      simulation.world.mishaps.longest_command = 1min;
      simulation.model.own_script = [&](const Machine&, const std::string& order, const Argv&) {
        if (!order.starts_with("secure_writes")) return std::optional<ExecResult>();
        pass(15s);
        if (has_fired) simulation.model.prod.marks.clear();
        return std::optional<ExecResult>();
      };
      simulation.world.on_order = [](const Machine&, const std::string& order) {
        EXPECT_NE(order, "power off");
      };
      EXPECT_NE(simulation.run(scenario).value().verdict, RunVerdict::pass);
      expect_whole_without_a_command(simulation);
    });
}

TEST(Unattended, AStopLetsNoUserInWhileTheNodeMayStillBeReset) {
  in_simulated_time(1, [] {
    Simulation simulation({}, "takeover_after: 40s");
    simulation.at("hold", 5s, [&] { simulation.stop(); });
    simulation.run(protected_scenario(simulation, "isolate-prod"));
    const Model::Outage held = simulation.model.outages.at(0);
    EXPECT_GT(held.until - held.from, 40s);
    EXPECT_LT(held.until - held.from, 1min);
    expect_whole_without_a_command(simulation);
  });
}

TEST(Unattended, NoHoldCutsErnstfallsOwnWay) {
  in_simulated_time(1, [] {
    Simulation simulation({}, "guards: {harness_needs: [prod]}");
    simulation.cluster.guards.lose_unflushed_writes = false;
    simulation.run(simulation.scenario(
        "errors",
        "faults: [{fault: disk.error, on: prod, hold: 5s, with: {device: /dev/sdz}}]\n"
        "probes: [{probe: http.get}]"));
    EXPECT_THAT(simulation.refusal, HasSubstr("reaches others through it"));
  });
}

TEST(Unattended, TheSupervisorFinishesAFailbackThatOurOwnLineInterrupted) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.world.on_order = [&](const Machine& machine, const std::string& order) {
      SteadyTime& down_until = simulation.world.mishaps.line_down_until;
      if (machine.name == "prod" && order.starts_with("drbdadm primary") &&
          down_until == SteadyTime())
        down_until = steady_now() + 2h;
    };
    EXPECT_EQ(simulation.run(simulation.scenario("kill-prod-attended")).value().verdict,
              RunVerdict::dirty);
    expect_whole_without_a_command(simulation);
  });
}

TEST(Unattended, TheSupervisorCutsNobodyOffOutsideTheOwnersHours) {
  in_simulated_time(1, [] {
    Simulation simulation({}, "guards: {windows: [\"02:55-03:40\"]}");
    simulation.at("operator", 0s,
                  [&] { simulation.world.mishaps.power_down_until = steady_now() + 3h; });
    simulation.run(simulation.scenario("kill-prod-attended"));
    simulation.wait_for_keepers();
    EXPECT_TRUE(simulation.model.prod.up);
    EXPECT_EQ(simulation.model.server(), &simulation.model.mirror);
    EXPECT_EQ(simulation.model.outages.size(), 1U);
  });
}

TEST(Unattended, NoPasswordOfAStepOrAPowerCommandStaysInTheRunFolder) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.cluster.nodes.front().power.off = {"ipmitool", "-P", "hunter2", "power", "off"};
    simulation.model.own_script = [](const Machine&, const std::string& order, const Argv&) {
      const ExecResult log{0, "", "prod sudo[7]: COMMAND=mysqladmin -phunter2\nprod kernel: up\n",
                           ""};
      return order.starts_with("journalctl -b") ? std::optional(log) : std::nullopt;
    };
    simulation.run(simulation.scenario("kill-prod"));
    EXPECT_EQ(read_file(simulation.last_run / "nodes/prod/journal.txt"), "prod kernel: up\n");
    for (const auto& entry : std::filesystem::recursive_directory_iterator(simulation.last_run)) {
      if (!entry.is_regular_file()) continue;
      EXPECT_EQ(read_file(entry, 1U << 28U).value().find("hunter2"), std::string::npos) << entry;
    }
  });
}

}  // namespace
}  // namespace ernstfall::sim
