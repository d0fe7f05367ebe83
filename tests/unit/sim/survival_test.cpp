// survival_test: a cluster with the means has to recover during the fault, and users come first once
// the verdict is certain.
#include <gmock/gmock.h>

#include "harness/foundation/core/lists.h"
#include "reports/pages/run_sections.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim {
namespace {

using ::testing::AllOf;
using ::testing::Ge;
using ::testing::HasSubstr;
using ::testing::Le;

void set_restart_policy(Simulation& simulation, const std::string& policy) {
  simulation.model.own_script = [policy](const Machine&, const std::string& order, const Argv&) {
    return order == "settings"
               ? std::optional(ExecResult{0, "", "unit cloud.service Restart=" + policy + "\n", ""})
               : std::nullopt;
  };
}

double held_s(const RunReport& report) {
  const FaultResult& fault = report.faults.front();
  return to_seconds(fault.undo_begin_at.value() - fault.effect_at.value());
}

double repaired_after_undo_s(const RunReport& report) {
  return to_seconds(report.aftermath.repairs.at(0).begin - report.faults.front().undone_at.value());
}

TEST(Survival, WithoutTheMeansTheFaultIsShortAndOnlyTheTimeAfterItCounts) {
  in_simulated_time(1, [] {
    Simulation simulation;
    set_restart_policy(simulation, "no");
    const RunReport report = simulation.run(simulation.scenario("kill-service")).value();
    EXPECT_EQ(report.verdict, RunVerdict::pass);
    EXPECT_NEAR(held_s(report), 20, 1);
    EXPECT_THAT(run_headline(report).english(),
                AllOf(HasSubstr("did not recover during the fault, but in time after it"),
                      HasSubstr("Nothing is set up that could do better")));
  });
}

TEST(Survival, ARestartThatIsSlowerThanTheHoldIsAwaited) {
  in_simulated_time(1, [] {
    Simulation simulation({.restart_after = 35s});
    set_restart_policy(simulation, "on-failure");
    const RunReport report = simulation.run(simulation.scenario("kill-service")).value();
    EXPECT_EQ(report.verdict, RunVerdict::pass);
    EXPECT_EQ(report.survived(), true);
    EXPECT_THAT(held_s(report), AllOf(Ge(43), Le(46))) << "until the service is stable";
  });
}

TEST(Survival, ARestartPolicyThatDoesNotWorkIsAViolation) {
  in_simulated_time(1, [] {
    Simulation simulation;
    set_restart_policy(simulation, "always");
    const RunReport report = simulation.run(simulation.scenario("kill-service")).value();
    EXPECT_EQ(report.verdict, RunVerdict::violated);
    EXPECT_THAT(held_s(report), AllOf(Ge(60), Le(70))) << "until rto_max has surely passed";
    EXPECT_THAT(failed_check(report, kSurvives)->message.english(),
                HasSubstr("although systemd is set to restart cloud.service"));
  });
}

TEST(Survival, AFaultThatTheOwnersGuardEndsEarlyDecidesNothing) {
  in_simulated_time(1, [] {
    Simulation simulation({}, "guards: {outage_max: 30s}");
    set_restart_policy(simulation, "always");
    const RunReport report = simulation.run(simulation.scenario("kill-service")).value();
    EXPECT_NEAR(held_s(report), 30, 1);
    EXPECT_EQ(report.verdict, RunVerdict::inconclusive);
  });
}

TEST(Survival, AScenarioWithoutTheKeyKeepsItsHoldAndItsVerdict) {
  in_simulated_time(1, [] {
    Simulation simulation;
    set_restart_policy(simulation, "always");
    Scenario own = simulation.scenario("kill-service");
    own.expect = {};
    own.expect.rto_max = 60s;
    const RunReport report = simulation.run(own).value();
    EXPECT_EQ(report.verdict, RunVerdict::pass);
    EXPECT_NEAR(held_s(report), 20, 1);
  });
}

TEST(Survival, TheOnlyEntryPointIsNoMeansButANodeThatUsersDoNotNeedIs) {
  for (const auto& [name, is_expected] :
       {std::pair{"partition-load", false}, {"isolate-prod", false}, {"isolate-mirror", true}})
    in_simulated_time(1, [scenario_name = name, expected = is_expected] {
      Simulation simulation;
      Scenario scenario = simulation.scenario(scenario_name);
      scenario.expect.survives = Survives::if_able;
      EXPECT_EQ(simulation.run(scenario).value().survival.value().is_expected, expected)
          << scenario_name;
    });
}

// Like OpenCloud, the service refuses uploads after a full disk until it is started again.
RunReport fill_disk_of_fragile_service(Simulation& simulation) {
  Model& model = simulation.model;
  model.in_front = [&model, broken = std::optional<SteadyTime>()](
                       const Write& request) mutable -> std::optional<mocks::HttpServer::Answer> {
    if (request.target == "/status.php")
      return mocks::HttpServer::Answer{.status = 200,
                                       .body = R"({"installed":true,"productname":"OpenCloud"})"};
    if (model.prod.fault("fill") != nullptr) broken = model.prod.serves_from;
    if (request.body.empty() || request.method == "PROPFIND" || !broken ||
        broken != model.prod.serves_from)
      return {};
    return mocks::HttpServer::Answer{500};
  };
  return simulation.run(simulation.scenario("fill-disk-prod")).value();
}

TEST(Repair, BeginsOnceTheVerdictIsCertainAndIsAnnouncedBeforeTheRun) {
  in_simulated_time(1, [] {
    Simulation simulation;
    const RunReport report = fill_disk_of_fragile_service(simulation);
    EXPECT_EQ(report.verdict, RunVerdict::violated);
    EXPECT_THAT(repaired_after_undo_s(report), AllOf(Ge(30), Le(40)));
    EXPECT_EQ(report.rto.affected, Affected::uploads);
    EXPECT_THAT(join(simulation.model.trace, "\n"), HasSubstr("OpenCloud keeps refusing uploads"));
  });
}

TEST(Repair, WaitsAsLongAsTheClusterFileSays) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.cluster.runbook->repair_after = 3min;
    EXPECT_THAT(repaired_after_undo_s(fill_disk_of_fragile_service(simulation)),
                AllOf(Ge(180), Le(190)));
  });
}

}  // namespace
}  // namespace ernstfall::sim
