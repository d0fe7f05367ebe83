// shortest_run_test: what a scenario says about its own length is added up as the run will do it.
#include <gtest/gtest.h>

#include "harness/execution/suite/price.h"

namespace ernstfall {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

FaultStep step(const char* fault, Nanos hold) {
  FaultStep step;
  step.fault = fault;
  step.hold = hold;
  return step;
}

class ShortestRun : public ::testing::Test {
 protected:
  ShortestRun() {
    scenario_.baseline = seconds(10);
    scenario_.stable = seconds(5);
  }
  Scenario scenario_;
};

TEST_F(ShortestRun, FaultsComeOneAfterTheOtherWithPausesOnlyBetweenThem) {
  FaultStep thrice = step("unit.stop", seconds(20));
  thrice.repeat = 3;
  thrice.pause = seconds(2);
  scenario_.faults = {thrice, step("net.delay", seconds(30))};
  EXPECT_EQ(shortest_run(scenario_), seconds(10 + 3 * 20 + 2 * 2 + 30 + 5));
}

TEST_F(ShortestRun, WhatBeginsBesideTheOthersOrEndsByItselfAddsNothing) {
  FaultStep beside = step("net.delay", seconds(15));
  beside.at = seconds(5);
  scenario_.faults = {step("unit.stop", seconds(30)), beside, step("node.reboot", minutes(5))};
  EXPECT_EQ(shortest_run(scenario_), seconds(10 + 30 + 5));
}

TEST_F(ShortestRun, ASoakLastsAsLongAsItSays) {
  scenario_.soak = Soak{};
  scenario_.soak->lasts = minutes(3);
  EXPECT_EQ(shortest_run(scenario_), seconds(10 + 180 + 5));
}

TEST_F(ShortestRun, AnOperatorWhoComesLaterThanTheFaultsEndIsWaitedFor) {
  scenario_.faults = {step("unit.stop", seconds(30))};
  scenario_.attended = Operator{};
  scenario_.attended->reaction = minutes(1);
  EXPECT_EQ(shortest_run(scenario_), seconds(10 + 60 + 5));
}

}  // namespace
}  // namespace ernstfall
