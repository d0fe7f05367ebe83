// stop_test: what stands between a decision and a deed looks at the stop, and at the cluster's
// lock.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/execution/inject/cluster_lock.h"
#include "tests/mocks/moments.h"
#include "tests/mocks/sim_nodes.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;
using namespace std::chrono_literals;

// A power control that takes long to say its state: meanwhile the user stops the run.
class SlowSwitch final : public PowerSwitch {
 public:
  SlowSwitch(std::stop_source& stop, int& orders) : stop_(stop), orders_(orders) {}
  Result<PowerState> state(Deadline, const std::stop_token&) override {
    stop_.request_stop();
    return PowerState::on;
  }
  Status order(bool, Deadline, const std::stop_token&) override {
    ++orders_;
    return {};
  }
  std::string describe() const override { return "slow switch"; }

 private:
  std::stop_source& stop_;
  int& orders_;
};

TEST(StopBeforeAnAction, APowerControlThatWasAskedOnlyIsNotOrdered) {
  std::stop_source stop;
  int orders = 0;
  const auto power = confirm_power("prod", std::make_unique<SlowSwitch>(stop, orders));
  const auto off = power->off(testing_support::soon(), stop.get_token());
  ASSERT_FALSE(off);
  EXPECT_EQ(off.error().code, Errc::cancelled);
  EXPECT_EQ(orders, 0);
}

TEST(StopBeforeAnAction, NoKindOfActionIsBegun) {
  sim::SimCluster sim({"prod"});
  Executor executor(*sim.set);
  std::stop_source stop;
  stop.request_stop();
  for (const Action& action : {Action(SwitchPower{"prod", SwitchPower::Operation::off, {}}),
                               Action(RemoteAction{"reboot", "prod", {"reboot"}}),
                               Action(ScriptAction{"apply", "prod", "0123abcd", "true", {}}),
                               Action(ReviveAction{"prod", 1s})}) {
    const auto done = executor.perform(action, stop.get_token());
    ASSERT_FALSE(done) << describe(action);
    EXPECT_EQ(done.error().code, Errc::cancelled);
  }
  EXPECT_THAT(sim["prod"].log, ::testing::IsEmpty());
}

TEST(ClusterLockTest, FailsIfNoNodeGrantsIt) {
  sim::SimCluster sim({"prod", "mirror"});
  sim["prod"].on = sim["mirror"].on = false;
  ClusterLock lock(*sim.set, "run on here");
  const auto taken = lock.acquire({});
  ASSERT_FALSE(taken);
  EXPECT_EQ(taken.error().code, Errc::unreachable);
}

// A loaded node refuses one more session for a while.
TEST(ClusterLockTest, IsGivenBackAlsoWhereThatWasRefusedAtFirst) {
  sim::SimCluster sim({"prod", "mirror"});
  int refusals = 2;
  sim["mirror"].witness = [&](const sim::SimNode::Question& question, const std::stop_token&) {
    const bool refuses = question.order.find("release") != std::string::npos && refusals-- > 0;
    return refuses ? Status(fail_at(Errc::protocol, "mirror", "no more sessions")) : Status();
  };
  ClusterLock lock(*sim.set, "run on here");
  EXPECT_EQ(lock.release(), "");
  refusals = 1000;
  sim.cluster.time_scale = 0.05;
  EXPECT_EQ(lock.release(), "mirror: no more sessions");
}

TEST(ClusterLockTest, FailsIfStoppedWhileAcquiring) {
  sim::SimCluster sim({"prod", "mirror"});
  std::stop_source stop;
  stop.request_stop();
  EXPECT_FALSE(ClusterLock(*sim.set, "run on here").acquire(stop.get_token()));
}

TEST(ClusterLockTest, OneReachableNodeIsEnoughForTheLock) {
  sim::SimCluster sim({"prod", "mirror"});
  sim["prod"].on = false;
  ClusterLock lock(*sim.set, "run on here");
  EXPECT_TRUE(lock.acquire({}));
  EXPECT_TRUE(lock.prove({}));
}

TEST(ClusterLockTest, CannotBeProvenBeforeItIsAcquired) {
  sim::SimCluster sim({"prod"});
  sim["prod"].script = [](const RemoteCommand&) {
    ExecResult result;
    result.exit_code = 3;
    result.err = "in use by another run, for at most 60 s more\n";
    return result;
  };
  ClusterLock lock(*sim.set, "run on here");
  const auto ours = lock.prove({});
  ASSERT_FALSE(ours);
  EXPECT_THAT(ours.error().what, HasSubstr("in use by another run"));
}

}  // namespace
}  // namespace ernstfall
