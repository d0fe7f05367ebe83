// outage_rules_test: each rule of docs/explanation/measurement.md at its edge.
#include <gmock/gmock.h>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "probes/between_slots.h"
#include "tests/unit/analysis/verdict/outage_testing.h"

namespace ernstfall::outage_testing {
namespace {

Outage first_outage(ToldRun& run) {
  return run.outages().all.at(0).outage.value();
}

TEST(OutageRules, ARecoveryCountsOnceItHasLasted) {
  EXPECT_EQ(ToldRun().probe("20. 3x 5. 1x 10.").fault(20).outages().all.size(), 1U);
  EXPECT_EQ(ToldRun().probe("20. 3x 6. 1x 10.").fault(20).outages().all.size(), 2U);
}

TEST(OutageRules, TheEvidenceIsTheFourRequestsAtItsEnds) {
  const CheckResult result = ToldRun().probe("20. 3x 10.").fault(20, 25).judge(kRto);
  EXPECT_THAT(pluck(result.evidence, &Evidence::at),
              testing::ElementsAre(seconds_ns(19), seconds_ns(20), seconds_ns(22), seconds_ns(23)));
}

TEST(OutageRules, ATimeoutProvesAnOutageOnceTheSlowestAnswerOfTheBaselineIsOverdue) {
  const auto began_by_s = [](const char* slots, double effect_s) {
    return to_seconds(first_outage(ToldRun().probe(slots).fault(effect_s)).began_by);
  };
  EXPECT_EQ(began_by_s("30. 1s 9. 5t 10.", 40), 41.5);
  EXPECT_EQ(began_by_s("1s 39. 5t 10.", 40), 40.25) << "that one was before the baseline";
  EXPECT_EQ(began_by_s("1s 4. 35m 5t 10.", 40), 41.5) << "the baseline has no answer";
  EXPECT_EQ(began_by_s("19. 1s 1m 5t 10.", 20.5), 22.5) << "it came as the fault began";
  EXPECT_EQ(began_by_s("40m 5t 10.", 40), 42) << "there is none";
}

TEST(OutageRules, OnlyARequestThatEndsAfterTheEffectCanBeHurtByIt) {
  EXPECT_EQ(ToldRun().probe("20. 1x 19.").fault(20.25).outages().all.size(), 0U);
  ToldRun run;
  const Outage outage = first_outage(run.probe("20. 1x 19.").fault(20.125));
  EXPECT_EQ(outage.began_after, seconds_ns(20.125));
  EXPECT_EQ(outage.ended_after, outage.began_by);
}

TEST(OutageRules, WithoutAFaultItBeginsAfterTheLastGoodRequest) {
  EXPECT_EQ(first_outage(ToldRun().probe("20. 3x 10.")).began_after, seconds_ns(19));
  EXPECT_EQ(first_outage(ToldRun().probe("20m 3x 10.")).began_after, seconds_ns(20));
}

TEST(OutageRules, AProbeThatStartsLateNeedsAGoodAnswerFirst) {
  EXPECT_EQ(ToldRun().probe("20m 20.").fault(10, 15).outages().none.problem, "");
  EXPECT_EQ(ToldRun().probe("20m 3x 20.").fault(10, 15).outages().none.problem.id,
            Msg::rto_never_good);
}

// Longer than a silence that restarts the wait, a lasting recovery and a timeout: 3 + 5 + 2 s.
TEST(OutageRules, MissedSlotsBreakTheProofWhereARecoveryFitsIntoThem) {
  const auto lower_ms = [](const char* slots) {
    return ToldRun().probe(slots).fault(20).outages().longest().lower_ms;
  };
  EXPECT_EQ(lower_ms("20. 5x 9m 3x 10."), 15'750);
  EXPECT_EQ(lower_ms("20. 5x 10m 3x 10."), 3'750);
  EXPECT_EQ(lower_ms("20. 5x 10m 8x 10."), 6'750);
  EXPECT_EQ(lower_ms("20. 1x 1m 3x 10h 3x 10."), 16'750) << "the probe waited for an answer";
}

TEST(OutageRules, APageThatIsKeptWaitingProvesThatUploadsStillFail) {
  ToldRun run;
  run.probe("20. 1t 10h 15.").probe("20. 5x", "http.get").fault(20);
  run.out.history.sources[run.out.source("webdav.write.between")].kind = kBetweenSlots;
  for (int at_s = 25; at_s < 46; ++at_s)
    run.out.sample(run.out.source("http.get"), seconds_ns(at_s),
                   seconds_ns(std::max(30.0 - at_s, 0.25)), Outcome::ok);
  EXPECT_EQ(first_outage(run).ended_after, seconds_ns(28));
}

TEST(OutageRules, APageThatFailsOnlyLaterProvesNothingAboutUploads) {
  ToldRun run;
  run.probe("20. 1t 10h 15.").probe("25. 3x 18.", "http.get").fault(20);
  run.out.history.sources[run.out.source("webdav.write.between")].kind = kBetweenSlots;
  EXPECT_EQ(first_outage(run).lower_ns(), 0);
}

TEST(OutageRules, OneRequestIsEvidence) {
  EXPECT_EQ(ToldRun().probe("20. 1x").fault(20).outages().all.size(), 1U);
}

TEST(OutageRules, ProbesThatFailInTurnMakeOneOutage) {
  ToldRun run;
  run.probe("20. 10x 14.").probe("27. 15x 2.", "http.get").fault(20);
  const Outage outage = first_outage(run);
  EXPECT_EQ(outage.began_after, seconds_ns(20));
  EXPECT_EQ(outage.last_bad->started, seconds_ns(41));
  EXPECT_TRUE(outage.answers_at_end);
}

TEST(OutageRules, OneProbesBreakNeitherAddsToAnothersProofNorTakesFromIt) {
  const auto lower_ms = [](const char* page) {
    return ToldRun()
        .probe("20. 10x 40.")
        .probe(page, "http.get")
        .fault(20)
        .outages()
        .longest()
        .lower_ms;
  };
  EXPECT_EQ(lower_ms("27. 1x 12m 15x 10."), 13'750);
  EXPECT_EQ(lower_ms("27. 1x 12m 1x 10."), 8'750);
}

TEST(OutageRules, UsersAreBackWhenEveryProbeIsServed) {
  ToldRun run;
  const Outage outage =
      first_outage(run.probe("20. 1t 9h 15.").probe("12. 16x 20.", "http.get").fault(12));
  EXPECT_EQ(outage.ended_by, seconds_ns(30.25));
  EXPECT_EQ(outage.first_good->started, seconds_ns(30));
}

TEST(OutageRules, OtherProbesSayWhatASingleFailureWas) {
  const auto seen = [](const char* writes, const char* other, const char* its_slots) {
    return ToldRun().probe(writes).probe(its_slots, other).fault(20).outages().all.at(0);
  };
  EXPECT_EQ(seen("20. 1t 14h 15.", "http.get", "20. 15x 15.").kind, OutageKind::down);
  EXPECT_EQ(seen("20. 1t 14h 15.", "http.get", "50.").kind, OutageKind::slow);
  EXPECT_EQ(seen("20. 1x 15.", "http.get", "").kind, OutageKind::down);
  EXPECT_EQ(seen("20. 1x 15.", "http.get", "36.").kind, OutageKind::intermittent);
  EXPECT_EQ(seen("20. 1x 15.", "webdav.read", "36.").affected, Affected::uploads);
}

TEST(OutageRules, AnOutageFollowsTheFailbackOfItsOwnFault) {
  ToldRun run;
  run.probe("72. 3x 10.").fault(20, 25).fault(50, 55);
  run.event(30, kinds::kOperatorRestore, R"({"step":"a","state":"begin"})");
  run.event(70, kinds::kOperatorRestore, R"({"step":"b","state":"begin"})");
  EXPECT_EQ(run.outages().of_failback().followed_at, seconds_ns(70));
}

TEST(OutageRules, OurOwnLoadBeginsWithTheInspectionOrAfterTheBaseline) {
  ToldRun inspected;
  inspected.probe("40. 3x 10.").fault(20, 25).event(40.25, kinds::kPhase, R"({"phase":"verify"})");
  EXPECT_EQ(inspected.outages().all.at(0).followed, OutageOrigin::own_load);
  ToldRun loaded;
  loaded.scenario.household.emplace();
  loaded.probe("5. 1x 20. 3x 10.").event(20, kinds::kBaseline, R"({"ok":true})");
  EXPECT_THAT(pluck(loaded.outages().all, &RtoMeasurement::followed),
              testing::ElementsAre(OutageOrigin::nothing, OutageOrigin::own_load));
}

TEST(OutageRules, AResyncIsBlamedOnlyAfterTheFault) {
  const auto second_follows = [](double undo_s, double synced_s) {
    ToldRun run;
    run.probe("20. 3x 17. 3x 40.").fault(20, undo_s);
    run.out.drbd_peer("mirror", 30, "SyncSource", "Inconsistent");
    run.out.drbd_peer("mirror", synced_s, "Established", "UpToDate");
    return run.outages().all.at(1).followed;
  };
  EXPECT_EQ(second_follows(70, 50), OutageOrigin::fault);
  EXPECT_EQ(second_follows(25, 40), OutageOrigin::resync);
  EXPECT_EQ(second_follows(25, 39), OutageOrigin::undo);
}

TEST(OutageRules, WithoutAnOutageNobodyHadToHelp) {
  EXPECT_EQ(ToldRun().probe("40.").fault(20, 25).outages().none.recovered_by, RecoveredBy::itself);
}

TEST(OutageRules, AFailbackIsFreeOnlyIfUsersWereServedWhenItBegan) {
  const auto cost_ms = [](double begins_s) {
    ToldRun run;
    run.probe("20. 8x 20.").fault(20, 25);
    const CheckContext seen =
        run.event(begins_s, kinds::kOperatorRestore, R"({"state":"begin"})").context();
    return failback_outage(seen.outages, seen.history, seen.facts).value().upper_ms;
  };
  EXPECT_EQ(cost_ms(40), 0);
  EXPECT_EQ(cost_ms(28.25), 0);
  EXPECT_EQ(cost_ms(26), std::nullopt);
  EXPECT_EQ(cost_ms(47.25), std::nullopt) << "no request ended after it";
}

TEST(OutageRules, NobodyHasToWatchTheFailbackBetweenTwoTries) {
  ToldRun run;
  run.probe("20. 3x 12. 12m 30.").fault(20, 25).fault(55, 60);
  run.event(30, kinds::kOperatorRestore, R"({"state":"begin"})");
  EXPECT_EQ(run.event(1, kinds::kSeries, R"({"steps":2})").outages().unseen_ms, 0);
}

TEST(OutageRules, OnlyASoakNeedsALimitToBeJudged) {
  ToldRun run;
  run.scenario.expect.rto_max.reset();
  EXPECT_TRUE(kRto.applies(run.cluster, run.scenario));
  run.scenario.soak.emplace();
  EXPECT_FALSE(kRto.applies(run.cluster, run.scenario));
}

TEST(OutageRules, ARehearsalsFirstSilenceCountsToo) {
  ToldRun run;
  run.scenario.faults.front().fault = "drbd.rehearse";
  run.scenario.expect.rto_max = 0s;
  EXPECT_EQ(run.probe("1. 5h 30.").fault(0, 10).verdict(kRto), Verdict::unknown);
}

TEST(OutageRules, AnUnknownVerdictSaysWhatIsMissing) {
  EXPECT_EQ(ToldRun().probe("20m 3x 20.").fault(10, 15).judge(kRto).message.id,
            Msg::rto_no_good_before);
  EXPECT_THAT(ToldRun().probe("20. 3x").fault(20).judge(kRto).message.english(),
              testing::EndsWith("limit 10.0 s"));
  ToldRun run;
  EXPECT_EQ(run.probe("20. 3x 10m 10.").fault(20, 25).judge(kRto).message.id, Msg::rto_inside);
  run.out.history.blind.push_back({seconds_ns(23), seconds_ns(33)});
  EXPECT_EQ(run.judge(kRto).message.id, Msg::rto_inside_blind);
}

}  // namespace
}  // namespace ernstfall::outage_testing
