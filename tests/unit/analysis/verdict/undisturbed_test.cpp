// undisturbed_test: what a step may do to the node that serves.
#include "harness/analysis/verdict/undisturbed.h"

#include <gtest/gtest.h>

namespace ernstfall::undisturbed_test {
namespace {

Disturbance step_on(const std::string& node, FaultTrait trait) {
  Disturbance step;
  step.node = node;
  step.traits = {trait};
  step.server = "prod";
  step.resets_known = true;
  return step;
}

TEST(Undisturbed, OnlyAResetOfTheServerFails) {
  Disturbance step = step_on("mirror", FaultTrait::node_isolated);
  step.reset = {"mirror"};
  EXPECT_EQ(step.verdict(), Verdict::pass);
  step.resets_known = false;
  EXPECT_EQ(step.verdict(), Verdict::unknown);
  step.reset = {"mirror", "prod"};
  EXPECT_EQ(step.verdict(), Verdict::fail);
}

TEST(Undisturbed, TheServerMayStopForItsOwnRebootOrHandOverForItsOwnDaemon) {
  const auto stopped = [](const std::string& node, FaultTrait trait,
                          const std::string& taken_over_by) {
    Disturbance step = step_on(node, trait);
    step.server_stopped = true;
    step.taken_over_by = taken_over_by;
    return step.verdict();
  };
  EXPECT_EQ(stopped("prod", FaultTrait::node_restarts, ""), Verdict::pass);
  EXPECT_EQ(stopped("load", FaultTrait::node_restarts, ""), Verdict::fail);
  EXPECT_EQ(stopped("prod", FaultTrait::unit_restarted, "mirror"), Verdict::pass);
  EXPECT_EQ(stopped("prod", FaultTrait::unit_restarted, ""), Verdict::fail);
  EXPECT_EQ(stopped("load", FaultTrait::unit_restarted, "mirror"), Verdict::fail);
}

}  // namespace
}  // namespace ernstfall::undisturbed_test
