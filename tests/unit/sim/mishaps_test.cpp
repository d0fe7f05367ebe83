// mishaps_test: a protected power cut that goes wrong, as a user and the owner see it.
#include <gmock/gmock.h>

#include "harness/analysis/table/load.h"
#include "harness/commands/launch/catalogue.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/lists.h"
#include "reports/render.h"
#include "tests/sim/user_oracle.h"

namespace ernstfall::sim::mishaps_test {
namespace {

using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;
using ::testing::Not;
using News = OwnerNews::Kind;

class InUse : public Simulation {
 public:
  explicit InUse(Traits traits = {}, const std::string& more = "")
      : Simulation(std::move(traits), more) {
    cluster.guards.lose_unflushed_writes = false;
    model.let_user_work();
  }
  // Calls `event` at the first order that begins like this.
  void on(const std::string& wanted, const std::function<void()>& event) {
    world.on_order = [wanted, event, earlier = world.on_order, is_due = true](
                         const Machine& machine, const std::string& order) mutable {
      earlier(machine, order);
      if (order.starts_with(wanted) && std::exchange(is_due, false)) event();
    };
  }
  void cut_power(const std::string& name = "kill-prod") {
    Scenario quick = scenario(name);
    quick.outlast_page_cache = false;
    run(quick);
    wait_for_keepers();
    judge_user(*this, had_free_hand(*this));
  }
  RunReport report() const { return load_report(last_run, catalogue()).value(); }
  std::string page() const {
    return join(words_of(replace_all(render(report(), {}), "\n", " ")), " ");
  }
  Nanos longest_outage() const {
    Nanos longest{};
    for (const Model::Outage& outage : model.outages)
      longest = std::max(longest, outage.until - outage.from);
    return longest;
  }
};

TEST(Mishaps, AnOrderWithinItsTimeTakesNoFileAfterAStopOrADeath) {
  for (const Nanos takes : {Nanos(15s), Nanos(58s)})
    for (const bool dies : {false, true})
      in_simulated_time(1, [=] {
        InUse simulation;
        simulation.world.mishaps.power_off_late_by = takes;
        simulation.on("power off", [&] {
          simulation.at("inject", 1s, [&] { dies ? simulation.kill() : simulation.stop(); });
        });
        simulation.cut_power();
        ASSERT_EQ(simulation.model.cuts.size(), 1U);
        // The model's flushes would hide a loss that real ones only make less likely.
        EXPECT_GT(simulation.model.outages.front().until, simulation.model.cuts.front().at)
            << "users were let in before the order arrived";
        EXPECT_THAT(simulation.model.user_files_missing_on(simulation.model.prod), IsEmpty());
        EXPECT_THAT(simulation.model.leftovers(), IsEmpty());
      });
}

TEST(Mishaps, ALateCutIsToldWithItsFilesInEveryPhaseAndAfterTheRun) {
  for (Nanos takes = 66s; takes < 29min; takes += takes < 2min ? 4s : takes)
    in_simulated_time(1, [takes] {
      InUse simulation;
      simulation.world.mishaps.power_off_late_by = takes;
      simulation.cut_power();
      const Model& model = simulation.model;
      // It found users still held back.
      if (model.outages.size() == 1) return;
      EXPECT_THAT(simulation.world.news_told, ElementsAre(News::late_cut, News::files_at_risk));
      EXPECT_THAT(read_file(simulation.last_run / kFilesAtRiskFile).value(), HasSubstr("/user/"));
      EXPECT_THAT(simulation.page(),
                  AllOf(HasSubstr("overdue order cut"), Not(HasSubstr("would lose")),
                        Not(HasSubstr("were protected")), Not(HasSubstr("own load"))));
      EXPECT_THAT(simulation.model.leftovers(), IsEmpty());
    });
}

TEST(Mishaps, NoRunBeginsWhileAnOrderIsOverdueUnlessTheOwnerAcceptsIt) {
  in_simulated_time(1, [] {
    InUse simulation;
    simulation.world.mishaps.power_off_late_by = 20h;
    simulation.run(simulation.scenario("kill-prod"));
    const std::filesystem::path first = simulation.last_run;
    EXPECT_FALSE(simulation.run(simulation.scenario("kill-prod")));
    EXPECT_THAT(simulation.refusal, HasSubstr("--accept"));
    ASSERT_TRUE(simulation.heal(first, "the provider has dropped it"));
    EXPECT_TRUE(simulation.run(simulation.scenario("kill-prod"))) << simulation.refusal;
  });
}

TEST(Mishaps, TwoSecondariesServeAgainOnceTheStandbyIsBack) {
  for (const Nanos away : {Nanos(4min), Nanos(3h)})
    in_simulated_time(1, [away] {
      InUse simulation({.boot_wait = 3min});
      simulation.on("power off", [&] { simulation.lose(simulation.model.mirror, away); });
      simulation.cut_power();
      ASSERT_EQ(simulation.model.server(), &simulation.model.prod);
      const SteadyTime back = simulation.model.mirror.up_at;
      EXPECT_GT(simulation.model.outages.back().until, back) << "it has promoted blindly";
      EXPECT_LT(simulation.model.outages.back().until - back, 90s);
      EXPECT_THAT(simulation.world.told,
                  ElementsAre(HasSubstr("mirror does not answer"), "served again"));
      EXPECT_THAT(simulation.page(), HasSubstr("a real failure"));
    });
}

TEST(Mishaps, NobodyChoosesASideOfASplitBrain) {
  in_simulated_time(1, [] {
    InUse simulation;
    simulation.at("hold", 1s, [&] {
      simulation.model.prod.has_new_data = simulation.model.mirror.has_new_data = true;
      simulation.model.add_unshared_writes(1s);
    });
    simulation.on("drbdadm primary", [] { ADD_FAILURE() << "it promotes"; });
    simulation.cut_power();
    EXPECT_TRUE(simulation.model.is_split());
    EXPECT_THAT(simulation.world.news_told, ElementsAre(News::cut_off));
  });
}

TEST(Mishaps, UsersWaitNoLongerThanTheBudgetForAFaultThatIsRefused) {
  for (const char* slow : {"secure_writes", "try_flush"})
    in_simulated_time(1, [slow] {
      InUse simulation({}, "guards: {outage_max: 20s}");
      simulation.world.mishaps.longest_command = 5min;
      simulation.model.own_script = [slow](const Machine&, const std::string& order, const Argv&) {
        if (order.starts_with(slow)) pass(40s);
        return std::optional<ExecResult>();
      };
      simulation.cut_power();
      EXPECT_THAT(simulation.model.cuts, IsEmpty());
      // A disk that is slow to flush shows before anybody is held back.
      EXPECT_LE(simulation.longest_outage(), slow == std::string("try_flush") ? 0s : 20s);
      EXPECT_THAT(simulation.page(),
                  AllOf(HasSubstr("protect-users"), Not(HasSubstr("lose_unflushed_writes"))));
    });
}

TEST(Mishaps, ARebootDuringTheHoldIsNoReasonToDoWithoutProtection) {
  in_simulated_time(1, [] {
    InUse simulation;
    simulation.on("secure_writes", [&] { simulation.lose(simulation.model.prod, 5s); });
    simulation.on("power off", [] { ADD_FAILURE() << "it cuts"; });
    simulation.cut_power();
    EXPECT_THAT(simulation.page(), Not(HasSubstr("lose_unflushed_writes")));
  });
}

TEST(Mishaps, ARealFailureIsNamedWithTheAdviceOfCheck) {
  in_simulated_time(1, [] {
    InUse simulation;
    simulation.at("hold", 2s, [&] { simulation.lose(simulation.model.prod, 20min); });
    simulation.cut_power("partition-load");
    EXPECT_EQ(simulation.report().verdict, RunVerdict::inconclusive);
    EXPECT_THAT(
        simulation.world.told,
        ElementsAre(AllOf(HasSubstr("prod is switched off"), HasSubstr("mirror")), "served again"));
    EXPECT_EQ(simulation.model.server(), &simulation.model.prod);
  });
}

TEST(Mishaps, AStandbyThatFailsWhileThePowerControlHangsKeepsThePrimaryOn) {
  in_simulated_time(1, [] {
    InUse simulation;
    simulation.cluster.guards.lose_unflushed_writes = true;
    simulation.at("inject", 0s, [&] {
      simulation.world.mishaps.power_hangs = true;
      simulation.world.mishaps.power_down_until = steady_now() + 10s;
    });
    simulation.at("inject", 1s, [&] { simulation.lose(simulation.model.mirror, 2min); });
    simulation.on("power off", [] { ADD_FAILURE() << "it takes the last good copy"; });
    simulation.cut_power();
    EXPECT_THAT(join(simulation.model.trace, "\n"), HasSubstr("last-good-copy"));
    EXPECT_THAT(simulation.page(), HasSubstr("a real failure"));
  });
}

TEST(Mishaps, ANodeThatFailsAgainAfterItsReturnIsNamedAndServesAgain) {
  in_simulated_time(1, [] {
    InUse simulation({.boot_wait = 3min});
    simulation.at("verify", 0s, [&] { simulation.lose(simulation.model.prod, 20min); });
    simulation.cut_power();
    EXPECT_THAT(simulation.page(), HasSubstr("a real failure"));
    EXPECT_THAT(simulation.world.told,
                ElementsAre(HasSubstr("prod is switched off"), "served again"));
    EXPECT_EQ(simulation.model.server(), &simulation.model.prod);
  });
}

// The orders that change something. Between two of them, a run only looks and waits.
bool is_step(const std::string& order) {
  return starts_with_any(order, {"arm", "apply", "undo ", "disarm", "power", "secure_writes",
                                 "drbdadm p", "drbdadm s", "mount ", "umount", "systemctl st"});
}

// False: the run has fewer steps.
bool try_at_step(int step, const char* what, Nanos order_takes) {
  const testing_support::TempFolder shared;
  in_simulated_time(1, [&] {
    InUse simulation({.boot = 10s, .boot_wait = 1min});
    simulation.world.mishaps.power_off_late_by = order_takes;
    simulation.world.on_order = [&, left = step](const Machine&, const std::string& order) mutable {
      if (!is_step(order) || --left != 0) return;
      EXPECT_TRUE(write_file_atomic(shared.path() / "reached", ""));
      simulation.model.note(fmt::format("at step {}, {}: {}", step, order, what));
      if (what == std::string("stop")) return simulation.stop();
      simulation.lose(simulation.model.node(what), 2min);
    };
    simulation.cut_power("kill-prod-attended");
  });
  return std::filesystem::exists(shared.path() / "reached");
}

TEST(EveryStep, SurvivesAStopAndTheLossOfAnyNode) {
  constexpr int kStepsOfAFailoverAndBack = 15;
  for (const char* what : {"stop", "prod", "mirror", "load"})
    for (const Nanos order_takes : {Nanos(), Nanos(40s), Nanos(100s)}) {
      int step = 1;
      while (!HasFailure() && try_at_step(step, what, order_takes)) ++step;
      if (HasFailure()) return;
      EXPECT_GT(step, order_takes < 1min ? kStepsOfAFailoverAndBack : 5);
    }
}

}  // namespace
}  // namespace ernstfall::sim::mishaps_test
