// gate_test: which runs are before a change and which after it, and what that comes to.
#include "harness/analysis/gate/gate.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "tests/mocks/temp_folder.h"

namespace ernstfall::gate_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using State = GateRehearsal::State;

constexpr const char* kOld = "8.4.11";
constexpr const char* kNew = "8.4.12";

Scenario gated(const std::string& name) {
  Scenario scenario;
  scenario.name = name;
  return scenario;
}

Inventory usual() {
  return {{"package@prod", {{"libc6", "2.36-9"}, {"openssl", "3.0.15"}}},
          {"image", {{"default/deployment/cloud/cloud", "sha256:aa"}}}};
}

Environment made_on(const std::string& drbd, const Inventory& inventory) {
  Environment values = cluster_environment(Json::object(), inventory_text(inventory));
  add_versions(values, {{"drbd@prod", drbd}, {"os@prod", "Debian 12"}});
  return values;
}

RunSummary run(const std::string& id, const std::string& scenario, const std::string& drbd,
               const Inventory& inventory = usual()) {
  RunSummary run;
  run.run_id = run.folder = id;
  run.scenario = scenario;
  run.started_utc = "2027-01-01T02:00:00Z";
  run.counts = true;
  run.verdict = RunVerdict::pass;
  Environment settings = scenario_environment(gated(scenario));
  settings.merge(made_on(drbd, inventory));
  run.settings = make_settings(settings);
  return run;
}

Installed today(const Inventory& inventory = usual()) {
  return {made_on(kNew, inventory), inventory};
}

GatePlan plan_for(const std::vector<Scenario>& wanted, const std::vector<RunSummary>& past,
                  const Installed& installed, std::size_t repeats,
                  const std::vector<PastGate>& gates = {}) {
  return plan_gate(wanted, {.cluster = "home", .runs = past, .gates = gates}, installed, repeats);
}

GateReport judged(const std::vector<RunSummary>& past, const std::vector<Scenario>& wanted,
                  State rehearsal = State::made, std::optional<Verdict> compared = {}) {
  GateReport gate;
  gate.rehearsal = {rehearsal, Verdict::pass};
  gate.plan = plan_for(wanted, past, today(), 1);
  if (compared) {
    ScenarioComparison kill;
    kill.scenario = "kill";
    kill.outcome = *compared;
    add_scenario(gate.comparison.emplace(), kill);
  }
  judge_gate(gate);
  return gate;
}

Argv caveats(const GateReport& gate) {
  return pluck(gate.caveats, &Text::english);
}

TEST(Gate, EndsAQuotedReasonWithOneFullStop) {
  for (const char* const quoted : {"no space left", "no space left."}) {
    GateReport gate;
    gate.rehearsal = {State::made, Verdict::fail};
    gate.rehearsal.why = Text(std::string(quoted));
    judge_gate(gate);
    EXPECT_EQ(gate.why.english(), "The rehearsal on the standby has failed: no space left.");
  }
}

TEST(Gate, TellsBeforeAndAfterByTheVersions) {
  std::vector<RunSummary> past{run("1", "kill", "8.4.10"), run("2", "kill", kOld),
                               run("3", "fill", kOld), run("4", "kill", kOld),
                               run("5", "kill", kNew)};
  past[3].counts = false;
  GatePlan plan = plan_for({gated("kill"), gated("fill")}, past, today(), 1);
  ASSERT_EQ(plan.changes.size(), 1U);
  EXPECT_EQ(plan.changes[0].what, "drbd@prod");
  EXPECT_EQ(plan.changes[0].before, kOld);
  EXPECT_EQ(plan.changes[0].now, kNew);
  EXPECT_THAT(plan.scenarios[0].before, ElementsAre("2"));
  EXPECT_THAT(plan.scenarios[0].now, ElementsAre("5"));
  EXPECT_THAT(plan.scenarios[1].before, ElementsAre("3"));
  EXPECT_THAT(plan.scenarios[1].now, IsEmpty());
  EXPECT_EQ(plan.next_missing(), "fill");
  plan = plan_for({gated("kill"), gated("fill")}, past, today(), 2);
  EXPECT_EQ(plan.next_missing(), "fill") << "the one with the fewest first";
  EXPECT_THAT(plan.scenarios[0].before, ElementsAre("1", "2")) << "one state has too few";
}

