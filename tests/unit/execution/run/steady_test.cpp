// steady_test: a fault meets the service in its steady state, or is not made.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/verdict/run_facts.h"
#include "tests/mocks/sim_injection.h"

namespace ernstfall {
namespace {

using ::testing::Contains;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using namespace std::chrono_literals;

class SteadyRun : public ::testing::Test {
 protected:
  SteadyRun() {
    sim_.cluster.disposable = true;
    for (Node& node : sim_.cluster.nodes) {
      node.address = "192.0.2.1";
      sim::keep_time(sim_[node.name], {0, 0ms, 1ms});
    }
    FaultStep step;
    step.fault = "net.isolate";
    step.on = "prod";
    scenario_.faults = {step};
  }
  std::vector<std::string> kinds_of(const History& history) {
    std::vector<std::string> kinds;
    for (const Event& event : history.events) kinds.push_back(event.kind);
    return kinds;
  }
  sim::Scheduler time_;
  sim::SimCluster sim_{{"prod", "mirror"}};
  Scenario scenario_;
};

TEST_F(SteadyRun, AskedOnceAfterThePreparationAndBeforeTheFault) {
  scenario_.faults.front().repeat = 2;
  sim::SimInjection injection(sim_);
  int asked = 0;
  std::size_t scripts_before = 0;
  injection.service = Outcome::ok;
  injection.progress.on_phase = [&](std::string_view phase) {
    if (phase != "baseline") return;
    ++asked;
    scripts_before = sim_["prod"].log.size();
  };
  EXPECT_THAT(injection.run(scenario_), IsEmpty());
  EXPECT_EQ(asked, 1);
  EXPECT_GT(scripts_before, 0U) << "the dead-man is armed by then";
  EXPECT_THAT(kinds_of(injection.history()), Contains(std::string(kinds::kFaultConfirmed)));
}

// Planted defect: the service does not come back to its steady state.
TEST_F(SteadyRun, WithoutASteadyStateNothingIsTouchedAndTheDeadManIsGone) {
  sim::SimInjection injection(sim_);
  injection.service = Outcome::failed;
  const auto aborted = injection.run(scenario_);
  EXPECT_THAT(aborted, ElementsAre(HasSubstr("no steady state"), HasSubstr("did not come back")));
  const std::vector<std::string> kinds = kinds_of(injection.history());
  EXPECT_THAT(kinds, Not(Contains(std::string(kinds::kFaultApplied))));
  EXPECT_THAT(kinds, Contains(std::string(kinds::kFaultUndone)));
  EXPECT_EQ(injection.progress.warnings(), aborted) << "not dirty";
}

// Planted: the lock of the cluster is lost while the fault is prepared.
TEST_F(SteadyRun, AFaultIsNotAppliedAfterTheLockIsLost) {
  sim::SimInjection injection(sim_);
  sim_["prod"].script = [](const RemoteCommand& command) {
    ExecResult result;
    result.exit_code = command.argv[3] == "put-off" ? 3 : 0;
    return result;
  };
  const auto aborted = injection.run(scenario_);
  EXPECT_THAT(aborted,
              ElementsAre(HasSubstr("net.isolate was not applied: prod: lock of the cluster")));
  EXPECT_THAT(kinds_of(injection.history()), Not(Contains(std::string(kinds::kFaultApplied))));
  EXPECT_EQ(injection.progress.warnings(), aborted) << "not dirty";
}

TEST_F(SteadyRun, ThePlanOfPreflightIsUsedOnceUnlessItsNodeHasRestarted) {
  scenario_.faults.front().repeat = 2;
  for (const int restarts : {0, 1}) {
    sim::SimInjection injection(sim_);
    injection.plan.faults = {plan_step(*sim_.set, scenario_.faults.front(), 1, {}).value()};
    injection.plan.faults.front().plans.front().intended = "as in preflight";
    sim_["prod"].boots += restarts;
    EXPECT_THAT(injection.run(scenario_), IsEmpty());
    const RunFacts facts = read_facts(injection.history());
    ASSERT_EQ(facts.faults.size(), 2U);
    EXPECT_EQ(facts.faults[0].intended == "as in preflight", restarts == 0);
    EXPECT_NE(facts.faults[1].intended, "as in preflight");
  }
}

}  // namespace
}  // namespace ernstfall
