// prediction_test: what `check` and a rehearsal rule out, and how faults replace their predictions.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/analysis/assess/nodes.h"
#include "reports/render.h"
#include "tests/mocks/golden.h"
#include "tests/mocks/synthetic_assessment.h"
#include "tests/unit/analysis/assess/assessment_testing.h"
#include "tests/unit/analysis/check/lint_worlds.h"

namespace ernstfall::prediction_test {
namespace {

using assessment_testing::state_of;
using testing::AllOf;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using Until = TimeCost::Until;

// Users enter at load, nothing promotes mirror, and a good rehearsal has lost nothing.
class Predicted : public testing::Test {
 public:
  Predicted() {
    cluster().nodes[0].roles = {"drbd-primary", "service"};
    cluster().nodes[1].roles = {"drbd-secondary"};
    cluster().nodes[2].roles = {"ingress"};
    cluster().service.emplace().url = "https://cloud.example/";
    cluster().service->units = {"cloud.service"};
    standby.verdict = Verdict::pass;
    standby.summary = "mirror could have taken over";
    standby.predicted_outage_ms = 12'000;
    cut().seen = LossSeen::on_copy;
    cut().acknowledged = 40;
    cut().cuts.own.whole = 20;
  }

  Cluster& cluster() { return world.cluster(); }
  RpoResult& cut() { return standby.power_cut ? *standby.power_cut : standby.power_cut.emplace(); }
  void enter_anywhere() { cluster().nodes[1].roles.emplace_back("ingress"); }
  void add_manager() {
    for (const char* node : {"prod", "mirror"})
      ASSERT_TRUE(world.plant(node, "drbd", "== end", "== managers\ndrbd-reactor\n== end"));
  }
  MadeUpRun& add_run(NeedKind kind, const std::string& node) {
    return faults.emplace_back(mocks::quiet_run({kind, node, {}}, cluster()));
  }
  MadeUpRun rehearsal() {
    MadeUpRun run = mocks::quiet_run({NeedKind::data_isolated, "mirror", {}}, cluster());
    mocks::set_fault(run.report.faults.front(), "drbd.rehearse");
    run.report.scenario = "rehearsal";
    run.folder = "runs/rehearsal";
    run.report.rehearsals = {standby};
    run.report.checks.push_back({"rehearsal", standby.verdict, standby.summary, {}});
    return run;
  }
  Assessment assessed() {
    Survey survey{cluster(), "2026-12-19T02:00:00Z",
                  std::make_shared<LintReport>(lint(world.facts(), {}))};
    Rows runs = rows_of(faults);
    if (rehearses)
      survey.rehearsal = runs.emplace_back(row_of(rehearsal()));
    else
      survey.why_no_rehearsal = "the test user cannot log in";
    AssessSettings settings;
    settings.survey = std::make_shared<Survey>(survey);
    return assess_runs(runs, settings).value();
  }
  NodeCost cost(const std::string& node) {
    const Assessment assessment = assessed();
    return *find_by(assessment.nodes, &NodeCost::node, node);
  }
  std::string page() { return render(assessed(), {Format::markdown}); }
  Argv single_points() { return pluck(assessed().single_points, &SinglePoint::component); }