TEST(Gate, ListsEveryChangeAndCountsNoRunFromBeforeIt) {
  const testing_support::TempFolder folder;
  ASSERT_TRUE(write_file_atomic(folder.path() / kInventoryFile, inventory_text(usual())));
  const RunSummary earlier = run(folder.path().string(), "kill", kNew);
  const std::vector<std::array<std::string, 4>> cases{
      {"package@prod", "libc6", "2.36-10", "package libc6@prod"},
      {"package@prod", "nginx", "1.22", "package nginx@prod"},
      {"package@prod", "openssl", "", "package openssl@prod"},
      {"package@new", "bash", "5", "package bash@new"},
      {"file@prod", "/etc/fstab", "1f", "file /etc/fstab@prod"},
      {"image", "default/deployment/cloud/cloud", "sha256:bb",
       "image default/deployment/cloud/cloud"}};
  for (const auto& [group, name, value, what] : cases) {
    Inventory now = usual();
    now[group][name] = value;
    if (value.empty()) now[group].erase(name);
    const GatePlan plan = plan_for({gated("kill")}, {earlier}, today(now), 1);
    ASSERT_THAT(pluck(plan.changes, &SettingChange::what), ElementsAre(what));
    EXPECT_EQ(plan.changes[0].now, value);
    EXPECT_THAT(plan.scenarios[0].now, IsEmpty()) << what;
  }
  EXPECT_FALSE(plan_for({gated("kill")}, {earlier}, today(), 1).next_missing());
}

TEST(Gate, ARunWhoseFolderIsGoneStillShowsThatSomethingHasChanged) {
  Inventory now = usual();
  now["package@prod"]["libc6"] = "2.36-10";
  const GatePlan plan = plan_for({}, {run("", "rehearsal", kNew)}, today(now), 1);
  EXPECT_THAT(pluck(plan.changes, &SettingChange::what), ElementsAre("package@prod"));
}

TEST(Gate, ARunWithoutAnInventoryIsOnlyABase) {
  const GatePlan plan = plan_for({gated("kill")}, {run("1", "kill", kNew, {})}, today(), 1);
  EXPECT_THAT(plan.scenarios[0].before, ElementsAre("1"));
  EXPECT_THAT(plan.scenarios[0].now, IsEmpty());
  EXPECT_THAT(plan.changes, IsEmpty());
  EXPECT_TRUE(plan.since_lacks_inventory);
}

TEST(Gate, WithoutAChangeAndANewTestItIsNotOpen) {
  const std::vector<RunSummary> past{run("1", "kill", kNew)};
  for (const State rehearsal : {State::none, State::due, State::refused, State::earlier})
    EXPECT_EQ(judged(past, {gated("kill")}, rehearsal).outcome, Verdict::unknown);
  const GateReport rehearsed = judged(past, {gated("kill")});
  EXPECT_EQ(rehearsed.outcome, Verdict::pass);
  EXPECT_THAT(caveats(rehearsed), ElementsAre("no upgrade was tested"));
  EXPECT_EQ(judged({}, {gated("kill")}).outcome, Verdict::unknown) << "a run is missing";
}

TEST(Gate, AViolationStandsInTheHeadline) {
  std::vector<RunSummary> past{run("1", "kill", kOld), run("2", "kill", kNew),
                               run("3", "kill", kNew)};
  const auto headline = [&past] {
    return caveats(judged(past, {gated("kill")}, State::made, Verdict::pass));
  };
  EXPECT_THAT(headline(), IsEmpty());
  past[0].verdict = RunVerdict::violated;
  EXPECT_THAT(headline(), ElementsAre("VIOLATED before the change: kill"));
  past[1].verdict = RunVerdict::violated;
  EXPECT_THAT(headline(), ElementsAre("VIOLATED: kill"));
  past[1].counts = false;
  EXPECT_THAT(headline(), ElementsAre("VIOLATED: kill")) << "the repeat does not hide it";
  EXPECT_THAT(caveats(judged(past, {})), ElementsAre("VIOLATED: kill")) << "nor not naming it";
}

