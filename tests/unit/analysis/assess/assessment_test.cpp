// assessment_test: the homelab and planted variants get their classes for the right reasons.
#include "harness/analysis/assess/assessment.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/assess/plan.h"
#include "harness/foundation/core/files.h"
#include "reports/render.h"
#include "tests/mocks/synthetic_assessment.h"
#include "tests/unit/analysis/assess/assessment_testing.h"

namespace ernstfall {
namespace {

using assessment_testing::assess;
using assessment_testing::evidence_of;
using assessment_testing::state_of;
using mocks::homelab_runs;
using mocks::recovering_runs;
using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

std::vector<std::string> states_of(const Assessment& assessment) {
  std::vector<std::string> states;
  for (const RuleResult& result : assessment.rules)
    states.push_back(std::string(rule_entry(result.rule).id) + ": " +
                     std::string(named(kRuleVerdicts, result.state).name));
  return states;
}

TEST(Assess, HomelabIsBackupLikeRuleByRule) {
  const Assessment a = assess(homelab_runs());
  EXPECT_EQ(a.cluster_class, ClusterClass::backup_like);
  EXPECT_THAT(states_of(a),
              ElementsAre("one-primary: met", "no-split-brain: met", "block-loss: untested",
                          "write-order: untested", "service-loss: met", "served-again: not met",
                          "unattended: not met", "target: not met", "redundancy: met",
                          "fencing: not met", "everyday: untested"));
  EXPECT_EQ(exit_code_for(a), ExitCode::pass);
  EXPECT_THAT(evidence_of(a, AssessRule::unattended, Verdict::fail),
              Contains(AllOf(HasSubstr("prod loses power: recovered only after the fault was "
                                       "undone (it lasted 30.0 s); outage 1 min 44.0 s ± 0.1 s"),
                             HasSubstr("runs/20261123T0312-data-power-prod"))));
  EXPECT_THAT(evidence_of(a, AssessRule::target, Verdict::fail),
              ElementsAre(HasSubstr("prod loses power: outage 1 min 44.0 s ± 0.1 s; limit 1 min")));
  EXPECT_THAT(evidence_of(a, AssessRule::fencing, Verdict::fail),
              Contains(HasSubstr("mirror: the cluster file names no power control for it")));
  EXPECT_THAT(evidence_of(a, AssessRule::fencing, Verdict::fail),
              Contains(HasSubstr("prod: DRBD 8.4.11 has no quorum")));
  EXPECT_THAT(evidence_of(a, AssessRule::fencing, Verdict::pass),
              Contains(HasSubstr("prod: its power control (lab) was confirmed to switch it off")));
}

TEST(Assess, APairWhoseSecondFaultWasRefusedIsNoRunOfTheFirst) {
  MadeUpRun run = recovering_runs().front();
  const std::vector<FaultNeed> needs = needs_of(run.cluster).value();
  const auto is_needed = [&] {
    return std::ranges::any_of(
        needs, [&](const FaultNeed& need) { return is_run_of(*row_of(run), need); });
  };
  run.report.aborted = {Msg::rec_not_applied, {"node.freeze", "last-good-copy"}};
  EXPECT_TRUE(is_needed());
  run.scenario.faults.emplace_back().fault = "node.freeze";
  EXPECT_FALSE(is_needed());
}

TEST(Assess, ASlowFailoverIsNotSaidToNeedAPerson) {
  const Assessment slow = assess(recovering_runs(), {.target_ms = 5000});
  EXPECT_EQ(slow.cluster_class, ClusterClass::data_ha);
  EXPECT_THAT(render(slow, {Format::markdown}),
              AllOf(HasSubstr("recovery takes too long"), Not(HasSubstr("needs a person"))));
}

// A lab can switch every node; the label says what the real cluster cannot.
TEST(Assess, LabelSaysThatANodeCannotBeFenced) {
  std::vector<MadeUpRun> runs = homelab_runs();
  for (MadeUpRun& run : runs) run.cluster.nodes[1].power.kind = PowerConfig::Kind::lab;
  EXPECT_EQ(state_of(assess(runs), AssessRule::fencing), Verdict::unknown);
  for (MadeUpRun& run : runs) run.cluster.nodes[1].labels["fenceable"] = "false";
  EXPECT_EQ(state_of(assess(runs), AssessRule::fencing), Verdict::fail);
}

TEST(Assess, AWatchdogCountsAsFencingOnlyWhereARunSawItResetTheNode) {
  std::vector<MadeUpRun> runs = homelab_runs();
  MadeUpRun& isolated = mocks::run_of(runs, "data-isolated-mirror");
  std::optional<TimeNs>& reset_at = isolated.report.faults.front().reset_at;
  reset_at = mocks::seconds_ns(22);
  EXPECT_EQ(state_of(assess(runs), AssessRule::fencing), Verdict::fail) << "without SBD";
  isolated.environment["node: mirror unit sbd.service"] = "present";
  EXPECT_THAT(evidence_of(assess(runs), AssessRule::fencing, Verdict::pass),
              Contains(HasSubstr(
                  "mirror: cut off from everyone, it reset itself and was booting after 12.0 s")));
  EXPECT_EQ(state_of(assess(runs), AssessRule::fencing), Verdict::pass);
  MadeUpRun again = isolated;
  again.report.faults.front().reset_at.reset();
  runs.push_back(again);
  EXPECT_EQ(state_of(assess(runs), AssessRule::fencing), Verdict::fail) << "once it did not";
}

TEST(Assess, NamesEverySinglePointOfFailure) {
  const Assessment a = assess(homelab_runs());
  std::vector<std::string> points;
  for (const SinglePoint& point : a.single_points)
    points.push_back(say(Language::english, point.why));
  EXPECT_THAT(points, Contains(HasSubstr("load (ingress, control node): users are cut off until it "
                                         "is back; 30.5 s ± 0.1 s when it was down for 30.0 s")));
  EXPECT_THAT(points, Contains(HasSubstr("prod (the active copy)")));
  EXPECT_THAT(points, Contains(HasSubstr("load - prod (link)")));
  EXPECT_THAT(points, Not(Contains(HasSubstr("mirror ("))));
}

TEST(Assess, AcknowledgedBlocksLostIsUnsafe) {
  std::vector<MadeUpRun> runs = recovering_runs();
  mocks::run_of(runs, "data-power-prod").report.checks.clear();
  for (const char* name : {"single-primary", "no-split-brain", "converged", "rpo"})
    mocks::run_of(runs, "data-power-prod").report.checks.push_back({name, Verdict::pass, "", {}});
  mocks::canary(mocks::run_of(runs, "data-power-prod"), Verdict::fail);
  const Assessment a = assess(runs);
  EXPECT_EQ(a.cluster_class, ClusterClass::unsafe);
  EXPECT_EQ(exit_code_for(a), ExitCode::violated);
  EXPECT_THAT(evidence_of(a, AssessRule::block_loss, Verdict::fail),
              ElementsAre(HasSubstr("block-loss violated: 3 of 18220 blocks are missing")));
}

TEST(Assess, SaysWhyACheckCouldNotBeJudged) {
  std::vector<MadeUpRun> runs = recovering_runs();
  std::vector<CheckResult>& checks = mocks::run_of(runs, "data-power-prod").report.checks;
  std::erase_if(checks, [](const CheckResult& check) { return check.name == "block-loss"; });
  checks.push_back({"block-loss", Verdict::unknown, "only 7 blocks before the fault", {}});
  EXPECT_THAT(evidence_of(assess(runs), AssessRule::block_loss, Verdict::unknown),
              Contains(HasSubstr("block-loss could not be judged: only 7 blocks")));
}

// The rubric asks checks by name, and the scenarios of the assessment give them something to judge.
TEST(Assess, TheRulesAboutBlocksHaveChecksAndScenariosThatFeedThem) {
  Cluster cluster;
  cluster.drbd = DrbdConfig{"r0", {"prod", "mirror"}};
  Scenario scenario;
  scenario.loads.emplace_back();
  scenario.loads.back().on_volume = true;
  for (const std::string_view name : {kBlockLoss.name, kWriteOrder.name}) {
    const CheckType* check = find_check(name);
    ASSERT_NE(check, nullptr) << name;
    EXPECT_TRUE(check->applies(cluster, scenario));
    EXPECT_FALSE(check->applies(cluster, Scenario{}));
  }
  int assessed = 0;
  for (const auto& entry : std::filesystem::directory_iterator("scenarios")) {
    const std::string text = read_file(entry.path()).value_or("");
    const std::size_t tags = text.find("\ntags:");
    if (tags == std::string::npos) continue;
    const std::string line = text.substr(tags, text.find('\n', tags + 1) - tags);
    // Everyday events are none of the faults that these rules ask for.
    if (line.find("assess") == std::string::npos || line.find("everyday") != std::string::npos)
      continue;
    ++assessed;
    EXPECT_NE(text.find("load: canary.block"), std::string::npos) << entry.path();
  }
  EXPECT_GE(assessed, 10);
}

TEST(Assess, ClusterThatRecoversByItselfIsHa) {
  const Assessment a = assess(recovering_runs());
  EXPECT_EQ(a.cluster_class, ClusterClass::ha) << render(a);
  EXPECT_THAT(a.single_points, IsEmpty());
  EXPECT_THAT(a.next, IsEmpty());
}

TEST(Assess, EachHaRuleIsNeeded) {
  const auto with = [](auto change) {
    std::vector<MadeUpRun> runs = recovering_runs();
    change(runs);
    return assess(runs).cluster_class;
  };
  EXPECT_EQ(with([](auto& runs) {
              mocks::outage(mocks::run_of(runs, "data-power-prod"), RecoveredBy::itself, 61'000,
                            61'200);
            }),
            ClusterClass::data_ha);
  EXPECT_EQ(with([](auto& runs) {
              mocks::run_of(runs, "disk-mirror").report.checks[2].verdict = Verdict::fail;
            }),
            ClusterClass::data_ha);
  EXPECT_EQ(with([](auto& runs) {
              for (MadeUpRun& run : runs) run.report.versions["drbd@mirror"] = "8.4.11";
            }),
            ClusterClass::data_ha);
  EXPECT_EQ(with([](auto& runs) { mocks::run_of(runs, "restart-prod").report.rpo.lost = 1; }),
            ClusterClass::backup_like);
  EXPECT_EQ(with([](auto& runs) {
              mocks::run_of(runs, "link-load-mirror").report.checks[1].verdict = Verdict::fail;
            }),
            ClusterClass::unsafe);
  EXPECT_EQ(with([](auto& runs) {
              auto& checks = mocks::run_of(runs, "quorum-pair-mirror-load").report.checks;
              checks.pop_back();  // no order known for one pair
            }),
            ClusterClass::unknown);
}

// As the lab with K3s: one pod, on files that two nodes share, and one node with the control plane.
std::vector<MadeUpRun> runs_of_moving_pod() {
  Cluster cluster = mocks::homelab_cluster();
  cluster.drbd.reset();
  for (const std::size_t worker : {0U, 1U}) {
    cluster.nodes[worker].roles = {"service"};
    cluster.nodes[worker].power.kind = PowerConfig::Kind::lab;
  }
  cluster.service.emplace().pods.emplace();
  std::vector<MadeUpRun> runs = mocks::quiet_runs(cluster);
  for (MadeUpRun& run : runs) {
    RunReport& report = run.report;
    report.checks = {{"single-pod", Verdict::pass, "", {}},
                     {"converged", Verdict::pass, "", {}},
                     {"rpo", Verdict::pass, "", {}}};
    for (FaultResult& fault : report.faults)
      if (fault.node == kServiceNode) fault.node = "prod";
  }
  return runs;
}

TEST(Assess, AMovingPodIsLostWithTheNodeThatItIsOn) {
  std::vector<MadeUpRun> runs = runs_of_moving_pod();
  Assessment a = assess(runs);
  EXPECT_THAT(evidence_of(a, AssessRule::unattended, Verdict::pass),
              Contains(HasSubstr("the node with the pod loses power")));
  EXPECT_EQ(a.at_most, ClusterClass::ha);
  EXPECT_EQ(state_of(a, AssessRule::fencing), Verdict::unknown) << "mirror was never switched";

  mocks::outage(mocks::run_of(runs, "node-lost-load"), RecoveredBy::undo, 42'700, 43'100);
  a = assess(runs);
  ASSERT_EQ(a.single_points.size(), 1U);
  EXPECT_EQ(a.single_points.front().component, "load");

  // The same faults on a node that was named, wherever the pod was.
  for (MadeUpRun& run : runs)
    for (FaultStep& step : run.scenario.faults)
      if (step.on == kServiceNode) step.on = "prod";
  EXPECT_THAT(evidence_of(assess(runs), AssessRule::unattended, Verdict::unknown),
              Contains(HasSubstr("the node with the pod loses power: no valid run")));
}

TEST(Assess, AMovingPodsScenariosArePlanned) {
  const Cluster cluster = runs_of_moving_pod().front().cluster;
  Scenario scenario;
  FaultStep step;
  step.fault = "node.power-off";
  step.on = kServiceNode;
  scenario.faults = {step};
  EXPECT_TRUE(is_run_of(as_run(scenario, cluster), {NeedKind::data_power, kServiceNode, {}}));
}

TEST(Assess, TwoPodsAtATimeAreUnsafe) {
  std::vector<MadeUpRun> runs = runs_of_moving_pod();
  mocks::run_of(runs, "data-isolated-service-node").report.checks.front() = {
      "single-pod", Verdict::fail, "two pods ran from 37 s to 76 s", {}};
  const Assessment a = assess(runs);
  EXPECT_EQ(a.cluster_class, ClusterClass::unsafe);
  EXPECT_THAT(evidence_of(a, AssessRule::one_primary, Verdict::fail),
              ElementsAre(HasSubstr("two pods ran from 37 s to 76 s")));
}

TEST(Assess, RunbookMakesItDataHaAndOneRepetitionThatFailsUndoesThat) {
  std::vector<MadeUpRun> runs = recovering_runs();
  MadeUpRun& alone = mocks::run_of(runs, "data-power-prod");
  mocks::outage(alone, RecoveredBy::undo, 104'000, 104'200);
  EXPECT_EQ(assess(runs).cluster_class, ClusterClass::backup_like);
  MadeUpRun attended = mocks::attended_run();
  attended.cluster = alone.cluster;
  mocks::canary(attended);
  runs.push_back(attended);
  EXPECT_EQ(assess(runs).cluster_class, ClusterClass::data_ha);
  attended.folder += "-2";
  mocks::outage(attended, RecoveredBy::undo, 104'000, 104'200);
  runs.push_back(attended);
  EXPECT_EQ(assess(runs).cluster_class, ClusterClass::backup_like);
}

TEST(Assess, TargetOfTheUserComesBeforeThatOfTheScenario) {
  EXPECT_EQ(assess(recovering_runs(), {5'000.0}).cluster_class, ClusterClass::data_ha);
  // In the middle of the interval: neither.
  EXPECT_EQ(state_of(assess(recovering_runs(), {9'200.0}), AssessRule::target), Verdict::unknown);
}

TEST(Assess, ClusterWithoutRolesIsAUsageError) {
  std::vector<MadeUpRun> runs = homelab_runs();
  for (MadeUpRun& run : runs)
    for (Node& node : run.cluster.nodes) node.roles.clear();
  const auto assessment = assess_runs(rows_of(runs), {});
  ASSERT_FALSE(assessment);
  EXPECT_EQ(assessment.error().code, Errc::usage);
  EXPECT_THAT(to_string(assessment.error()), HasSubstr("drbd-primary"));
}

}  // namespace
}  // namespace ernstfall