  testing_support::LintWorld world{"home"};
  RehearsalResult standby;
  bool rehearses = true;
  std::vector<MadeUpRun> faults;
};

TEST_F(Predicted, IsTheGoldenPage) {
  cut().cuts.own = {.uploads_lost = 20};
  cut().lost = 9;
  cut().seconds = 4.5;
  const Assessment a = assessed();
  mocks::expect_golden("assessment/predicted.txt", render(a));
  mocks::expect_golden("assessment/predicted.de.md",
                       render(a, {Format::markdown, Language::german}));
  EXPECT_LT(words_of(page()).size(), 900U);
}

TEST_F(Predicted, AServiceThatDoesNotStartAfterACutRulesOutDataHaAndLeads) {
  enter_anywhere();
  add_manager();
  standby.verdict = Verdict::fail;
  cut().cuts.own = {.whole = 13, .does_not_start = 7};
  EXPECT_EQ(assessed().at_most, ClusterClass::backup_like);
  EXPECT_EQ(plain_reasons(assessed()).at(0).id, Msg::why_no_start_on_copy);
  EXPECT_THAT(cost("prod").time.note.english(), HasSubstr("7 of 20 power cuts"));
  EXPECT_THAT(assessed().changes.at(0).what.english(), HasSubstr("dioread_lock"));
  EXPECT_NE(cost("prod").data.basis, Basis::predicted) << "no copy that was read tells the loss";
}

TEST_F(Predicted, AManagerThatRunsOnlyOnThePrimaryPromotesNobody) {
  enter_anywhere();
  ASSERT_TRUE(world.plant("prod", "drbd", "== end", "== managers\ndrbd-reactor\n== end"));
  EXPECT_EQ(cost("prod").time.until, Until::person);
}

TEST_F(Predicted, WhatMayPromoteByAScriptIsUnknownAndNotAbsent) {
  enter_anywhere();
  ASSERT_TRUE(world.plant("mirror", "host", "== end",
                          "== running-units\nkeepalived.service loaded active running\n== end"));
  EXPECT_EQ(cost("prod").time.until, Until::unknown);
  EXPECT_THAT(cost("prod").time.note.english(), HasSubstr("takeover_after"));
}

TEST_F(Predicted, ARunOnAnotherInventoryProvesNothing) {
  add_run(NeedKind::data_power, "prod").environment["inventory: image"] = "old";
  const Rows runs = rows_of(faults);
  Environment now = runs.front()->settings->values;
  EXPECT_EQ(assess_runs(runs, {.target_ms = {}, .installed = Installed(now, {})})->counted, 1U);
  now["inventory: image"] = "new";
  const Assessment changed =
      assess_runs(runs, {.target_ms = {}, .installed = Installed(now, {})}).value();
  EXPECT_EQ(changed.counted, 0U);
  EXPECT_EQ(changed.left_out.at(0).text.id, Msg::assess_outdated);
}

TEST_F(Predicted, ARealCutCountsAsOneOfTwenty) {
  add_run(NeedKind::data_power, "prod");
  const auto doubt_with = [this](std::uint64_t copies) {
    cut().cuts.own.whole = copies;
    faults.front().report.rpo.cuts = {};
    Rows runs = rows_of(faults);
    MadeUpRun rehearsed = rehearsal();
    rehearsed.report.rpo.cuts = {};
    runs.push_back(row_of(rehearsed));
    return too_few_cuts(assessed(), runs).value_or(RunFinding()).text.english();
  };
  EXPECT_THAT(doubt_with(18), HasSubstr("only 19 power cuts were tried"));
  EXPECT_EQ(doubt_with(19), "");
}

TEST_F(Predicted, FewCopiesDoNotRuleOutALoss) {
  EXPECT_EQ(cost("prod").data.basis, Basis::predicted);
  cut().cuts.own.whole = 19;
  EXPECT_NE(cost("prod").data.basis, Basis::predicted);
}

TEST_F(Predicted, TheOnlyWayInRulesOutDataHa) {
  const Assessment a = assessed();
  EXPECT_EQ(a.cluster_class, ClusterClass::unknown);
  EXPECT_EQ(exit_code_for(a), ExitCode::inconclusive);
  EXPECT_EQ(a.at_most, ClusterClass::backup_like);
  EXPECT_THAT(single_points(), ElementsAre("prod", "load"));
  EXPECT_THAT(page(), AllOf(HasSubstr("AT BEST BACKUP-LIKE"),
                            HasSubstr("Without load, users are cut off until it is back")));
}

TEST_F(Predicted, APersonRulesOutHaButConfirmsNothing) {
  enter_anywhere();
  EXPECT_EQ(assessed().at_most, ClusterClass::data_ha);
  EXPECT_EQ(cost("prod").time.until, Until::person);
  EXPECT_EQ(cost("prod").time.ms, 12'000);
  EXPECT_EQ(cost("load").time.basis, Basis::unknown);
  EXPECT_THAT(page(), AllOf(HasSubstr(": NOT HA"), Not(HasSubstr("DATA-HA"))));
}

TEST_F(Predicted, NoPredictionMeetsARule) {
  enter_anywhere();
  add_manager();
  const Assessment a = assessed();
  EXPECT_EQ(a.cluster_class, ClusterClass::unknown);
  EXPECT_EQ(a.at_most, ClusterClass::ha);
  for (const RuleResult& rule : a.rules)
    EXPECT_EQ(rule.state, Verdict::unknown) << rule_entry(rule.rule).id;
  EXPECT_THAT(single_points(), IsEmpty());
  EXPECT_THAT(page(), AllOf(HasSubstr(": UNKNOWN"), HasSubstr("that drbd-reactor needs"),
                            Not(HasSubstr("No loss in"))));
}

TEST_F(Predicted, TheClusterFileSaysWhetherItsOwnAutomationTakesOver) {
  cluster().takeover_after = std::chrono::seconds(30);
  EXPECT_EQ(cost("prod").time.until, Until::by_itself);
  add_manager();
  cluster().takeover_after = Nanos();
  EXPECT_EQ(cost("prod").time.until, Until::person);
}

TEST_F(Predicted, ALossOnACopyRulesOutDataHa) {
  enter_anywhere();
  add_manager();
  cut().lost = 9;
  EXPECT_EQ(assessed().at_most, ClusterClass::backup_like);
  EXPECT_THAT(page(), AllOf(HasSubstr("A power cut on a copy lost"),
                            HasSubstr("**predicted:** 9 of 40 acknowledged uploads")));
  add_run(NeedKind::data_power, "prod");
  EXPECT_EQ(state_of(assessed(), AssessRule::service_loss), Verdict::fail);
  EXPECT_EQ(cost("prod").data.lost, 9U) << "a lucky run does not hide it";
}

TEST_F(Predicted, AFailedRehearsalRulesOutDataHaAndIsMendedFirst) {
  enter_anywhere();
  add_manager();
  standby.verdict = Verdict::fail;
  standby.predicted_outage_ms.reset();
  const Assessment a = assessed();
  EXPECT_EQ(a.at_most, ClusterClass::backup_like);
  ASSERT_FALSE(a.changes.empty());
  EXPECT_EQ(a.changes.front().what.id, Msg::opt_mend_standby);
}

TEST_F(Predicted, WhatWasNotSeenIsUnknown) {
  cut().unaudited = 1;
  EXPECT_EQ(cost("prod").data.basis, Basis::unknown);
  cut().unaudited = 0;
  cut().seen = LossSeen::nowhere;
  cut().unseen_because = Msg::cut_btrfs;
  EXPECT_EQ(cost("prod").data.basis, Basis::unknown);
  EXPECT_THAT(page(), HasSubstr("btrfs"));
  rehearses = false;
  EXPECT_EQ(cost("prod").time.ms, std::nullopt);
  EXPECT_THAT(page(), HasSubstr("the test user cannot log in"));
  world.lose("mirror", fail(Errc::unreachable, "no route").value());
  EXPECT_EQ(cost("prod").time.basis, Basis::unknown) << "a manager may run there";
  cluster().service.reset();
  EXPECT_EQ(cost("load").time.basis, Basis::unknown);
}

TEST_F(Predicted, ARunReplacesThePredictionOfItsNodeOnly) {
  mocks::outage(add_run(NeedKind::node_lost, "load"), RecoveredBy::itself, 24'000, 25'000);
  EXPECT_EQ(cost("load").time.basis, Basis::measured);
  EXPECT_EQ(cost("load").data.basis, Basis::measured);
  EXPECT_EQ(cost("prod").time.basis, Basis::predicted);
  EXPECT_EQ(assessed().at_most, ClusterClass::data_ha);
  EXPECT_THAT(single_points(), ElementsAre("prod"));
  EXPECT_THAT(page(), HasSubstr("now predicts: until the node is back"));
  faults.back().report.rpo.unaudited = 1;
  EXPECT_NE(cost("load").data.basis, Basis::measured);
}

TEST_F(Predicted, AnAttendedRunGivesTheTimeAndLeavesThePersonPredicted) {
  enter_anywhere();
  MadeUpRun& run = add_run(NeedKind::data_power, "prod");
  run.report.attended = true;
  mocks::outage(run, RecoveredBy::operator_steps, 26'000, 27'000);
  EXPECT_EQ(cost("prod").time.ms, 27'000);
  EXPECT_EQ(state_of(assessed(), AssessRule::unattended), Verdict::fail);
  add_manager();
  EXPECT_EQ(state_of(assessed(), AssessRule::unattended), Verdict::unknown);
  EXPECT_THAT(single_points(), IsEmpty());
}

TEST_F(Predicted, DataComesFirstAmongThreeChanges) {
  cut().lost = 9;
  const auto words = [](const BestChange& one) { return one.what.english() + one.gain.english(); };
  EXPECT_THAT(pluck(assessed().changes, words),
              ElementsAre(HasSubstr("durable-uploads"),
                          AllOf(HasSubstr("second-ingress"), HasSubstr("load is lost")),
                          AllOf(HasSubstr("drbd-reactor"), HasSubstr("prod loses power"))));
}

TEST_F(Predicted, ABrokenCopyIsRepairedFirstAndCheckFillsTheChanges) {
  enter_anywhere();
  add_manager();
  EXPECT_THAT(assessed().changes, IsEmpty());
  ASSERT_TRUE(world.plant("prod", "drbd", "peer-disk:UpToDate", "peer-disk:Inconsistent"));
  ASSERT_TRUE(world.plant("mirror", "drbd", " disk:UpToDate", " disk:Inconsistent"));
  const std::vector<BestChange> changes = assessed().changes;
  ASSERT_FALSE(changes.empty());
  EXPECT_EQ(changes.front().what.id, Msg::opt_resync);
  EXPECT_THAT(changes.back().what.english(), HasSubstr("drbd.disk"));
}

TEST_F(Predicted, TheOnlyGoodCopyIsNotToBeMovedAway) {
  ASSERT_TRUE(world.plant("prod", "drbd", " disk:UpToDate", " disk:Inconsistent"));
  EXPECT_EQ(cost("mirror").time.until, Until::node_back);
  EXPECT_EQ(cost("mirror").time.mend.value().what.id, Msg::opt_resync);
}

TEST_F(Predicted, OnlyTodaysRehearsalCounts) {
  cut().lost = 9;
  faults.push_back(rehearsal());
  EXPECT_EQ(assessment_testing::assess(faults).at_most, ClusterClass::backup_like);
  cut().lost = 0;
  EXPECT_EQ(state_of(assessed(), AssessRule::service_loss), Verdict::unknown);
}

TEST_F(Predicted, AWatchdogThatNoRunHasTriedMayBeFencing) {
  add_run(NeedKind::node_lost, "load");
  EXPECT_EQ(state_of(assessed(), AssessRule::fencing), Verdict::fail);
  for (const std::string node : {"prod", "mirror"})
    faults.back().environment["node: " + node + " unit sbd.service"] = "running";
  EXPECT_EQ(state_of(assessed(), AssessRule::fencing), Verdict::unknown);
}

TEST_F(Predicted, PictureAndJsonMarkEachSinglePoint) {
  // In the picture for wide pages, and in the one for narrow ones.
  const auto marked = [this] {
    const std::string html = render(assessed(), {Format::html});
    const std::size_t narrow = html.find("<svg class=\"narrow\"");
    return pluck(Argv{html.substr(0, narrow), html.substr(narrow)}, [](const std::string& part) {
      return (part.size() - replace_all(part, "<rect class=\"single\"", "").size()) / 20;
    });
  };
  EXPECT_THAT(marked(), testing::ElementsAre(2U, 2U));
  const auto json = nlohmann::json::parse(render_json(assessed()));
  EXPECT_EQ(json["single_points_of_failure"][1]["basis"], "predicted");
  EXPECT_EQ(json["single_points_of_failure"][1]["run"], nullptr);
  EXPECT_EQ(json["nodes"][2]["outage"]["until"], "node-back");
  add_manager();
  EXPECT_THAT(marked(), testing::ElementsAre(1U, 1U));
}

}  // namespace
}  // namespace ernstfall::prediction_test