RunSummary failing(RunSummary run, const std::string& check) {
  run.verdict = RunVerdict::violated;
  run.failed = {check};
  return run;
}

TEST(Gate, ABrokenInvariantIsStopWhateverElseIsKnown) {
  for (const char* const check : {"single-primary", "no-split-brain", "block-loss", "write-order"})
    for (const bool counts : {true, false})
      for (const bool failed_before : {true, false})
        for (const auto& wanted : {std::vector{gated("kill")}, std::vector<Scenario>()}) {
          std::vector<RunSummary> past{failing(run("2", "kill", kNew), check),
                                       run("3", "kill", kNew)};
          past.front().counts = counts;
          if (failed_before) past.insert(past.begin(), failing(run("1", "kill", kOld), check));
          const GateReport gate = judged(past, wanted, State::made, Verdict::pass);
          EXPECT_EQ(gate.outcome, Verdict::fail) << check;
          EXPECT_THAT(gate.why.english(), testing::StartsWith("The data was not safe under kill"));
          EXPECT_TRUE(gate.is_held()) << "no further fault is injected";
        }
}

TEST(Gate, AnotherViolationPassesOnlyIfItIsOldOrAccepted) {
  const auto outcome = [](const std::vector<RunSummary>& past) {
    return judged(past, {gated("kill")}, State::made, Verdict::pass).outcome;
  };
  const RunSummary slow = failing(run("2", "kill", kNew), "rto");
  RunSummary broke_off = slow;
  broke_off.counts = false;
  RunSummary accepted = failing(run("3", "kill", kNew), "rto");
  accepted.accepted.emplace().state = Acceptance::State::holds;
  EXPECT_EQ(outcome({slow}), Verdict::unknown);
  EXPECT_EQ(outcome({broke_off, run("3", "kill", kNew)}), Verdict::unknown);
  EXPECT_EQ(outcome({run("1", "kill", kOld), slow}), Verdict::unknown);
  EXPECT_EQ(outcome({failing(run("1", "kill", kOld), "rpo"), slow}), Verdict::unknown);
  EXPECT_EQ(outcome({failing(run("1", "kill", kOld), "rto"), slow}), Verdict::pass);
  EXPECT_EQ(outcome({slow, accepted}), Verdict::pass);
}

TEST(Gate, AFurtherChangeDoesNotClearAStop) {
  const std::vector<RunSummary> past{run("good", "kill", "8.4.10"), run("slow", "kill", kOld),
                                     run("slow-at-night", "kill", kOld)};
  std::vector<PastGate> gates{{"", "", Verdict::fail, {"slow"}}};
  const auto base = [&] { return plan_for({gated("kill")}, past, today(), 1, gates).scenarios[0]; };
  EXPECT_THAT(base().before, ElementsAre("good"));
  GateReport unnamed;
  unnamed.rehearsal = {State::made, Verdict::pass};
  unnamed.plan = plan_for({}, past, today(), 1, gates);
  judge_gate(unnamed);
  EXPECT_EQ(unnamed.outcome, Verdict::unknown);
  EXPECT_THAT(unnamed.why.english(), HasSubstr("--scenario kill"));
  const Installed rolled_back(made_on("8.4.10", usual()), usual());
  EXPECT_FALSE(plan_for({}, past, rolled_back, 1, gates).scenarios.at(0).awaits_repeat);
  gates.push_back({"", "", Verdict::pass, {}, {"slow"}});  // with a wider tolerance
  EXPECT_THAT(base().before, ElementsAre("slow", "slow-at-night"));
  EXPECT_EQ(judged({failing(run("1", "kill", kOld), "no-split-brain")}, {}).outcome,
            Verdict::unknown);
}

