// gate_test: which runs are before an upgrade and which after it, and what that comes to.
#include "harness/analysis/gate/gate.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

namespace ernstfall {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

constexpr const char* kOld = "8.4.11";
constexpr const char* kNew = "8.4.12";

Scenario gated(const std::string& name) {
  Scenario scenario;
  scenario.name = name;
  return scenario;
}

RunSummary run(const std::string& id, const std::string& scenario, const std::string& drbd,
               bool counts = true) {
  RunSummary run;
  run.folder = id;
  run.scenario = scenario;
  run.counts = counts;
  Environment settings = scenario_environment(gated(scenario));
  if (!drbd.empty())
    settings.insert({{"version: drbd@prod", drbd}, {"version: os@prod", "Debian 12"}});
  run.settings = make_settings(settings);
  return run;
}
const Versions kToday{{"drbd@prod", kNew}, {"os@prod", "Debian 12"}, {"k3s@load", "1.30"}};

TEST(Gate, RunsTheNamedScenariosOrElseTheNightlyOnes) {
  Scenario nightly = gated("kill");
  nightly.tags = {"nightly"};
  EXPECT_TRUE(is_for_gate(nightly, {}));
  EXPECT_FALSE(is_for_gate(gated("fill"), {}));
  EXPECT_TRUE(is_for_gate(gated("fill"), {"fill"}));
  EXPECT_FALSE(is_for_gate(nightly, {"fill"}));
  EXPECT_FALSE(is_for_gate(nightly, {}, {.included = {}, .excluded = {"kill"}}));
  EXPECT_TRUE(is_for_gate(nightly, {"kill"}, {.included = {}, .excluded = {"kill"}}));
  EXPECT_TRUE(is_for_gate(gated("fill"), {}, {.included = {"fill"}, .excluded = {}}));
  nightly.repeat.at_most = 3;
  EXPECT_FALSE(is_for_gate(nightly, {"kill"}));
}

TEST(Gate, TellsBeforeAndAfterByTheVersions) {
  const std::vector<RunSummary> past{run("1", "kill", "8.4.10"), run("2", "kill", kOld),
                                     run("3", "fill", kOld),     run("4", "kill", kOld, false),
                                     run("5", "kill", kNew),     run("6", "kill", "")};
  const GatePlan plan = plan_gate({gated("kill"), gated("fill")}, past, kToday);
  ASSERT_TRUE(plan.upgraded());
  ASSERT_EQ(plan.changes.size(), 1U);
  EXPECT_EQ(plan.changes[0].what, "drbd@prod");
  EXPECT_EQ(plan.changes[0].before, kOld);
  EXPECT_EQ(plan.changes[0].now, kNew);
  EXPECT_THAT(plan.scenarios[0].before, ElementsAre("2"));
  EXPECT_THAT(plan.scenarios[0].now, ElementsAre("5"));
  EXPECT_THAT(plan.scenarios[1].before, ElementsAre("3"));
  EXPECT_THAT(plan.scenarios[1].now, IsEmpty());
  EXPECT_EQ(plan.next_missing(1), "fill");
  EXPECT_EQ(plan.next_missing(2), "fill") << "the one with the fewest first";
}

TEST(Gate, AnotherScenarioSaysNothingOfAnUpgrade) {
  EXPECT_FALSE(plan_gate({gated("kill")}, {run("1", "fill", kOld)}, kToday).upgraded());
}

TEST(Gate, BeforeAnUpgradeItIsOpenWithEnoughRuns) {
  GateReport gate;
  gate.repeats = 2;
  gate.plan = plan_gate({gated("kill")}, {run("1", "kill", kNew)}, kToday);
  judge_gate(gate);
  EXPECT_EQ(gate.outcome, Verdict::unknown);
  gate.plan = plan_gate({gated("kill")}, {run("1", "kill", kNew), run("2", "kill", kNew)}, kToday);
  judge_gate(gate);
  EXPECT_EQ(gate.outcome, Verdict::pass);
}

TEST(Gate, ACheckThatDidNotPassOutweighsAGoodComparison) {
  LintRule rule{};
  rule.id = "drbd.broken";
  rule.severity = LintSeverity::error;
  for (const auto& [state, expected] : {std::pair{LintOutcome::State::found, Verdict::fail},
                                        {LintOutcome::State::unknown, Verdict::unknown},
                                        {LintOutcome::State::passed, Verdict::pass}}) {
    GateReport gate;
    gate.comparison.emplace().outcome = Verdict::pass;
    gate.check.outcomes.emplace_back(rule, Look(ClusterFacts())).state = state;
    judge_gate(gate);
    EXPECT_EQ(gate.outcome, expected);
  }
}

TEST(Gate, AfterAnUpgradeTheComparisonDecides) {
  GateReport gate;
  gate.repeats = 1;
  gate.plan = plan_gate({gated("kill")}, {run("1", "kill", kOld), run("2", "kill", kNew)}, kToday);
  judge_gate(gate);
  EXPECT_EQ(gate.outcome, Verdict::unknown) << "nothing was compared";
  for (const auto& [compared, expected] : {std::pair{Verdict::fail, Verdict::fail},
                                           {Verdict::pass, Verdict::pass},
                                           {Verdict::unknown, Verdict::unknown}}) {
    gate.comparison.emplace().outcome = compared;
    judge_gate(gate);
    EXPECT_EQ(gate.outcome, expected);
  }
}

}  // namespace
}  // namespace ernstfall
