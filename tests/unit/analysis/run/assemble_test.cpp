// assemble_test: verdict, class and reasons of whole runs.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/analysis/run/recovery/steps.h"
#include "reports/render.h"
#include "tests/mocks/synthetic_run.h"
#include "tests/unit/reports/report_testing.h"

namespace ernstfall {
namespace {

using report_testing::assembled;
using report_testing::drop_events;
using testing::HasSubstr;
using testing::Not;

void rename_fault(mocks::SyntheticRun& run, const std::string& fault) {
  for (Event& event : run.history.events)
    if (const auto at = event.text.find("node.power-off"); at != std::string::npos)
      event.text.replace(at, std::string("node.power-off").size(), fault);
}

TEST(Assemble, ANodeThatBootsWhileItIsCutOffHasResetItself) {
  const auto reset_at = [](const std::string& fault, double boot_s) {
    mocks::SyntheticRun run = mocks::kill_prod();
    mocks::HistoryBuilder out;
    out.history = run.history;
    out.journal("prod", boot_s + 2, "", "", "Linux version 6.1", true, boot_s, "another");
    run.history = out.finish();
    rename_fault(run, fault);
    const RunReport report = assembled(run);
    const std::optional<TimeNs> at = report.faults.front().reset_at;
    EXPECT_EQ(report.why.english().starts_with("prod was reset"), at.has_value());
    return at;
  };
  EXPECT_TRUE(reset_at("net.isolate", 45));
  EXPECT_FALSE(reset_at("net.isolate", 1));
  EXPECT_FALSE(reset_at("node.power-off", 45));
}

TEST(Assemble, APodThatStartsAfterTheHoldHasStillRecoveredByItself) {
  const auto recovered_by = [](const std::string& fault) {
    mocks::SyntheticRun run = mocks::kill_prod();
    rename_fault(run, fault);
    return assembled(run).rto.recovered_by;
  };
  EXPECT_EQ(recovered_by("k8s.pod-kill"), RecoveredBy::itself);
  EXPECT_EQ(recovered_by("k8s.pod-delete"), RecoveredBy::itself);
  EXPECT_EQ(recovered_by("k8s.pod-pause"), RecoveredBy::undo);
  EXPECT_EQ(recovered_by("unit.kill"), RecoveredBy::undo) << "its undo starts the unit";
}

TEST(Assemble, AnOutageWithoutAFailureSetsNoClassButALossDoes) {
  const auto report_of = [](const std::string& fault, std::uint64_t lost) {
    mocks::SyntheticRun run = mocks::kill_prod({.lost_writes = lost});
    rename_fault(run, fault);
    return assembled(run);
  };
  for (const char* fault : {"net.delay", "disk.fill"}) {
    const RunReport report = report_of(fault, 0);
    EXPECT_EQ(report.cluster_class, ClusterClass::unknown) << fault;
    EXPECT_EQ(report.verdict, RunVerdict::violated);
    EXPECT_FALSE(report.next_steps.empty());
    EXPECT_THAT(render(report, {Format::markdown}), Not(HasSubstr("did not protect")));
    EXPECT_EQ(report_of(fault, 3).cluster_class, ClusterClass::backup_like);
  }
  EXPECT_EQ(report_of("net.partition", 0).cluster_class, ClusterClass::backup_like);
}

TEST(Assemble, UnattendedKillProdIsBackupLikeAndSaysWhy) {
  const RunReport report = assembled(mocks::kill_prod());
  EXPECT_EQ(report.verdict, RunVerdict::violated);
  EXPECT_EQ(report.cluster_class, ClusterClass::backup_like);
  EXPECT_EQ(report.rto.recovered_by, RecoveredBy::undo);
  EXPECT_EQ(report.rto.probe, "webdav.write");
  EXPECT_LE(*report.rto.lower_ms, 104'300);
  EXPECT_GE(*report.rto.upper_ms, 104'300);
  EXPECT_EQ(report.rpo.lost, 0U);
  EXPECT_EQ(report.evidence_level, "E5");
  EXPECT_THAT(report.why, HasSubstr("mirror did not take over within 1 min 02.0 s"));
  EXPECT_THAT(report.why, HasSubstr("42.4 s ± 0.3 s after prod had power again"));
  EXPECT_FALSE(report.next_steps.empty());
}

// A cluster that was sick before, and was left alone: its outage is nobody's recovery time.
TEST(Assemble, AnOutageOfARunThatInjectedNothingIsNoRecoveryTime) {
  mocks::SyntheticRun run = mocks::kill_prod();
  for (const std::string_view kind :
       {kinds::kFaultIntended, kinds::kFaultApplied, kinds::kFaultConfirmed, kinds::kFaultUndone})
    drop_events(run, kind);
  const RunReport report = assembled(run);
  EXPECT_EQ(report.rto.lower_ms, std::nullopt);
  EXPECT_EQ(report.rto.upper_ms, std::nullopt);
  EXPECT_EQ(report.rto.recovered_by, RecoveredBy::nobody);
  EXPECT_EQ(report.rto.redundancy_ms, std::nullopt);
  EXPECT_THAT(report.rto.problem, HasSubstr("nothing was injected"));
  EXPECT_THAT(render(report), testing::ContainsRegex("users cut off +unknown"));
}

TEST(Assemble, WithoutReplicationThereIsNoRedundancyToTime) {
  mocks::SyntheticRun run = mocks::kill_prod();
  run.cluster.drbd.reset();
  EXPECT_EQ(assembled(run).rto.redundancy_ms, std::nullopt);
}

// Our look comes after the line that says so, and both are told.
TEST(Assemble, RedundancyLiesBetweenDrbdsLineAndOurLook) {
  const RunReport report = assembled(mocks::kill_prod());
  ASSERT_TRUE(report.rto.redundancy_ms);
  EXPECT_NEAR(report.rto.redundancy_ms->upper, 111'420, 1);
  EXPECT_GT(report.rto.redundancy_ms->lower, 97'000);  // mirror was Connected again, and not whole
  EXPECT_LE(report.rto.redundancy_ms->lower, 111'220);
  EXPECT_THAT(render(report),
              testing::ContainsRegex(
                  "redundancy restored +1 min 51.. s .*\\(49.3 s .* after\\s+the\\s+undo"));
}

// A node that is still there is not replaced by promoting another one.
TEST(Assemble, AFullDiskIsNotANodeThatIsAway) {
  mocks::SyntheticRun run = mocks::kill_prod();
  for (Event& event : run.history.events)
    if (const auto at = event.text.find("node.power-off"); at != std::string::npos)
      event.text.replace(at, std::string("node.power-off").size(), "disk.fill");
  const RunReport report = assembled(run);
  EXPECT_THAT(report.why, Not(HasSubstr("did not take over")));
  EXPECT_THAT(report.why, HasSubstr("did not come back by itself"));
  std::string steps;
  for (const Text& step : report.next_steps) steps += step.english() + "\n";
  EXPECT_THAT(steps, HasSubstr("full on every replica"));
  EXPECT_THAT(steps, Not(HasSubstr("promotes mirror")));
}

mocks::SyntheticRun without_quorum(bool attended) {
  mocks::SyntheticRun run = mocks::kill_prod({.attended = attended});
  for (Event& event : run.history.events)
    if (const auto at = event.text.find("node.power-off"); at != std::string::npos)
      event.text.replace(at, std::string("node.power-off").size(), "drbd.quorum-loss");
  return run;
}

TEST(Assemble, AGoodRehearsalNamesWhatKeepsItFromPassing) {
  mocks::SyntheticRun run = mocks::kill_prod();
  run.scenario.faults.at(0).fault = "drbd.rehearse";
  run.scenario.checks = {"rehearsal"};
  mocks::HistoryBuilder out;
  out.source(std::string(kinds::kMountsSource), "prod");
  out.run_event(1, kinds::kFaultConfirmed, R"({"fault": "drbd.rehearse", "node": "mirror"})");
  for (const std::string step : {"generation", "copy", "mount", "service", "files", "fsck"})
    out.run_event(2, kinds::kRehearsalStep,
                  R"({"node": "mirror", "verdict": "pass", "step": ")" + step + "\"}");
  run.history = out.finish();
  const RunReport report = assemble({run.history, run.cluster, run.scenario, 71, false, "", {}});
  EXPECT_EQ(report.verdict, RunVerdict::inconclusive);
  EXPECT_THAT(report.why.english(),
              testing::ContainsRegex("had the data to take over.*mounts on prod were not seen"));
}

TEST(Assemble, DoesNotAdviseAManagerWhereOneRuns) {
  const auto advice = [](bool attended, const std::string& unit) {
    const mocks::SyntheticRun run = mocks::kill_prod({.attended = attended});
    AssembleInput input{run.history, run.cluster, run.scenario, 71, false, "", {}};
    input.settings = {{"node: " + unit, "running"}};
    std::string steps;
    for (const Text& step : assemble(input).next_steps) steps += step.english() + "\n";
    return steps;
  };
  EXPECT_THAT(advice(true, "mirror unit pacemaker.service"),
              testing::AllOf(HasSubstr("Pacemaker runs on mirror: run this fault without"),
                             Not(HasSubstr("quorum"))));
  EXPECT_THAT(advice(false, "mirror unit drbd-reactor.service"),
              HasSubstr("drbd-reactor runs on mirror: its log"));
  EXPECT_THAT(advice(true, "prod unit pacemaker.service"), HasSubstr("quorum"));
}

// Promoting mirror then would have left prod stuck.
TEST(Assemble, APrimaryWhoseWritesWaitForTheQuorumIsNotReplaced) {
  EXPECT_THAT(assembled(without_quorum(false)).next_steps,
              Not(testing::Contains(HasSubstr("promote"))));
}

// Its node is there as well, and yet another one can be promoted: the others have the quorum.
TEST(Assemble, AVolumeThatDiedWithoutQuorumCouldHaveWaitedOrBeenReplaced) {
  mocks::SyntheticRun run = without_quorum(false);
  mocks::HistoryBuilder out;
  out.history = run.history;
  out.run_event(
      150, kinds::kResidue,
      R"({"node":"prod","section":"refused-writes","was":"nothing","is":"/srv/cloud: Read-only file system"})");
  run.history = out.history;
  const RunReport report = assembled(run);
  EXPECT_THAT(report.next_steps, testing::Contains(HasSubstr("on-no-quorum suspend-io")));
  EXPECT_THAT(report.next_steps, testing::Contains(HasSubstr("write a runbook with the commands")));
}

TEST(Assemble, AnOperatorDoesNotReplaceANodeThatIsThere) {
  const RunReport report = assembled(without_quorum(true));
  EXPECT_EQ(report.rto.recovered_by, RecoveredBy::operator_steps);
  EXPECT_THAT(report.why, Not(HasSubstr("was down")));
  EXPECT_THAT(report.why, HasSubstr("during the fault"));
}

// The ingress does not reach prod, which is a member of DRBD's quorum as well: nothing had to be
// started again, and nobody waited for DRBD.
TEST(Assemble, ALostRouteIsNotBlamedOnDrbdsRecovery) {
  const mocks::KillProd plan;
  mocks::HistoryBuilder out;
  mocks::detail::Noise noise;
  out.source("run");
  for (const char* probe : {"webdav.write", "webdav.read", "http.get"})
    mocks::detail::add_service_samples(out, plan, probe, 9, noise);
  mocks::detail::add_fault(out, plan);
  mocks::detail::add_ledger(out, plan);
  out.drbd_open("prod", 0.6, "Primary", "Connected", "Secondary", "UpToDate", "UpToDate");
  out.drbd_connection("prod", plan.cut_s + 5, "NetworkFailure", "Unknown");
  out.drbd_connection("prod", plan.cut_s + 6, "Connected", "Secondary");
  out.drbd_open("mirror", 0.7, "Secondary", "Connected", "Primary", "UpToDate", "UpToDate");
  mocks::detail::add_polls(out, "prod", 2, plan.end_s, "Primary", "Connected", "Secondary",
                           "UpToDate", "Established");
  mocks::detail::add_polls(out, "mirror", 2.1, plan.end_s, "Secondary", "Connected", "Primary",
                           "UpToDate", "Established");
  mocks::SyntheticRun run = mocks::kill_prod();
  run.history = out.finish();
  for (Event& event : run.history.events)
    if (const auto at = event.text.find("node.power-off"); at != std::string::npos)
      event.text.replace(at, std::string("node.power-off").size(), "net.partition");
  const RunReport report = assembled(run);
  EXPECT_THAT(report.why, HasSubstr("did not come back by itself"));
  EXPECT_THAT(report.why, Not(HasSubstr("That time included")));
  EXPECT_THAT(report.next_steps, testing::Contains(HasSubstr("second route to the service")));
  EXPECT_THAT(report.next_steps, Not(testing::Contains(HasSubstr("protocol C"))));
}

TEST(Assemble, ANodeThatWasOnlyCutOffDidNotStart) {
  mocks::SyntheticRun run = mocks::kill_prod();
  const auto governs = [&run] {
    for (const PhaseSpan& phase : assembled(run).phases)
      if (phase.until == &step::kNodeReachable) return phase.governed_by.english();
    return std::string("no such phase");
  };
  EXPECT_THAT(governs(), HasSubstr("node takes to restart"));
  for (Event& event : run.history.events)
    if (const auto at = event.text.find("node.power-off"); at != std::string::npos)
      event.text.replace(at, std::string("node.power-off").size(), "net.isolate");
  EXPECT_THAT(governs(), HasSubstr("hold"));
}

// Seen with OpenCloud, which starts for longer than DRBD needs to resync.
TEST(Assemble, UsersDoNotWaitForRedundancy) {
  const RunReport report = assembled(mocks::kill_prod({.service_up_s = 145, .end_s = 170}));
  EXPECT_THAT(report.why, HasSubstr("That time included"));
  EXPECT_THAT(report.why, HasSubstr("25.7 s that are unexplained")) << "no start was recorded";
  EXPECT_THAT(report.why, Not(HasSubstr("redundancy")));
}

// Seen when a replica came back: its resync kept one write waiting.
TEST(Assemble, AnOutageThatBeginsWithTheUndoIsNotTheFaults) {
  mocks::SyntheticRun run = mocks::kill_prod();
  for (Sample& sample : run.history.samples) {
    const bool in_undo =
        sample.started >= mocks::seconds_ns(84) && sample.started < mocks::seconds_ns(86);
    if (sample.outcome == Outcome::ok || in_undo) continue;
    sample.outcome = Outcome::ok;
    sample.ended = sample.started + mocks::seconds_ns(0.02);
  }
  const RunReport report = assembled(run);
  EXPECT_FALSE(report.rto.outage_observed);
  ASSERT_EQ(report.outages.size(), 1U);
  EXPECT_EQ(report.outages.front().followed, OutageOrigin::undo);
  EXPECT_THAT(report.why, HasSubstr("No outage began while the fault was in effect"));
}

TEST(Assemble, AttendedKillProdIsDataHa) {
  const RunReport report = assembled(mocks::kill_prod({.attended = true}));
  EXPECT_EQ(report.verdict, RunVerdict::pass);
  EXPECT_EQ(report.cluster_class, ClusterClass::data_ha);
  EXPECT_EQ(report.rto.recovered_by, RecoveredBy::operator_steps);
  EXPECT_EQ(report.rto.outages, 2U);  // the second one is the switch back, which does not count
  EXPECT_NEAR(*report.rto.upper_ms, 26'300, 300);
}

TEST(Assemble, RecoveryBeforeUndoWithoutAnOperatorIsHa) {
  mocks::SyntheticRun run = mocks::kill_prod({.attended = true});
  drop_events(run, kinds::kOperatorStep);
  const RunReport report = assembled(run);
  EXPECT_EQ(report.rto.recovered_by, RecoveredBy::itself);
  EXPECT_EQ(report.cluster_class, ClusterClass::ha);
}

TEST(Assemble, LostWritesAreBackupLikeWhoeverRecovered) {
  const RunReport report = assembled(mocks::kill_prod({.attended = true, .lost_writes = 3}));
  EXPECT_EQ(report.verdict, RunVerdict::violated);
  EXPECT_EQ(report.cluster_class, ClusterClass::backup_like);
  EXPECT_EQ(report.rpo.lost, 3U);
  EXPECT_THAT(report.why, HasSubstr("3 of 565 acknowledged writes were lost, all from"));
}

TEST(Assemble, SplitBrainIsUnsafeWhateverElseHolds) {
  mocks::SyntheticRun run = mocks::kill_prod({.attended = true});
  for (const Source& source : run.history.sources)
    if (source.name == "drbd.state@mirror")
      run.history.events.push_back(
          {source.id, mocks::seconds_ns(117.5), std::string(kinds::kDrbdLine),
           "call helper name:r0 peer-node-id:0 conn-name:peer helper:split-brain"});
  const RunReport report = assembled(run);
  EXPECT_EQ(report.verdict, RunVerdict::violated);
  EXPECT_EQ(report.cluster_class, ClusterClass::unsafe);
}

TEST(Assemble, UnconfirmedFaultIsInconclusiveNotViolated) {
  mocks::SyntheticRun run = mocks::kill_prod();
  drop_events(run, kinds::kFaultConfirmed);
  const RunReport report = assembled(run);
  EXPECT_EQ(report.verdict, RunVerdict::inconclusive);
  EXPECT_EQ(report.cluster_class, ClusterClass::unknown);
  EXPECT_THAT(report.why, HasSubstr("not seen to take effect"));
}

TEST(Assemble, BadBaselineIsInconclusive) {
  mocks::SyntheticRun run = mocks::kill_prod();
  for (Event& event : run.history.events)
    if (event.kind == kinds::kBaseline) event.text = R"({"ok":false,"why":"12 bad answers"})";
  const RunReport report = assembled(run);
  EXPECT_EQ(report.verdict, RunVerdict::inconclusive);
  EXPECT_THAT(report.why, HasSubstr("12 bad answers"));
}

TEST(Assemble, UnknownChecksAreReported) {
  mocks::SyntheticRun run = mocks::kill_prod({.attended = true});
  const RtoResult rto = assembled(run).rto;
  run.scenario.expect.rto_max =
      Nanos(static_cast<TimeNs>((*rto.lower_ms + *rto.upper_ms) / 2 * 1e6));
  const RunReport report = assembled(run);
  EXPECT_EQ(report.verdict, RunVerdict::inconclusive);
  EXPECT_THAT(report.why, HasSubstr("rto could not be judged: "));
}

TEST(Assemble, DirtyBeatsEverything) {
  EXPECT_EQ(assembled(mocks::kill_prod(), true).verdict, RunVerdict::dirty);
  EXPECT_EQ(exit_code_for(RunVerdict::dirty), ExitCode::dirty);
  mocks::SyntheticRun run = mocks::kill_prod({.attended = true});
  run.history.events.push_back({0, mocks::seconds_ns(119), std::string(kinds::kFaultDirty),
                                R"({"index":0,"why":"prod does not answer"})"});
  EXPECT_EQ(assembled(run).verdict, RunVerdict::dirty);
}

TEST(Assemble, NothingRecordedIsInconclusiveAndUnknown) {
  mocks::SyntheticRun run = mocks::kill_prod();
  run.history = History{};
  const RunReport report = assembled(run);
  EXPECT_EQ(report.verdict, RunVerdict::inconclusive);
  EXPECT_EQ(report.cluster_class, ClusterClass::unknown);
  EXPECT_FALSE(render(report).empty());
  EXPECT_FALSE(render(report, {.format = Format::html, .history = &run.history}).empty());
}

TEST(Assemble, PhasesAreContiguousAndProven) {
  for (const bool attended : {false, true}) {
    const RunReport report = assembled(mocks::kill_prod({.attended = attended}));
    ASSERT_GT(report.phases.size(), 6U);
    for (std::size_t i = 0; i < report.phases.size(); ++i) {
      EXPECT_FALSE(report.phases[i].proof.empty());
      EXPECT_LE(report.phases[i].begin, report.phases[i].end);
      if (i > 0) {
        EXPECT_EQ(report.phases[i].begin, report.phases[i - 1].end);
      }
    }
  }
}

TEST(Assemble, MarksOfAFlappingLaneAreBounded) {
  mocks::SyntheticRun run = mocks::kill_prod();
  for (Sample& sample : run.history.samples)
    if (run.history.sources[sample.source].name == "node.reach@dash")
      sample.outcome =
          (sample.scheduled / mocks::seconds_ns(0.5)) % 2 == 0 ? Outcome::ok : Outcome::timeout;
  const RunReport report = assembled(run);
  const auto in_lane =
      std::count_if(report.marks.begin(), report.marks.end(),
                    [](const TimelineMark& m) { return m.lane.name() == "node dash"; });
  EXPECT_EQ(in_lane, 60);
}

}  // namespace
}  // namespace ernstfall
