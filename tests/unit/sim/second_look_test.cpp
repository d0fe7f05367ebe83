// second_look_test: `check`, runs and `heal` blame the cluster only if a node fails too.
#include <gmock/gmock.h>

#include "harness/commands/check/check_until_fit.h"
#include "harness/foundation/lang/stored.h"
#include "tests/sim/simulation.h"

namespace ernstfall::sim::second_look_test {
namespace {

using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using Reply = mocks::HttpServer::Answer;
using Change = std::function<void(Simulation&)>;

const Reply kDropped{.fault = Reply::Fault::hang};

Users users_in(const Text& text) {
  return users_named_in(text).value_or(UsersState{Users::served}).state;
}

void lose_own_line(Simulation& simulation, Nanos lasts) {
  simulation.world.mishaps.line_down_until = steady_now() + lasts;
}

TEST(SecondLook, CheckAndARefusedRunNameTheSameState) {
  const std::vector<std::pair<Users, Change>> cases{
      {Users::served, [](Simulation&) {}},
      {Users::cut_off, [](Simulation& one) { one.model.prod.serves_from.reset(); }},
      {Users::cut_off, [](Simulation& one) { one.model.power(one.model.prod, false); }},
      {Users::only_this_machine, [](Simulation& one) { one.model.ban = Reply{403}; }},
      {Users::only_this_machine, [](Simulation& one) { one.model.ban = Reply{429}; }},
      {Users::only_this_machine, [](Simulation& one) { one.model.ban = kDropped; }},
      {Users::only_this_machine, [](Simulation& one) { one.model.prod.locks_harness_out = true; }},
      {Users::unknown, [](Simulation& one) { lose_own_line(one, 24h); }},
      {Users::unknown, [](Simulation&) { ::setenv("SIMULATED_PASSWORD", "old", 1); }}};
  for (std::size_t i = 0; i < cases.size(); ++i)
    in_simulated_time(1, [&] {
      SCOPED_TRACE(i);
      const auto& [expected, change] = cases[i];
      Simulation simulation;
      change(simulation);
      const Situation now =
          check_until_fit(simulation.cluster, {}, {}, {}, simulation.world).value().situation;
      EXPECT_EQ(now.users.state, expected) << now.users.why;
      if (expected == Users::served) return;
      EXPECT_EQ(now.procedures.empty() || now.state.is_out_of_sight, expected != Users::cut_off);
      const auto made = run_once(simulation.cluster, simulation.scenario("disconnect-drbd"),
                                 simulation.request(), {});
      ASSERT_FALSE(made);
      EXPECT_EQ(users_in(message_of(made.error())), expected) << made.error().what;
    });
}

TEST(SecondLook, ABanThatBeginsDuringTheFaultGetsNoRepairAndNoVerdict) {
  for (const Reply& ban : {Reply{403}, kDropped})
    in_simulated_time(1, [&] {
      Simulation simulation({.writeback = 0s});
      simulation.at("hold", 2s, [&] { simulation.model.ban = ban; });
      const RunReport report = simulation.run(simulation.scenario("disconnect-drbd")).value();
      EXPECT_EQ(report.verdict, RunVerdict::inconclusive) << report.why;
      EXPECT_EQ(users_in(report.aborted), Users::only_this_machine) << report.aborted;
      EXPECT_FALSE(report.rto.outage_observed);
      EXPECT_THAT(report.aftermath.repairs, IsEmpty());
      EXPECT_THAT(simulation.world.told, IsEmpty());
    });
}

TEST(SecondLook, ABanThatEndsBeforeTheFaultIsNoOutage) {
  in_simulated_time(1, [] {
    Simulation simulation({.writeback = 0s});
    simulation.at("hold", 1s, [&] { simulation.model.ban = Reply{403}; });
    simulation.at("hold", 9s, [&] { simulation.model.ban.reset(); });
    const RunReport report = simulation.run(simulation.scenario("disconnect-drbd")).value();
    EXPECT_EQ(report.verdict, RunVerdict::inconclusive) << report.why;
    EXPECT_FALSE(report.rto.outage_observed);
  });
}

TEST(SecondLook, ARealOutageIsRepairedWithoutCurlAndBehindABan) {
  for (const bool has_curl : {false, true})
    in_simulated_time(1, [&] {
      Simulation simulation({.writeback = 0s});
      Model& model = simulation.model;
      for (Machine* node : {&model.prod, &model.mirror, &model.load}) node->has_curl = has_curl;
      simulation.at("hold", 1s, [&] {
        model.prod.serves_from.reset();
        if (has_curl) model.ban = Reply{429};
      });
      const RunReport report = simulation.run(simulation.scenario("disconnect-drbd")).value();
      EXPECT_THAT(report.aftermath.repairs, Not(IsEmpty()));
      EXPECT_NE(model.server(), nullptr);
      EXPECT_THAT(simulation.world.told, IsEmpty());
    });
}

TEST(SecondLook, MaintenanceAfterAFaultIsToldAndNotRepaired) {
  in_simulated_time(1, [] {
    Simulation simulation({.writeback = 0s});
    simulation.at("hold", 1s, [&] {
      simulation.model.in_front = [](const Write& request) {
        return request.target == "/status.php"
                   ? Reply{200, R"({"installed":true,"maintenance":true})"}
                   : Reply{503};
      };
    });
    const RunReport report = simulation.run(simulation.scenario("disconnect-drbd")).value();
    EXPECT_THAT(report.aftermath.repairs, IsEmpty());
    EXPECT_THAT(simulation.world.told, testing::ElementsAre(HasSubstr("maintenance")));
  });
}

TEST(SecondLook, AnOutageBehindOurOwnDeadLineIsRepairedWhenThatIsBack) {
  in_simulated_time(1, [] {
    Simulation simulation({.writeback = 0s});
    simulation.at("settle", 0s, [&] {
      simulation.model.prod.serves_from.reset();
      lose_own_line(simulation, 2h);
    });
    const RunReport report = simulation.run(simulation.scenario("disconnect-drbd")).value();
    EXPECT_THAT(report.aftermath.emergency.english(), IsEmpty());
    simulation.wait_for_keepers();
    EXPECT_THAT(simulation.model.leftovers(), IsEmpty());
  });
}

TEST(SecondLook, OurOwnLineDyingInTheBaselineIsNotTheClustersFault) {
  in_simulated_time(1, [] {
    Simulation simulation;
    simulation.at("baseline", 2s, [&] { lose_own_line(simulation, 50s); });
    const RunReport report = simulation.run(simulation.scenario("disconnect-drbd")).value();
    EXPECT_EQ(users_in(report.aborted), Users::unknown) << report.aborted;
    EXPECT_THAT(report.aborted.english(), HasSubstr("its own link"));
  });
}

}  // namespace
}  // namespace ernstfall::sim::second_look_test
