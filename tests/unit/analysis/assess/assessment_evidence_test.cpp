// assessment_evidence_test: which run proves what, and that missing data never makes a class better.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <random>

#include "harness/analysis/assess/assessment.h"
#include "harness/foundation/lang/messages.h"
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
using testing::Not;

int rank_of(ClusterClass value) {
  return value == ClusterClass::ha            ? 3
         : value == ClusterClass::data_ha     ? 2
         : value == ClusterClass::backup_like ? 1
                                              : 0;
}

// What was recorded before the fault is known, whatever became of the run.
TEST(Assess, ReadsVersionAndQuorumOfRunsThatDoNotCountToo) {
  std::vector<MadeUpRun> runs = recovering_runs();
  for (MadeUpRun& run : runs) run.report.verdict = RunVerdict::inconclusive;
  const Assessment a = assess(runs);
  ASSERT_EQ(a.counted, 0U);
  EXPECT_THAT(evidence_of(a, AssessRule::fencing, Verdict::pass),
              Contains(HasSubstr("prod: DRBD 9.2.10, quorum majority")));
  EXPECT_THAT(evidence_of(a, AssessRule::fencing, Verdict::unknown),
              Not(Contains(HasSubstr("not recorded"))));
}

TEST(Assess, ARunThatTookANodeFromItsQuorumIsNotSaidToBeMissing) {
  const auto judged = [](Verdict single_primary, RunVerdict verdict) {
    std::vector<MadeUpRun> runs = recovering_runs();
    for (MadeUpRun& run : runs) {
      run.report.verdict = verdict;
      for (CheckResult& check : run.report.checks)
        if (check.name == "single-primary") check.verdict = single_primary;
    }
    return assess(runs);
  };
  for (const auto& [check, verdict] :
       {std::pair{Verdict::unknown, RunVerdict::pass}, {Verdict::pass, RunVerdict::inconclusive}}) {
    const auto untested =
        evidence_of(judged(check, verdict), AssessRule::fencing, Verdict::unknown);
    EXPECT_THAT(untested, Not(Contains(HasSubstr("no run cut a data node"))));
    EXPECT_THAT(untested, Contains(HasSubstr("was cut off from its quorum, but")));
  }
  EXPECT_THAT(
      evidence_of(judged(Verdict::fail, RunVerdict::violated), AssessRule::fencing, Verdict::fail),
      Contains(HasSubstr("cut off from its quorum, and two nodes were Primary")));
}

// prod is cut off from both other members, by a partition instead of an isolation.
TEST(Assess, APartitionFromEveryOtherMemberTakesTheQuorumToo) {
  const auto proven = [](const std::string& from) {
    std::vector<MadeUpRun> runs = recovering_runs();
    std::erase_if(runs, [](const MadeUpRun& run) {
      const std::string& fault = run.report.faults.front().fault;
      return fault == "net.isolate" || run.report.faults.size() > 1;
    });
    MadeUpRun& run = mocks::run_of(runs, "link-prod-mirror");
    run.scenario.faults.front().params["from"].text = from;
    return evidence_of(assess(runs), AssessRule::fencing, Verdict::pass);
  };
  const auto shown = Contains(HasSubstr("without quorum it did not become a second Primary"));
  EXPECT_THAT(proven("mirror,load"), shown);
  EXPECT_THAT(proven("*"), shown);
  EXPECT_THAT(proven("mirror"), Not(shown));
}

