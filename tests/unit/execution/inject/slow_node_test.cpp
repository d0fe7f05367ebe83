// slow_node_test: a slow node is not taken for a dead one, and time limits follow time_scale.
#include <gmock/gmock.h>

#include <semaphore>

#include "tests/mocks/sim_nodes.h"

namespace ernstfall {
namespace {

using namespace std::chrono_literals;

class SlowNode : public ::testing::Test {
 protected:
  // Every question times out, after the knock has been heard.
  void shows_only(SignOfLife sign) {
    prod_.sign = sign;
    prod_.knocked = [this] { knocks_.release(); };
    prod_.witness = [this](const auto& question, const auto&) -> Status {
      if (question.order.starts_with("POWER")) return {};
      EXPECT_TRUE(knocks_.try_acquire_for(1min));
      return fail(Errc::timeout, "no answer");
    };
  }
  bool sees(const Observation& observation) {
    return executor_.look(observation, Deadline::after(1min), {}).has_value();
  }
  bool seen_down() { return sees(NodeWentDown{"prod", prod_.boot_id()}); }
  bool is_power_cycled() {
    EXPECT_TRUE(executor_.perform(ReviveAction{"prod", 1ms}, {}));
    return prod_.boots > 1;
  }

  sim::SimCluster cluster_{{"prod"}};
  sim::SimNode& prod_ = cluster_["prod"];
  Executor executor_{*cluster_.set};
  std::counting_semaphore<> knocks_{0};
};

TEST_F(SlowNode, ATimeoutAloneProvesNothing) {
  for (const Nanos takes : {15s, 3600s}) {
    prod_.takes = takes;
    EXPECT_FALSE(seen_down());
    EXPECT_FALSE(is_power_cycled());
  }
}

TEST_F(SlowNode, IsAliveIfItsKernelAnswers) {
  shows_only(SignOfLife::port);
  EXPECT_FALSE(seen_down());
  prod_.takes = 1h;
  EXPECT_FALSE(is_power_cycled());
}

TEST_F(SlowNode, IsDeadIfItDropsEveryPacket) {
  shows_only(SignOfLife::none);
  EXPECT_TRUE(seen_down());
  prod_.takes = 1h;
  EXPECT_TRUE(is_power_cycled());
}

TEST_F(SlowNode, BehindAJumpHostIsDeadOnceSshGivesUp) {
  prod_.boots_to_answer = false;
  EXPECT_TRUE(seen_down());
  EXPECT_TRUE(is_power_cycled());
}

TEST_F(SlowNode, IsPowerCycledIfItsPortNeverSpeaks) {
  cluster_.cluster.time_scale = 0.001;
  prod_.boots_to_answer = false;
  prod_.sign = SignOfLife::greeting;
  EXPECT_FALSE(is_power_cycled());
  prod_.sign = SignOfLife::port;
  EXPECT_TRUE(is_power_cycled());
}

TEST_F(SlowNode, ThatGreetsContradictsItsPowerControl) {
  prod_.on = false;
  shows_only(SignOfLife::greeting);
  EXPECT_FALSE(sees(PowerIsOff{"prod"}));
}

TEST_F(SlowNode, IsNotCalledSlowForALookThatHadNoTimeLeft) {
  prod_.takes = 1ns;
  const auto seen =
      executor_.observe(NodeWentDown{"prod", prod_.boot_id()}, Deadline::after(2s), {});
  ASSERT_FALSE(seen);
  EXPECT_THAT(seen.error().what, ::testing::HasSubstr("the boot id of before"));
}

TEST_F(SlowNode, IsSeenBackWithATimeScale) {
  prod_.takes = 11s;
  cluster_.cluster.time_scale = 5;
  EXPECT_TRUE(executor_.observe(NodeIsBack{"prod", ""}, Deadline::after(1min), {}));
}

TEST_F(SlowNode, ItsScriptsGetTheTimeScale) {
  cluster_.cluster.time_scale = 2.5;
  cluster_.cluster.nodes.front().ssh.transport = Transport::local;
  const auto here = NodeSet::open(cluster_.cluster);
  ASSERT_TRUE(here);
  const ScriptAction script{"", "prod", "0123abcd", "echo $((10 * time_scale))", {}};
  EXPECT_EQ(Executor(**here).perform(script, {}).value_or(""), "30");
}

TEST_F(SlowNode, MayMissTwoAnswersButNotThree) {
  int misses = 2;
  prod_.witness = [&misses](const auto&, const auto&) -> Status {
    if (misses-- > 0) return fail(Errc::timeout, "no answer");
    return {};
  };
  Remote& remote = *cluster_.set->remote("prod");
  EXPECT_TRUE(ask_patiently(remote, {"true"}, 1ms, {}));
  misses = 3;
  EXPECT_FALSE(ask_patiently(remote, {"true"}, 1ms, {}));
}

TEST(SlowPowerControl, GetsLongerForEachTry) {
  struct Slow final : PowerSwitch {
    Result<PowerState> state(Deadline deadline, const std::stop_token&) override {
      if (deadline.remaining() < 20s) return fail(Errc::timeout, "no answer");
      return PowerState::on;
    }
    Status order(bool, Deadline, const std::stop_token&) override { return {}; }
    std::string describe() const override { return "slow"; }
  };
  EXPECT_FALSE(confirm_power("prod", std::make_unique<Slow>(), 1)->is_on(Deadline::after(1h), {}));
  EXPECT_TRUE(confirm_power("prod", std::make_unique<Slow>(), 10)->is_on(Deadline::after(1h), {}));
}

}  // namespace
}  // namespace ernstfall
