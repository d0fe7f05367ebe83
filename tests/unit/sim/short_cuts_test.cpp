// short_cuts_test: the sweeps of the Primary and the third member, and a service off its volume.
#include <gmock/gmock.h>

#include "harness/foundation/core/lists.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim::short_cuts_test {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;

// `harm` follows every cut of more than 7 s. DRBD stays connected, because the model has no quorum.
class Cuts : public Simulation {
 public:
  explicit Cuts(const std::function<void(Model&)>& harm)
      : Simulation({.peer_timeout = 60s, .writeback = 0s}) {
    cluster.runbook.value().restore_after_takeover = true;
    model.after_drop = [this, harm](Nanos lasted) {
      if (lasted > 7s) harm(model);
    };
  }
  RunReport sweep(const std::string& name = "sweep-prod") { return run(scenario(name)).value(); }
};

void hand_over(Model& model) {
  model.prod.serves_from.reset();
  model.unmount(model.prod);
  model.demote(model.prod);
  model.step();
  model.promote(model.mirror, false);
  model.mount(model.mirror);
  model.start_service(model.mirror);
}

void lose_volume(Model& model) {
  model.prod.is_off_volume = true;
}

TEST(SimulatedCuts, FailsBackAfterEachTakeoverAndDoesNotJudgeThat) {
  in_simulated_time(1, [] {
    Cuts cuts([](Model& model) {
      model.traits.service_start = 3s;
      hand_over(model);
      model.traits.service_start = 60s;  // of the failback, and above the scenario's limit
    });
    Scenario scenario = cuts.scenario("sweep-prod");
    scenario.expect.rto_max = 40s;
    const RunReport report = cuts.run(scenario).value();
    EXPECT_EQ(report.verdict, RunVerdict::pass) << report.why.english();
    ASSERT_EQ(report.impacts.size(), 12U);
    for (const Impact& step : report.impacts) {
      EXPECT_EQ(step.server, "prod");
      EXPECT_EQ(step.taken_over_by, step.length_ms > 7e3 ? "mirror" : "");
      EXPECT_LT(step.uploads.upper_ms.value(), step.length_ms.value() + 6e3);
    }
    EXPECT_GT(report.rto.lower_ms, 25e3) << "the longest cut comes after the first failback";
    EXPECT_GT(report.rto.failback.value().lower_ms, 55e3);
    EXPECT_THAT(cuts.model.leftovers(), IsEmpty());
  });
}

TEST(SimulatedCuts, AFailbackThatFailsEndsTheSweepAndIsTakenAgain) {
  in_simulated_time(1, [] {
    Cuts cuts(hand_over);
    bool has_failed = false;
    cuts.model.own_script = [&](const Machine&, const std::string& order, const Argv&) {
      const bool fails = order.starts_with("mount ") && !std::exchange(has_failed, true);
      return fails ? std::optional(ExecResult{1, "", "", "planted"}) : std::nullopt;
    };
    const RunReport report = cuts.sweep();
    EXPECT_EQ(report.series.ended_because.id, Msg::rec_series_no_failback);
    EXPECT_EQ(report.verdict, RunVerdict::inconclusive);
    EXPECT_THAT(cuts.model.leftovers(), IsEmpty());
  });
}

TEST(SimulatedCuts, AServiceThatStaysDownEndsTheSweep) {
  in_simulated_time(1, [] {
    Cuts cuts([](Model& model) { model.prod.serves_from.reset(); });
    const RunReport report = cuts.sweep();
    EXPECT_EQ(report.verdict, RunVerdict::violated);
    EXPECT_EQ(report.impacts.size(), 3U);
    EXPECT_THAT(report.why.english(), HasSubstr("did not get over net.drop on prod for 11.0 s"));
    EXPECT_THAT(cuts.model.leftovers(), IsEmpty());
  });
}

TEST(SimulatedCuts, AServiceThatAnswersOffItsVolumeIsNamedAndRepaired) {
  in_simulated_time(1, [] {
    Cuts cuts(lose_volume);
    const RunReport report = cuts.sweep();
    EXPECT_EQ(report.verdict, RunVerdict::violated);
    EXPECT_EQ(report.impacts.size(), 3U);
    EXPECT_THAT(
        report.why.english(),
        testing::StartsWith("The service ran off its volume: on prod, its /data lay on /dev/vda1"));
    EXPECT_FALSE(cuts.model.prod.is_off_volume);
  });
}

TEST(SimulatedCuts, WithoutARepairTheRunStaysDirtyUntilTheVolumeIsBack) {
  in_simulated_time(1, [] {
    Cuts cuts(lose_volume);
    cuts.cluster.runbook.value().repair.clear();
    EXPECT_EQ(cuts.sweep().verdict, RunVerdict::dirty);
    EXPECT_FALSE(cuts.heal(cuts.last_run).value().clean());
    cuts.model.prod.is_off_volume = false;
    EXPECT_TRUE(cuts.heal(cuts.last_run).value().clean());
  });
}

TEST(SimulatedCuts, NoFaultHitsAServiceThatIsOffItsVolumeAlready) {
  in_simulated_time(1, [] {
    Cuts cuts(lose_volume);
    lose_volume(cuts.model);
    const RunReport report = cuts.sweep();
    EXPECT_EQ(report.verdict, RunVerdict::violated);
    EXPECT_THAT(report.faults, IsEmpty());
  });
}

TEST(SimulatedCuts, TheThirdMembersCutsMustLeaveTheServerAlone) {
  for (const bool moves : {false, true})
    in_simulated_time(1, [moves] {
      Cuts cuts([moves](Model& model) {
        if (moves) hand_over(model);
      });
      const RunReport report = cuts.sweep("sweep-third-member");
      EXPECT_EQ(report.verdict, moves ? RunVerdict::violated : RunVerdict::pass)
          << report.why.english();
      EXPECT_EQ(report.impacts.size(), moves ? 3U : 12U);
      EXPECT_EQ(report.impacts.at(0).node, "load");
    });
}

}  // namespace
}  // namespace ernstfall::sim::short_cuts_test