// Every fault has one run here, so that leaving one out leaves its fault untested.
TEST(Assess, RemovingRunsNeverMakesTheClassBetter) {
  std::mt19937_64 random(7);
  for (const std::vector<MadeUpRun>& all : {homelab_runs(), recovering_runs()}) {
    const Assessment whole = assess(all);
    for (std::size_t left = 0; left < all.size(); ++left) {
      std::vector<MadeUpRun> runs = all;
      runs.erase(runs.begin() + static_cast<std::ptrdiff_t>(left));
      // The one fault that two runs test: an isolated Primary has lost both other members, too.
      if (all[left].report.scenario == "quorum-pair-mirror-load") {
        EXPECT_EQ(assess(runs).cluster_class, whole.cluster_class);
        std::erase_if(
            runs, [](const MadeUpRun& run) { return run.report.scenario == "data-isolated-prod"; });
        EXPECT_EQ(assess(runs).needs.back().outcome, NeedOutcome::untested);
      }
      const Assessment a = assess(runs);
      EXPECT_EQ(a.cluster_class, ClusterClass::unknown) << all[left].report.scenario;
      const bool is_everyday = all[left].report.is_series();
      EXPECT_EQ(state_of(a, is_everyday ? AssessRule::everyday : AssessRule::one_primary),
                Verdict::unknown);
      EXPECT_EQ(exit_code_for(a), ExitCode::inconclusive);
    }
    const Rows rows = rows_of(all);
    for (int i = 0; i < 200; ++i) {
      const Rows some = where(rows, [&random](const Row& /*run*/) { return random() % 3 != 0; });
      if (some.empty()) continue;
      EXPECT_LE(rank_of(assess_runs(some, {})->cluster_class), rank_of(whole.cluster_class));
    }
  }
}

TEST(Assess, RunThatDoesNotCountLeavesItsFaultUntestedAndHidesNothing) {
  std::vector<MadeUpRun> runs = recovering_runs();
  MadeUpRun& run = mocks::run_of(runs, "data-isolated-prod");
  run.report.verdict = RunVerdict::inconclusive;
  Assessment a = assess(runs);
  EXPECT_EQ(a.cluster_class, ClusterClass::unknown);
  EXPECT_EQ(a.at_most, ClusterClass::ha);
  EXPECT_EQ(a.left_out.size(), 1U);
  // Dirty, and a split brain was seen in it all the same.
  run.report.verdict = RunVerdict::dirty;
  run.report.checks[1].verdict = Verdict::fail;
  a = assess(runs);
  EXPECT_EQ(a.cluster_class, ClusterClass::unsafe);
}

TEST(Assess, AnOutageAroundTheScenariosOwnLimitIsHeldAgainstTheTarget) {
  std::vector<MadeUpRun> runs = recovering_runs();
  RunReport& report = mocks::run_of(runs, "data-isolated-prod").report;
  report.verdict = RunVerdict::inconclusive;
  CheckResult& rto = report.checks.emplace_back();
  rto.name = "rto";
  rto.message = {Msg::rto_inside, {"4 s to 23 s", "webdav.write", "15 s"}};
  EXPECT_EQ(assess(runs).cluster_class, ClusterClass::ha);
  report.rto.upper_ms = 3'600'000;
  EXPECT_NE(assess(runs).cluster_class, ClusterClass::ha);
  report.checks.front().verdict = Verdict::unknown;
  EXPECT_THAT(assess(runs).left_out, testing::SizeIs(1)) << "something else is unknown too";
}

// What a run that cannot be read would have shown is not known, be there another one of its fault.
TEST(Assess, RunThatCannotBeReadLeavesItsFaultUntested) {
  std::vector<MadeUpRun> runs = recovering_runs();
  MadeUpRun broken = mocks::run_of(runs, "data-power-prod");
  broken.folder = "runs/broken";
  broken.report = RunReport{};
  broken.has_page = false;
  broken.problem = "runs/broken/history: corrupt";
  runs.push_back(broken);
  Assessment a = assess(runs);
  EXPECT_EQ(a.cluster_class, ClusterClass::unknown);
  EXPECT_EQ(a.at_most, ClusterClass::ha);
  EXPECT_THAT(
      evidence_of(a, AssessRule::target, Verdict::unknown),
      ElementsAre(AllOf(HasSubstr("prod loses power: a run that may have tested this cannot "
                                  "be read: runs/broken/history: corrupt"),
                        HasSubstr("| runs/broken"))));
  // A link to a page that nobody wrote would be no evidence.
  EXPECT_THAT(render(a, {Format::html}),
              AllOf(HasSubstr("href=\"runs/broken\""), Not(HasSubstr("runs/broken/report.html"))));
  // It does not even say what it was: it may have been any of them.
  runs.back().scenario = Scenario{};
  a = assess(runs);
  EXPECT_EQ(a.cluster_class, ClusterClass::unknown);
  EXPECT_EQ(evidence_of(a, AssessRule::one_primary, Verdict::unknown).size(), a.needs.size());
  EXPECT_THAT(render(a), HasSubstr("runs/broken"));
  // What it was is known, and no class rests on it.
  runs.back().scenario = broken.scenario;
  runs.back().scenario.faults.front().fault = "net.delay";
  EXPECT_EQ(assess(runs).cluster_class, ClusterClass::ha);
}

