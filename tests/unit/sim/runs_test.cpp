// runs_test: single runs whose course is known, and the model beside recorded runs of real DRBD.
#include <gmock/gmock.h>

#include "harness/analysis/verdict/drbd_timeline.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/process/process.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim {
namespace {

using ::testing::IsEmpty;

TEST(SimulatedRun, TheFailbackWaitsForAResyncOf48Minutes) {
  in_simulated_time(1, [] {
    Simulation simulation({.crash_resync = 48min});
    const RunReport report = simulation.run(simulation.scenario("kill-prod-attended")).value();
    EXPECT_EQ(report.rto.recovered_by, RecoveredBy::operator_steps);
    EXPECT_EQ(report.aborted, "");
    EXPECT_GT(simulation.phases.at("restore") - simulation.phases.at("settle"), 47min);
    EXPECT_NEAR(report.rto.redundancy_ms.value().upper, 49 * 60e3, 30e3);
    EXPECT_THAT(simulation.model.leftovers(), IsEmpty());
  });
}

TEST(SimulatedRun, AnOutageIsMeasuredWithinTwoProbePeriods) {
  in_simulated_time(1, [] {
    Simulation simulation;
    const RtoResult rto = simulation.run(simulation.scenario("kill-service")).value().rto;
    const Model::Outage truth = simulation.model.outages.at(0);
    EXPECT_LE(rto.lower_ms, to_ms((truth.until - truth.from).count()));
    EXPECT_GE(rto.upper_ms, to_ms((truth.until - truth.from).count()));
    const double round_trip_ms = to_ms(simulation.world.mishaps.round_trip.count());
    EXPECT_LE(*rto.upper_ms - *rto.lower_ms, 2 * (rto.probe_period_ms + round_trip_ms));
  });
}

TEST(SimulatedRun, OneFailedRequestRepeatsTheBaselineAndMoreAreNamed) {
  for (const int failures : {1, 2})
    in_simulated_time(1, [failures] {
      Simulation simulation;
      int left = 0;
      simulation.at("baseline", 60s, [&] { left = failures; });
      simulation.model.in_front = [&left](const Write&) {
        return left-- > 0 ? std::optional(mocks::HttpServer::Answer{502}) : std::nullopt;
      };
      Scenario scenario = simulation.scenario("kill-service");
      scenario.baseline = 70s;
      scenario.loads.clear();
      const std::string aborted = simulation.run(scenario).value().aborted.english();
      EXPECT_THAT(aborted, ::testing::MatchesRegex(failures == 1 ? "" : ".*502.*"));
    });
}

// No other probe would make the folder again.
TEST(SimulatedRun, APowerCutThatTakesTheRunsOwnFolderDoesNotLengthenTheOutage) {
  for (const std::string probe : {"webdav.write", "webdav.read", "tus.upload"})
    in_simulated_time(1, [&probe] {
      Simulation simulation;
      const RunReport report =
          simulation
              .run(simulation.scenario(
                  "cut",
                  "faults: [{fault: node.power-off, on: prod, hold: 5s}]\nprobes: [{probe: " +
                      probe + ", rate: 2Hz}, {probe: drbd.state, on: \"*\"}]"))
              .value();
      const Model::Outage truth = simulation.model.outages.at(0);
      EXPECT_EQ(report.verdict, RunVerdict::pass) << probe << ": " << report.why.english();
      EXPECT_LE(report.rto.lower_ms, to_ms((truth.until - truth.from).count())) << probe;
    });
}

// What mirror's DRBD went through, without the states that lasted less than `lasting`.
std::vector<std::string> states_of_mirror(const std::filesystem::path& run, Nanos lasting) {
  const History history = read_history(run / "history").value();
  const DrbdTimeline drbd =
      fold_drbd(history, load_cluster(run / "cluster.yaml").value(), read_facts(history));
  const auto& seen = std::ranges::find(drbd.nodes, "mirror", &DrbdNodeTimeline::node)->stream;
  std::vector<std::string> states;
  for (std::size_t i = 0; i < seen.size(); ++i)
    if (i + 1 == seen.size() || seen[i + 1].at - seen[i].at > lasting.count())
      states.push_back(seen[i].state.summary());
  states.erase(std::unique(states.begin(), states.end()), states.end());
  return states;
}

TEST(SimulatedDrbd, GoesThroughTheStatesOfRecordedRuns) {
  const testing_support::TempFolder recorded;
  ProcessSpec unpack;
  unpack.argv = {"tar", "-xJf", "tests/golden/releases/2dfb1ce.tar.xz", "-C", recorded.path()};
  ASSERT_TRUE(run_process_ok(unpack, Deadline::after(60s), {}));
  for (const std::string name : {"kill-prod", "kill-prod-attended"})
    in_simulated_time(1, [&] {
      Simulation simulation;
      simulation.world.mishaps.round_trip = 200ms;  // as slow as a command on the lab
      simulation.run(simulation.scenario(name));
      EXPECT_EQ(states_of_mirror(simulation.last_run, 100ms),
                states_of_mirror(recorded.path() / "runs" / name, 100ms));
    });
}

// 0.2Hz is what a slow service gets, and 20 writes then outlast the usual wait for a steady state.
TEST(SimulatedRun, WaitsUntilASlowLedgerCanShowALoss) {
  in_simulated_time(1, [] {
    Simulation simulation;
    Scenario scenario = simulation.scenario("isolate-mirror");
    scenario.loads = {{.rate_hz = 0.2, .rate_fixed = true}};
    const std::optional<RunReport> report = simulation.run(scenario);
    ASSERT_TRUE(report);
    const CheckResult* rpo = find_by(report->checks, &CheckResult::name, "rpo");
    ASSERT_NE(rpo, nullptr);
    EXPECT_EQ(rpo->verdict, Verdict::pass) << rpo->message.english();
  });
}

}  // namespace
}  // namespace ernstfall::sim
