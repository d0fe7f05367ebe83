// several_faults_test: a scenario with two faults runs as it is written, or says that it has not.
#include <gmock/gmock.h>

#include "harness/execution/run/guards/guards.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim::several_faults_test {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;

constexpr const char* kTwoNodes = "guards: {max_nodes: 2}";
constexpr std::string_view kTwoFaults = R"(
faults:
  - {{fault: net.throttle, on: mirror, hold: {}, with: {{rate: 1Mbit}}}}
  - {{fault: node.power-off, on: prod, at: {}, hold: 60s}}
operator: {{reaction: 15s{}}}
probes: [{{probe: webdav.write, timeout: 2s}}, {{probe: drbd.state, on: "*"}}]
load: [{{load: ledger.webdav}}]
)";

struct Written {
  std::string hold = "90s";
  std::string at = "20s";
  std::string more = {};  // of the operator

  Scenario in(const Simulation& simulation) const {
    return simulation.scenario("two", fmt::format(kTwoFaults, hold, at, more));
  }
};

// When each order was first sent.
using Orders = std::map<std::string, SteadyTime>;
void listen(Simulation& simulation, Orders& orders) {
  simulation.cluster.guards.lose_unflushed_writes = false;
  simulation.world.on_order = [&orders](const Machine& machine, const std::string& order) {
    orders.emplace(machine.name + ": " + order, steady_now());
  };
}

TEST(SeveralFaults, TheOperatorReactsToThePowerCutWhichComesOnTime) {
  for (const int at_s : {3, 20, 60})
    in_simulated_time(1, [at_s] {
      Simulation simulation({}, kTwoNodes);
      Orders orders;
      listen(simulation, orders);
      const Written written{.at = fmt::format("{}s", at_s)};
      const auto made = simulation.run(written.in(simulation));
      ASSERT_TRUE(made) << simulation.refusal;
      const RunReport& report = made.value();
      const SteadyTime cut = orders.at("prod: power off");
      constexpr std::chrono::duration<double> kSecond = 1s;
      EXPECT_NEAR((cut - orders.at("mirror: apply shape")) / kSecond, at_s, 3);
      EXPECT_NEAR((orders.at("mirror: drbdadm primary r0") - cut) / kSecond, 15, 3);
      EXPECT_TRUE(report.spoiled.empty()) << report.spoiled.english();
      EXPECT_EQ(report.rto.recovered_by, RecoveredBy::operator_steps);
      EXPECT_THAT(simulation.model.leftovers(), IsEmpty());
    });
}

TEST(SeveralFaults, NobodyPromotesWhileThePrimaryServes) {
  in_simulated_time(1, [] {
    Simulation simulation({}, kTwoNodes);
    Orders orders;
    listen(simulation, orders);
    simulation.run(Written{.at = "50s", .more = ", reacts_to: 1"}.in(simulation));
    EXPECT_GT(orders.at("mirror: drbdadm primary r0"), orders.at("prod: power off") + 10s);
  });
}

TEST(SeveralFaults, AFaultThatMissesItsTimeIsNamed) {
  for (const char* slow : {"secure_writes", "try_flush"})
    in_simulated_time(1, [slow] {
      Simulation simulation({}, kTwoNodes);
      Orders orders;
      listen(simulation, orders);
      simulation.world.mishaps.longest_command = 2min;
      simulation.model.own_script = [slow](const Machine&, const std::string& order, const Argv&) {
        if (order.starts_with(slow)) pass(40s);
        return std::optional<ExecResult>();
      };
      const RunReport report = simulation.run(Written{.hold = "30s"}.in(simulation)).value();
      EXPECT_EQ(report.verdict, RunVerdict::inconclusive);
      EXPECT_THAT(report.why.english() + report.aborted.english(), HasSubstr("node.power-off"));
      // Preparing takes place before anybody is cut off.
      EXPECT_EQ(orders.contains("prod: power off"), slow == std::string("secure_writes"));
    });
}

TEST(SeveralFaults, ValidateRefusesWhatTheGuardRefusesLater) {
  in_simulated_time(1, [] {
    Simulation simulation({}, kTwoNodes);
    simulation.cluster.guards.lose_unflushed_writes = false;
    EXPECT_TRUE(check_guards_on_paper(Written().in(simulation), simulation.cluster));
    const Scenario stale = simulation.scenario("stale", R"(
faults:
  - {fault: net.partition, on: mirror, hold: 90s, with: {from: prod}}
  - {fault: node.power-off, on: prod, at: 20s, hold: 60s}
probes: [{probe: webdav.write}]
)");
    const Status allowed = check_guards_on_paper(stale, simulation.cluster);
    ASSERT_FALSE(allowed);
    EXPECT_THAT(allowed.error().what, HasSubstr("protect-users"));
    EXPECT_THAT(simulation.run(stale).value().aborted.english(), HasSubstr("protect-users"));
    // The guards let a raw cut follow a partition, and so must `validate`.
    simulation.cluster.guards.lose_unflushed_writes = true;
    EXPECT_TRUE(check_guards_on_paper(stale, simulation.cluster));
    simulation.cluster.guards.max_nodes = 1;
    EXPECT_THAT(check_guards_on_paper(stale, simulation.cluster).error().what,
                HasSubstr("max-nodes"));
  });
}

}  // namespace
}  // namespace ernstfall::sim::several_faults_test
