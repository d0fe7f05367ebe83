// missing_data_test: what a run did not see never hides a failure, proves one, or allows a pass.
#include <gmock/gmock.h>

#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/stored.h"
#include "tests/unit/analysis/verdict/outage_testing.h"

namespace ernstfall::outage_testing {
namespace {

TEST(MissingData, AnUnfinishedOutageDoesNotHideAnEarlierFailure) {
  for (const CheckType* check : {&kRto, &kAvailability})
    for (const char* rest : {"10. 2x", "10. 2x 2.", "10. 30m"})
      EXPECT_EQ(ToldRun().probe(std::string("20. 15x ") + rest).fault(20).killed().verdict(*check),
                Verdict::fail)
          << check->name << " " << rest;
}

TEST(MissingData, AShortUnfinishedOutageForbidsAPass) {
  for (const CheckType* check : {&kRto, &kAvailability, &kRecovers}) {
    ToldRun run;
    run.probe("20. 8x 22.").probe("20. 8x 18. 1x 3.", "http.get").fault(20, 35);
    EXPECT_EQ(run.verdict(*check), Verdict::unknown) << check->name;
  }
  EXPECT_EQ(ToldRun().probe("20. 8x 18. 1x 3.").fault(20, 35).verdict(kAvailability),
            Verdict::unknown);
}

TEST(MissingData, ALongOutageThatIsAllowedDoesNotHideAShorterOneThatIsNot) {
  for (const CheckType* check : {&kRto, &kAvailability}) {
    ToldRun run;
    run.probe("20. 40x 10. 15x 10.").fault(20, 25).back_after_max(60s);
    EXPECT_EQ(run.verdict(*check), Verdict::fail) << check->name;
  }
}

TEST(MissingData, AnUnfinishedOutageIsHeldAgainstTheLimitAfterTheUndo) {
  const auto judge = [](Nanos limit, const CheckType& check) {
    return ToldRun().probe("20. 20x").fault(20, 25).back_after_max(limit).killed().judge(check);
  };
  EXPECT_EQ(judge(60s, kRto).verdict, Verdict::unknown);
  EXPECT_EQ(judge(60s, kAvailability).verdict, Verdict::unknown);
  EXPECT_EQ(judge(3s, kRto).verdict, Verdict::fail);
  EXPECT_EQ(judge(3s, kRto).message,
            "the outage still lasted 14.0 s after the undo (webdav.write); limit 3.0 s");
}

TEST(MissingData, AStretchThatNobodySawCountsNeitherBeforeTheUndoNorAfterIt) {
  const auto judge = [](Nanos limit) {
    return ToldRun().probe("20. 3x 30m 20x 10.").fault(20, 50).back_after_max(limit).judge(kRto);
  };
  EXPECT_EQ(judge(90s).verdict, Verdict::pass);
  EXPECT_EQ(judge(15s).verdict, Verdict::fail);
}

TEST(MissingData, NothingPassesInARecordThatEndsBeforeTheRecovery) {
  for (const CheckType* check : {&kRto, &kAvailability, &kSurvives, &kRecovers})
    for (const char* slots : {"40.", "20. 3x 17."}) {
      ToldRun run;
      EXPECT_EQ(run.probe(slots).fault(20, 35).verdict(*check), Verdict::pass) << check->name;
      EXPECT_EQ(run.killed().verdict(*check), Verdict::unknown) << check->name;
      run.event(38, kinds::kPhase, R"({"phase":"verify"})");
      EXPECT_EQ(run.verdict(*check), Verdict::pass) << check->name;
    }
}

TEST(MissingData, AShortOutageSaysNothingOfTheTimeThatNobodySaw) {
  EXPECT_EQ(ToldRun().probe("20. 3x 10. 8m 20.").fault(20, 50).verdict(kRto), Verdict::pass);
  EXPECT_EQ(ToldRun().probe("20. 3x 10. 12m 20.").fault(20, 50).judge(kRto).message.id,
            Msg::rto_room_for_another);
  EXPECT_EQ(ToldRun().probe("20. 3x 10.").fault(20, 50).verdict(kRto), Verdict::unknown);
}

TEST(MissingData, AServiceIsNotGivenUpBecauseTheRunWasStopped) {
  const std::string stopped = put_message("why", Msg::rec_stopped_by_user, {}).dump();
  for (const CheckType* check : {&kRto, &kAvailability}) {
    ToldRun run;
    EXPECT_EQ(run.probe("20. 8x").fault(20, 24).verdict(*check), Verdict::fail);
    EXPECT_EQ(run.event(24, kinds::kAborted, stopped).verdict(*check), Verdict::unknown);
    ToldRun watched;
    watched.scenario.expect.rto_max.reset();
    watched.probe("20. 40x").fault(20, 24).event(24, kinds::kAborted, stopped);
    EXPECT_EQ(watched.verdict(*check), Verdict::fail);
    EXPECT_EQ(ToldRun().probe("20. 8x").fault(20, 60).verdict(*check), Verdict::unknown);
  }
}

TEST(MissingData, AFaultIsOutlastedOnlyIfSomebodySawIt) {
  EXPECT_EQ(ToldRun().probe("20. 3x").fault(20).killed().verdict(kSurvives), Verdict::unknown);
  EXPECT_EQ(ToldRun().probe("20. 15x").fault(20).killed().verdict(kSurvives), Verdict::fail);
  EXPECT_EQ(ToldRun().probe("20. 5x").fault(20, 23).killed().verdict(kSurvives), Verdict::fail);
  ToldRun run;
  EXPECT_EQ(run.probe("20. 3x 10m 10.").fault(20, 30).verdict(kSurvives), Verdict::fail);
  run.out.history.blind.push_back({seconds_ns(23), seconds_ns(33)});
  EXPECT_EQ(run.verdict(kSurvives), Verdict::unknown);
}

TEST(MissingData, BlindnessDuringAShorterLaterOutageCounts) {
  ToldRun run;
  run.probe("20. 9x 31. 1x 2m 10.").fault(20, 30);
  run.out.history.blind.push_back({seconds_ns(61), seconds_ns(63)});
  EXPECT_EQ(run.verdict(kObserver), Verdict::unknown);
}

TEST(MissingData, RedundancyThatWasLateBeforeTheCutIsLate) {
  for (const auto& [limit, verdict] : {std::pair{30s, Verdict::fail}, {50s, Verdict::unknown}}) {
    ToldRun copies;
    copies.scenario.expect.redundancy_max = limit;
    mocks::detail::add_polls(copies.out, "prod", 55, 60, "Primary", "Connecting", "Unknown",
                             "DUnknown", "Off");
    EXPECT_EQ(copies.fault(20).killed().verdict(kConverged), verdict);
    ToldRun nodes;
    nodes.cluster.drbd.reset();
    nodes.scenario.expect.redundancy_max = limit;
    for (const auto& [at_s, ready] : {std::pair{1, "True"}, {25, "False"}, {60, "True"}})
      nodes.out.event(nodes.out.source("k8s.nodes"), at_s, kinds::kKubernetesNode,
                      fmt::format(R"({{"node":"prod","ready":"{}"}})", ready));
    EXPECT_EQ(nodes.fault(20).killed().verdict(kConverged), verdict);
  }
}

TEST(MissingData, FilesThatNobodyReadMayBeBrokenToo) {
  ToldRun run;
  run.scenario.expect.lost_max = 1;
  run.fault(20, 30).out.ledger(1, LedgerStep::acknowledged, 1);
  run.out.ledger(1, LedgerStep::empty, 50);
  EXPECT_EQ(run.verdict(kBrokenFiles), Verdict::pass);
  run.out.ledger(2, LedgerStep::acknowledged, 2);
  EXPECT_EQ(run.verdict(kBrokenFiles), Verdict::unknown);
}

}  // namespace
}  // namespace ernstfall::outage_testing
