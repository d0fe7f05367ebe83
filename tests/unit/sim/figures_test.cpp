// figures_test: a run's figures are the cluster's, or say that the test limited them.
#include <gmock/gmock.h>

#include "harness/analysis/run/to_accept.h"
#include "harness/foundation/core/lists.h"
#include "reports/render.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim {
namespace {

using ::testing::AllOf;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using Reply = mocks::HttpServer::Answer;
using Answer = std::optional<Reply>;

double length_ms(const Model::Outage& outage) {
  return to_ms((outage.until - outage.from).count());
}

Verdict verdict_of(const RunReport& report, const char* check) {
  return find_by(report.checks, &CheckResult::name, check)->verdict;
}

TEST(Figures, TheLossWindowIsThePageCachesOrALowerBound) {
  for (const bool outlasts : {true, false})
    in_simulated_time(1, [outlasts] {
      Simulation simulation({.writeback = 37s});
      Scenario scenario = simulation.scenario("kill-prod");
      scenario.outlast_page_cache = outlasts;
      const RunReport report = simulation.run(scenario).value();
      EXPECT_EQ(report.rpo.is_lower_bound, !outlasts);
      EXPECT_NEAR(report.rpo.seconds.value(), outlasts ? 37 : 11, outlasts ? 0.5 : 1.5);
      EXPECT_THAT(render(report, {Format::console}),
                  testing::ContainsRegex(outlasts ? " of [0-9,]+ \\(all from the last 3"
                                                  : " of [0-9,]+ \\(from at least the last 1"));
    });
}

TEST(Figures, TheCutComesRightAfterAnAcknowledgement) {
  for (const std::uint64_t seed : {1U, 2U, 3U})
    in_simulated_time(seed, [] {
      Simulation simulation({.writeback = 150ms});
      Scenario scenario = simulation.scenario("kill-prod");
      scenario.loads.front().rate_hz = 0.5;
      EXPECT_EQ(simulation.run(scenario).value().rpo.lost, 1U);
    });
}

TEST(Figures, AnOutageThatTheUndoEndedIsABoundWhateverTheHold) {
  for (const Nanos hold : {8s, 45s})
    in_simulated_time(1, [hold] {
      Simulation simulation;
      Scenario scenario = simulation.scenario("kill-prod");
      scenario.faults.front().hold = hold;
      const RunReport report = simulation.run(scenario).value();
      EXPECT_NEAR(report.rto.ended_by_test_ms.value(), to_ms(hold.count()), 4000);
      EXPECT_NEAR(report.rto.outage().after_test().upper_ms.value(), 23'500, 700)
          << "boot and start";
      EXPECT_TRUE(report.rto.redundancy_ms.value().ended_by_test);
      EXPECT_THAT(report.why.english(), AllOf(HasSubstr("mirror did not take over within"),
                                              Not(HasSubstr("DRBD to notice"))));
      for (const Format format : {Format::console, Format::markdown, Format::html})
        EXPECT_THAT(render(report, {format}), HasSubstr("does not recover by itself"));
      EXPECT_THAT(render(report, {Format::html}), HasSubstr("until the fault was undone"));
    });
}

TEST(Figures, TheFaultStaysUntilAFailoverButWithinTheOwnersBudget) {
  const auto run = [](const std::string& keys, const auto& expect) {
    in_simulated_time(1, [&] {
      Simulation simulation({.takeover_after = 340s}, keys);
      expect(simulation.run(simulation.scenario("kill-prod")).value().rto);
    });
  };
  run("takeover_after: 5min", [](const RtoResult& rto) {
    EXPECT_EQ(rto.recovered_by, RecoveredBy::itself);
    EXPECT_NEAR(rto.upper_ms.value(), 343'500, 1000);
  });
  run("takeover_after: 5min\nguards: {outage_max: 2min}",
      [](const RtoResult& rto) { EXPECT_NEAR(rto.ended_by_test_ms.value(), 120'000, 4000); });
  run("", [](const RtoResult& rto) { EXPECT_NEAR(rto.ended_by_test_ms.value(), 45'000, 4000); });
}

TEST(Figures, AFailoverThatHasBegunIsAwaitedWhoeverBeganIt) {
  in_simulated_time(1, [] {
    Simulation simulation({.service_start = 80s, .takeover_after = 20s});
    EXPECT_EQ(simulation.run(simulation.scenario("kill-prod")).value().rto.recovered_by,
              RecoveredBy::itself);
  });
}

TEST(Figures, TheFailbackIsAnOutageOfItsOwn) {
  in_simulated_time(1, [] {
    Simulation simulation({.service_start = 9s});
    const RtoResult rto = simulation.run(simulation.scenario("kill-prod-attended")).value().rto;
    EXPECT_EQ(rto.reaction_ms, 15'000);
    EXPECT_LE(rto.failback.value().lower_ms, length_ms(simulation.model.outages.at(1)));
    EXPECT_NEAR(rto.failback.value().upper_ms.value(), length_ms(simulation.model.outages.at(1)),
                1000);
  });
}

TEST(Figures, AFailedRunbookIsNamedAndTakenBackAtOnce) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.cluster.runbook->steps[1] = simulation.cluster.runbook->steps[2];  // no mount
    const RunReport report = simulation.run(simulation.scenario("kill-prod-attended")).value();
    EXPECT_THAT(report.why.english(), HasSubstr(R"(The runbook failed at "start" on mirror)"));
    EXPECT_LT(length_ms(simulation.model.outages.at(0)), 100'000);
    EXPECT_THAT(simulation.model.leftovers(), IsEmpty());
  });
}

TEST(Undo, WaitsForABootingNodeThatLetsOnlyRootIn) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.world.mishaps.no_login_after_boot = 10s;
    EXPECT_NE(simulation.run(simulation.scenario("kill-prod")).value().verdict, RunVerdict::dirty);
    EXPECT_THAT(simulation.model.leftovers(), IsEmpty());
  });
}

TEST(Observer, ADropOrStallOfItsOwnLineIsNoOutage) {
  for (const bool stalls : {false, true})
    in_simulated_time(1, [stalls] {
      Simulation simulation;
      simulation.world.mishaps.line_stalls = stalls;
      simulation.at("hold", 5s,
                    [&] { simulation.world.mishaps.line_down_until = steady_now() + 13s; });
      const RunReport report = simulation.run(simulation.scenario("disconnect-drbd")).value();
      EXPECT_EQ(report.verdict, RunVerdict::inconclusive);
      EXPECT_FALSE(report.rto.outage_observed);
      EXPECT_THAT(report.why.english(), HasSubstr("its own network was probably down"));
      EXPECT_NEAR(to_ms(report.blind.at(0).until - report.blind.at(0).from), 13'500, 1000);
    });
}

TEST(Observer, BacksOffAtARateLimitAndNamesIt) {
  in_simulated_time(1, [] {
    Simulation simulation;
    SteadyTime next_free;
    int turned_away = 0;
    simulation.model.in_front = [&](const Write&) -> Answer {
      if (!simulation.phases.contains("hold")) return {};
      next_free = std::max(next_free, steady_now() - 1s);
      if (next_free > steady_now()) return ++turned_away, Answer(Reply{429});
      next_free += 250ms;
      return {};
    };
    const RunReport report = simulation.run(simulation.scenario("disconnect-drbd")).value();
    EXPECT_EQ(report.verdict, RunVerdict::inconclusive);
    EXPECT_THAT(report.why.english(), HasSubstr("HTTP 429, a rate limit or a ban"));
    EXPECT_FALSE(report.rto.outage_observed);
    EXPECT_EQ(report.rpo.unaudited, 0U);
    EXPECT_LT(turned_away, 100);
  });
}

TEST(Observer, ABanIsNoReasonToRestartTheService) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.model.in_front = [&](const Write&) {
      return simulation.phases.contains("hold") ? Answer(Reply{403, "", {}, {"Retry-After: 30"}})
                                                : Answer();
    };
    const RunReport report = simulation.run(simulation.scenario("disconnect-drbd")).value();
    EXPECT_EQ(report.verdict, RunVerdict::inconclusive) << report.why.english();
    EXPECT_THAT(report.aftermath.repairs, IsEmpty());
  });
}

TEST(Observer, TriesARefusedPasswordThreeTimes) {
  in_simulated_time(1, [] {
    Simulation simulation;
    int logins = 0;
    simulation.model.in_front = [&](const Write& request) {
      return request.header("authorization").empty() ? Answer() : (++logins, Answer(Reply{401}));
    };
    EXPECT_FALSE(simulation.run(simulation.scenario("kill-prod")));
    EXPECT_EQ(logins, 3);
    EXPECT_THAT(simulation.refusal, HasSubstr("check the credentials"));
  });
}

TEST(BrokenFiles, FailByTheirOwnNameAndOnlyTheLatestAreKept) {
  in_simulated_time(1, [] {
    Simulation simulation({.writeback = 0s});
    std::size_t kept = 0;
    for (const auto& [status, words] :
         {std::pair{425, "1 stuck in processing"}, {200, "1 empty"}}) {
      simulation.model.in_front = [answer = status](const Write& request) {
        return request.method == "GET" && request.target.ends_with("/ledger.webdav-7")
                   ? Answer(Reply{answer})
                   : Answer();
      };
      const RunReport report = simulation.run(simulation.scenario("disconnect-drbd")).value();
      EXPECT_EQ(verdict_of(report, "broken-files"), Verdict::fail);
      EXPECT_EQ(to_accept(report, "2026-11-23").value().lost_max, 2U) << "the same limit applies";
      EXPECT_EQ(report.cluster_class, ClusterClass::backup_like);
      EXPECT_THAT(report.why.english(), HasSubstr(words));
      EXPECT_THAT(render(report, {Format::console}), HasSubstr("--resume"));
      const mocks::FakeWebdav& files = *simulation.model.prod.files;
      EXPECT_TRUE(files.content(report.rpo.kept_in + "/ledger.webdav-7"));
      EXPECT_TRUE(kept == 0 || files.files() < kept * 3 / 2);
      kept = files.files();
    }
  });
}

}  // namespace
}  // namespace ernstfall::sim
