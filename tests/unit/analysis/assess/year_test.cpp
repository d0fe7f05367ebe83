// year_test: everyday events in the class, the minutes a year, and the best step to stop at.
#include <gmock/gmock.h>

#include "harness/analysis/assess/everyday.h"
#include "harness/analysis/plan/plan_report.h"
#include "harness/foundation/core/lists.h"
#include "reports/render.h"
#include "tests/mocks/synthetic_assessment.h"
#include "tests/unit/analysis/assess/assessment_testing.h"

namespace ernstfall::year_test {
namespace {

using namespace std::chrono_literals;
using assessment_testing::assess;
using assessment_testing::state_of;
using testing::HasSubstr;
using testing::Not;

OutageValue seconds(double length_s) {
  return {length_s * 1e3, length_s * 1e3, length_s > 0};
}

Impact& add_step(MadeUpRun& run, const std::string& node, double downloads_s, double uploads_s) {
  std::vector<Impact>& impacts = run.report.impacts;
  Impact& step =
      impacts.emplace_back(Impact{{}, seconds(downloads_s), seconds(uploads_s), impacts.empty()});
  step.node = node;
  step.server = "prod";
  step.resets_known = true;
  return step;
}

MadeUpRun everyday_run(const std::string& fault, Verdict undisturbed = Verdict::pass) {
  MadeUpRun run = mocks::everyday_run(mocks::recovering_runs().front(), fault, "mirror");
  run.report.checks.back().verdict = undisturbed;
  return run;
}

std::vector<MadeUpRun> runs_without(const std::optional<EverydayKind>& kind) {
  std::vector<MadeUpRun> runs = mocks::recovering_runs();
  std::erase_if(
      runs, [&kind](const MadeUpRun& run) { return kind && everyday_kind(*row_of(run)) == kind; });
  return runs;
}

// `run` is the only one of its event.
Assessment ha_with(const MadeUpRun& run) {
  std::vector<MadeUpRun> runs = runs_without(everyday_kind(*row_of(run)));
  runs.push_back(run);
  return assess(runs);
}

const YearPart& part_of(const Assessment& assessment, const std::string& id) {
  const YearPart* part = find_by(assessment.year.parts, &YearPart::id, id);
  if (part == nullptr) throw std::runtime_error("no part " + id);
  return *part;
}

double upload_minutes(const Assessment& assessment, const std::string& id) {
  return part_of(assessment, id).a_year().uploads_ms / kMsPerMinute;
}

TEST(Everyday, AnUntestedEventLeavesHaUnknownAndSaysWhatIsMissing) {
  for (const EverydayEntry& event : everyday_events()) {
    const Assessment assessment = assess(runs_without(event.kind));
    EXPECT_EQ(assessment.cluster_class, event.is_judged ? ClusterClass::unknown : ClusterClass::ha);
    EXPECT_EQ(assessment.at_most, ClusterClass::ha);
    EXPECT_EQ(assessment.next.size(), event.is_judged ? 1U : 0U);
  }
  const Assessment assessment = assess(runs_without(EverydayKind::reboots));
  EXPECT_EQ(state_of(assessment, AssessRule::everyday), Verdict::unknown);
  EXPECT_THAT(
      sentences(assessment.why).english(),
      testing::AllOf(HasSubstr("Not tested: each node reboots"), Not(HasSubstr("link drops"))));
}

TEST(Everyday, ALowerClassDoesNotNeedThem) {
  EXPECT_EQ(assess(runs_without(EverydayKind::reboots), {.target_ms = 5000}).cluster_class,
            ClusterClass::data_ha);
}

TEST(Everyday, AResetOfTheServerRulesOutHaEvenInARunThatEndedBadly) {
  ASSERT_EQ(ha_with(everyday_run("net.drop")).cluster_class, ClusterClass::ha);
  MadeUpRun run = everyday_run("net.drop", Verdict::fail);
  EXPECT_EQ(ha_with(run).cluster_class, ClusterClass::data_ha);
  run.report.verdict = RunVerdict::dirty;
  EXPECT_EQ(ha_with(run).cluster_class, ClusterClass::data_ha);
}

TEST(Everyday, ShortCutsMustEndByThemselves) {
  for (const auto& [node, kind] :
       {std::pair{"prod", EverydayKind::primary_cuts}, {"load", EverydayKind::third_member_cuts}}) {
    MadeUpRun run = everyday_run("net.drop");
    run.scenario.faults.front().on = node;
    run.scenario.expect.recovers = true;
    run.scenario.expect.undisturbed = kind != EverydayKind::primary_cuts;
    run.report.checks.push_back({"recovers", Verdict::pass, "as it was seen", {}});
    const Assessment passed = ha_with(run);
    EXPECT_EQ(passed.cluster_class, ClusterClass::ha);
    EXPECT_EQ(find_by(passed.everyday, &EverydayResult::kind, kind)->runs.size(), 1U);
    run.report.checks.back().verdict = Verdict::fail;
    EXPECT_EQ(ha_with(run).cluster_class, ClusterClass::data_ha);
  }
}

TEST(Everyday, AServiceOffItsVolumeRulesOutHaInAnyRun) {
  std::vector<MadeUpRun> runs = mocks::recovering_runs();
  runs.front().report.checks.push_back({"on-volume", Verdict::fail, "as it was seen", {}});
  EXPECT_EQ(assess(runs).cluster_class, ClusterClass::data_ha);
}

TEST(Everyday, ARunThatMayHideAResetLeavesTheClassUnknown) {
  MadeUpRun run = everyday_run("net.drop", Verdict::unknown);
  run.report.verdict = RunVerdict::inconclusive;
  EXPECT_EQ(ha_with(run).cluster_class, ClusterClass::unknown);
}

TEST(Everyday, AResetWhileTheStandbyIsAwayIsShownAndNotJudged) {
  MadeUpRun run = everyday_run("node.power-off", Verdict::fail);
  run.scenario.faults.push_back(
      mocks::step_of(mocks::held_fault("node.power-cycle", "load", 90, 120), ""));
  run.report.soak = true;  // so that it is no run of a single fault
  add_step(run, "load", 100, 100).reset = {"prod"};
  const Assessment assessment = ha_with(run);
  EXPECT_EQ(assessment.cluster_class, ClusterClass::ha);
  EXPECT_EQ(assessment.everyday.back().harm.english(), "prod was reset while it served");
}

TEST(Year, ASweepCountsByItsMeanAndARebootForItsOwnNodeWithTheFailback) {
  MadeUpRun drops = everyday_run("net.drop");
  add_step(drops, "mirror", 0, 3);
  add_step(drops, "mirror", 0, 9);
  EXPECT_DOUBLE_EQ(upload_minutes(ha_with(drops), "line-drops"), 100 * 6 / 60.0);
  EXPECT_EQ(ha_with(drops).year.sum().downloads_ms, 0);

  MadeUpRun reboots = everyday_run("node.reboot");
  add_step(reboots, "mirror", 0, 5);
  add_step(reboots, "prod", 20, 20).taken_over_by = "mirror";
  reboots.report.rto.failback = seconds(10);
  const Assessment assessment = ha_with(reboots);
  EXPECT_DOUBLE_EQ(upload_minutes(assessment, "reboots:mirror"), 12 * 5 / 60.0);
  EXPECT_DOUBLE_EQ(upload_minutes(assessment, "reboots:prod"), 12 * 30 / 60.0);
  EXPECT_FALSE(part_of(assessment, "reboots:load").each);
  EXPECT_EQ(assessment.year.parts.front().id, "reboots:prod");
}

TEST(Year, AnOutageThatOnlyTheTestEndedWaitsForAPersonAndARunbookSavesTheRepair) {
  std::vector<MadeUpRun> runs = mocks::homelab_runs();
  Impact& step = add_step(mocks::run_of(runs, "data-power-prod"), "prod", 105, 105);
  step.downloads.ended_by_test_ms = step.uploads.ended_by_test_ms = 45e3;
  EXPECT_DOUBLE_EQ(upload_minutes(assess(runs), "data-power:prod"), 120 + 120 + 1);

  MadeUpRun& attended = runs.emplace_back(mocks::attended_run());
  attended.report.rto.reaction_ms = 15e3;
  add_step(attended, "prod", 45, 45);
  EXPECT_DOUBLE_EQ(upload_minutes(assess(runs), "data-power:prod"), 120.5);

  const YearConfig owners{10min, 2h, {{YearEvent::power_losses, 2}}};
  EXPECT_DOUBLE_EQ(upload_minutes(assess(runs, {{}, owners, {}}), "data-power:prod"), 21);
}

TEST(Year, AJournalCountsIfItReachesBackFarEnoughAndTheOwnerHasTheLastWord) {
  const auto crashes = [](int count, double days, const YearConfig& config = {}) {
    return frequency_of(YearEvent::crashes, "prod", config,
                        {{YearEvent::crashes, "prod", count, days}});
  };
  EXPECT_EQ(crashes(9, 20).source, Frequency::Source::assumed);
  EXPECT_EQ(crashes(0, 200).source, Frequency::Source::assumed);
  EXPECT_EQ(crashes(0, 400).per_year, 0);
  EXPECT_NEAR(crashes(3, 73).per_year, 15, 0.1);
  EXPECT_EQ(crashes(3, 73, {.times = {{YearEvent::crashes, 2}}}).per_year, 2);
}

struct Outcome {
  double minutes;
  std::uint64_t lost = 0;
  bool is_measured = true;
};

// The first is the cluster as it is; returns the number of the best step.
std::ptrdiff_t best_of(const std::vector<Outcome>& outcomes, std::string* page = nullptr) {
  PlanReport report;
  for (const Outcome& outcome : outcomes) {
    std::vector<MadeUpRun> runs = mocks::homelab_runs();
    MadeUpRun& run = mocks::run_of(runs, "data-power-prod");
    if (outcome.is_measured) add_step(run, "prod", outcome.minutes * 60, outcome.minutes * 60);
    run.report.rpo.lost = outcome.lost;
    report.end = assess(runs);
    if (!report.start) {
      report.start = report.end;
      continue;
    }
    PlanStep& planned = report.steps.emplace_back();
    planned.step.remedy.title = {"A step", "Ein Schritt"};
    planned.assessment = report.end;
  }
  if (page != nullptr) *page = render(report, {Format::html});
  const PlanStep* best = best_stage(report).value_or(Stage()).planned;
  return best == nullptr ? 0 : best - report.steps.data() + 1;
}

TEST(BestStop, IsTheEarliestWithClearlyFewerMinutesButNeverTradesLostUploads) {
  EXPECT_EQ(best_of({{100}, {50}, {49}, {80}}), 1);
  EXPECT_EQ(best_of({{100}, {120}}), 0);
  EXPECT_EQ(best_of({{10, 5}, {200}, {1, 5}}), 1);
  EXPECT_EQ(best_of({{100}, {0, 0, false}}), 0);
  std::string page;
  best_of({{100}, {50}, {80}}, &page);
  EXPECT_THAT(page, testing::AllOf(HasSubstr("1. A step (best stop)"), HasSubstr("short of HA"),
                                   HasSubstr("prod loses power: 100 → 50")));
}

}  // namespace
}  // namespace ernstfall::year_test