TEST(Gate, AfterAnUpgradeTheComparisonDecides) {
  const std::vector<RunSummary> past{run("1", "kill", kOld), run("2", "kill", kNew)};
  EXPECT_EQ(judged(past, {gated("kill")}).outcome, Verdict::unknown) << "nothing was compared";
  for (const Verdict compared : {Verdict::fail, Verdict::pass, Verdict::unknown}) {
    EXPECT_EQ(judged(past, {gated("kill")}, State::none, compared).outcome, compared);
    EXPECT_EQ(judged(past, {}, State::made, compared).outcome,
              compared == Verdict::fail ? Verdict::fail : Verdict::pass)
        << "a regression counts although its fault is not named";
  }
}

TEST(Gate, AFaultWithoutEarlierRunsIsSaidNotToBeCompared) {
  const GateReport gate = judged({run("1", "fill", kOld), run("2", "kill", kNew)}, {gated("kill")});
  EXPECT_EQ(gate.outcome, Verdict::pass);
  EXPECT_THAT(caveats(gate), ElementsAre("too few earlier runs to compare kill"));
  EXPECT_THAT(gate.why.english(), testing::Not(HasSubstr("as good as before")));
}

TEST(Gate, TheWorstOfCheckTrialAndRehearsalDecides) {
  LintRule rule{};
  rule.id = "drbd.broken";
  rule.severity = LintSeverity::error;
  constexpr std::array kAll{Verdict::pass, Verdict::unknown, Verdict::fail};
  for (const auto& [state, checked] : {std::pair{LintOutcome::State::found, Verdict::fail},
                                       {LintOutcome::State::unknown, Verdict::unknown},
                                       {LintOutcome::State::passed, Verdict::pass}})
    for (const Verdict tried : kAll)
      for (const Verdict rehearsed : kAll) {
        GateReport gate = judged({run("1", "kill", kOld), run("2", "kill", kNew)}, {gated("kill")},
                                 State::made, Verdict::pass);
        gate.check.outcomes.emplace_back(rule, Look(ClusterFacts())).state = state;
        gate.trial.emplace().verdict = tried;
        gate.rehearsal.verdict = rehearsed;
        judge_gate(gate);
        EXPECT_EQ(gate.outcome, merge(merge(checked, tried), rehearsed));
        EXPECT_EQ(gate.is_held(), gate.outcome != Verdict::pass);
      }
}

TEST(Gate, OffersTheCommandsOfARolloutOnlyAfterEveryTest) {
  LintRule strays{};
  strays.severity = LintSeverity::error;
  for (const Verdict rehearsed : {Verdict::pass, Verdict::unknown, Verdict::fail}) {
    GateReport gate;
    gate.check.for_upgrade = true;
    gate.check.outcomes.emplace_back(strays, Look(ClusterFacts())).state =
        LintOutcome::State::found;
    gate.check.rollout = {"Cut off for 9 s.", {Procedure()}};
    gate.trial.emplace().verdict = Verdict::pass;
    gate.rehearsal = {State::made, rehearsed};
    const bool is_tested = rehearsed == Verdict::pass;
    EXPECT_EQ(gate.is_held(), !is_tested);
    judge_gate(gate);
    EXPECT_EQ(gate.outcome, Verdict::fail) << "the plain command is not safe";
    EXPECT_EQ(gate.check.rollout.empty(), !is_tested);
    EXPECT_EQ(gate.why.english().find("Cut off for 9 s.") != std::string::npos, is_tested);
  }
}

TEST(Gate, AFailedRehearsalHoldsUntilSomethingChanges) {
  RunSummary failed = run("1", "rehearsal", kNew);
  failed.rehearsal.emplace();
  failed.verdict = RunVerdict::violated;
  EXPECT_EQ(earlier_rehearsal({failed}, today()).verdict, Verdict::fail);
  EXPECT_EQ(earlier_rehearsal({failed}, today({})).state, State::none);
  EXPECT_THAT(plan_for({}, {failed}, today(), 1).scenarios, IsEmpty()) << "it is no fault";
}

}  // namespace
}  // namespace ernstfall::gate_test
