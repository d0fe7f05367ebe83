// slow_service_test: a service that pays a password hash for each request is measured finely, and is
// not kept down by the measuring.
#include <gmock/gmock.h>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/foundation/core/lists.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim {
namespace {

// The shipped power cut with a runbook, with the timeout that such a service needs.
RunReport fail_over(Simulation& simulation) {
  simulation.world.mishaps.round_trip = 50ms;
  simulation.cluster.service->timeout = 8s;
  return simulation.run(simulation.scenario("kill-prod-attended")).value();
}

double true_outage_ms(const Model& model) {
  const Model::Outage& outage = model.outages.at(0);
  return to_ms((outage.until - outage.from + model.traits.slow->warm_up).count());
}

const Milestone& end_of_outage(const RunReport& report) {
  return *report.recovery.seen(step::kAnswers);
}

TEST(SlowService, ItsStatusPageKeepsItsRateAndTheRunIsPreparedSoon) {
  in_simulated_time(1, [] {
    Simulation simulation({.slow = SlowService{}});
    const SteadyTime begun = steady_now();
    const RunReport report = fail_over(simulation);
    EXPECT_EQ(find_by(report.probes, &ProbeSummary::name, "http.get")->period_ms, 200);
    EXPECT_GT(report.rto.probe_period_ms, 3000);
    EXPECT_LT(to_ms((simulation.phases.at("baseline") - begun).count()), 55'000);
    EXPECT_EQ(report.rpo.unaudited, 0U);
  });
}

TEST(SlowService, ItsBaselineHasAllTheAnswersThatTheChecksNeed) {
  for (const Nanos hash : {800ms, 1000ms, 1300ms, 1600ms})
    in_simulated_time(1, [hash] {
      Simulation simulation({.slow = SlowService{hash}});
      simulation.cluster.service->timeout = 8s;
      const RunReport report = simulation.run(simulation.scenario("kill-prod-attended")).value();
      EXPECT_THAT(find_by(report.checks, &CheckResult::name, "availability")->message.english(),
                  testing::Not(testing::HasSubstr("answers before the fault")));
    });
}

TEST(SlowService, TheEndOfItsOutageIsKnownWithinTwoSeconds) {
  enum class Requests { refused, swallowed, held };
  for (const Requests are : {Requests::refused, Requests::swallowed, Requests::held})
    for (const Nanos start : {3000ms, 4700ms, 6100ms, 9900ms})
      in_simulated_time(1, [are, start] {
        SCOPED_TRACE(fmt::format("kind {}, start {} ms", static_cast<int>(are), start / 1ms));
        Simulation simulation({.service_start = start,
                               .ingress_waits = are == Requests::held,
                               .slow = SlowService{},
                               .dead_node_swallows = are == Requests::swallowed});
        const RunReport report = fail_over(simulation);
        const Milestone& end = end_of_outage(report);
        // An ingress that holds requests hands them over together, and they share the processor.
        const double known_within_ms = are == Requests::held ? 4000 : 2000;
        EXPECT_LE(to_ms(end.upper - end.lower), known_within_ms);
        const double truth_ms = true_outage_ms(simulation.model);
        EXPECT_LE(report.rto.lower_ms.value(), truth_ms);
        EXPECT_GE(report.rto.upper_ms.value(), truth_ms);
        EXPECT_LE(report.rto.upper_ms.value(), truth_ms + known_within_ms);
        EXPECT_GE(report.rto.lower_ms.value(), truth_ms - 2000);
      });
}

TEST(SlowService, OurRequestsDoNotKeepItFromWarmingUp) {
  for (const Nanos start : {3000ms, 4700ms, 6100ms})
    in_simulated_time(1, [start] {
      Simulation simulation({.service_start = start, .slow = SlowService{.warm_up = 20s}});
      const RunReport report = fail_over(simulation);
      const double truth_ms = true_outage_ms(simulation.model);
      EXPECT_LE(report.rto.lower_ms.value(), truth_ms);
      EXPECT_GE(report.rto.upper_ms.value(), truth_ms);
      EXPECT_LE(report.rto.upper_ms.value(), truth_ms + 8000);
      EXPECT_LE(simulation.model.most_logins_in_warm_up, 4);
    });
}

TEST(SlowService, TheTimeAfterItsStatusPageAnsweredIsNotCalledItsStart) {
  for (const bool refuses_logins : {false, true})
    in_simulated_time(1, [refuses_logins] {
      Simulation simulation({.slow = SlowService{.warm_up = 40s}});
      simulation.model.in_front = [&](const Write& request) {
        const bool refused = refuses_logins && simulation.model.mirror.warm_up_left > 0s &&
                             !request.header("authorization").empty();
        return refused ? std::optional(mocks::HttpServer::Answer{500}) : std::nullopt;
      };
      const RunReport report = fail_over(simulation);
      const PhaseSpan& last = *find_by(report.phases, &PhaseSpan::until, &step::kAnswers);
      EXPECT_EQ(last.governed_by.id, refuses_logins ? Msg::gov_unexplained : Msg::gov_slow);
      const PhaseSpan* const page = find_by(report.phases, &PhaseSpan::until, &step::kResponds);
      ASSERT_NE(page, nullptr);
      EXPECT_EQ(page->end, last.begin);
    });
}

}  // namespace
}  // namespace ernstfall::sim