// Cut off from somebody else, the replica hears every write: then it is not behind.
TEST(Assess, StaleFailoverNeedsTheReplicaToBeBehind) {
  std::vector<MadeUpRun> runs = recovering_runs();
  MadeUpRun& run = mocks::run_of(runs, "stale-takeover-prod-mirror");
  run.scenario.faults.front().params["from"].text = "prod";
  ASSERT_EQ(assess(runs).cluster_class, ClusterClass::ha);
  run.scenario.faults.front().params["from"].text = "load";
  const Assessment a = assess(runs);
  EXPECT_EQ(a.cluster_class, ClusterClass::unknown);
  EXPECT_THAT(evidence_of(a, AssessRule::block_loss, Verdict::unknown),
              ElementsAre(HasSubstr("prod is lost while mirror is behind: no valid run")));
}

// A lab's power control was seen to work; the one that the cluster file names now was not.
TEST(Assess, AnotherPowerControlIsNotProvenByTheOldOne) {
  std::vector<MadeUpRun> runs = homelab_runs();
  EXPECT_THAT(evidence_of(assess(runs), AssessRule::fencing, Verdict::pass),
              Contains(HasSubstr("prod: its power control (lab) was confirmed to switch it off")));
  MadeUpRun newer = mocks::run_of(runs, "link-prod-mirror");
  newer.folder += "-2";
  newer.report.started_utc = "2026-12-24T03:12:05.123Z";
  newer.cluster.nodes[0].power.kind = PowerConfig::Kind::ipmi;
  runs.push_back(newer);
  const Assessment a = assess(runs);
  EXPECT_THAT(evidence_of(a, AssessRule::fencing, Verdict::pass),
              Not(Contains(HasSubstr("power control"))));
  EXPECT_THAT(evidence_of(a, AssessRule::fencing, Verdict::unknown),
              Contains(HasSubstr("prod: no run has used its power control (ipmi)")));
}

// A cron that dies is nobody's outage: it proves nothing about the service.
TEST(Assess, OnlyAUnitOfTheServiceIsItsProcess) {
  const auto with = [](const char* units, const char* killed) {
    std::vector<MadeUpRun> runs = recovering_runs();
    for (MadeUpRun& run : runs) {
      run.cluster.service = ServiceConfig{};
      if (*units != 0) run.cluster.service->units = {units};
    }
    for (const char* name : {"process-dies-prod", "process-hangs-prod"}) {
      MadeUpRun& run = mocks::run_of(runs, name);
      run.scenario.faults = {FaultStep{}};
      run.scenario.faults[0].fault = run.report.faults.front().fault;
      run.scenario.faults[0].params["unit"] = parse_param(ParamValue::Kind::text, killed).value();
    }
    return assess(runs).cluster_class;
  };
  EXPECT_EQ(with("apache2.service", "apache2.service"), ClusterClass::ha);
  EXPECT_EQ(with("apache2.service", "apache2"), ClusterClass::ha);
  EXPECT_EQ(with("php8.2-fpm.service", "php8.2-fpm"), ClusterClass::ha);
  EXPECT_EQ(with("apache2.service", "cron.service"), ClusterClass::unknown);
  EXPECT_EQ(with("", "cron.service"), ClusterClass::ha) << "nobody said which units they are";
}

TEST(Assess, OtherFaultsBreakRulesAndMeetNone) {
  std::vector<MadeUpRun> runs = homelab_runs();
  MadeUpRun full = mocks::quiet_run({NeedKind::disk, "prod", {}}, mocks::homelab_cluster());
  full.folder = "runs/fill";
  full.report.scenario = "fill-disk-prod";
  mocks::set_fault(full.report.faults.front(), "disk.fill");
  runs.push_back(full);
  EXPECT_EQ(assess(runs).other_runs.size(), 1U);
  EXPECT_EQ(assess(runs).cluster_class, ClusterClass::backup_like);
  runs.back().report.checks[0].verdict = Verdict::fail;
  EXPECT_EQ(assess(runs).cluster_class, ClusterClass::unsafe);
}

}  // namespace
}  // namespace ernstfall
