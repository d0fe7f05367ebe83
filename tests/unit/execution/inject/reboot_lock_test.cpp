// reboot_lock_test: kured's lock is taken as kured takes it, and never from a node that restarts.
#include "harness/execution/inject/reboot_lock.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/mocks/sim_nodes.h"

namespace ernstfall {
namespace {

using nlohmann::json;
using ::testing::HasSubstr;

constexpr const char* kKey = "weave.works/kured-node-lock";
constexpr const char* kNow = "2026-11-23T03:12:05Z";

// The API of a cluster with kured, as far as reboot_lock.sh asks it.
struct FakeKured {
  explicit FakeKured(sim::SimNode& node) {
    node.script = [this](const RemoteCommand& command) { return answer(command.argv); };
  }
  ExecResult answer(const Argv& argv) {
    ExecResult result;
    result.exit_code = 0;
    const auto what = std::find_if(argv.begin(), argv.end(), [](const std::string& word) {
      return word == "look" || word == "nodes" || word == "write";
    });
    if (what == argv.end()) return result;
    if (*what == "look") result.out = std::string(kNow) + "\n" + list().dump();
    if (*what == "nodes") result.out = "node/prod\nnode/load\n";
    if (*what == "write") {
      const json patch = json::parse(argv.back());
      if (patch["metadata"]["resourceVersion"] != std::to_string(version)) {
        result.exit_code = 1;
        result.err =
            "the object has been modified; please apply your changes to the latest version";
      } else {
        ++version;
        annotations.merge_patch(patch["metadata"]["annotations"]);
      }
    }
    if (*what == "look" && someone_writes-- > 0) ++version;
    return result;
  }
  json list() const {
    return {
        {"items",
         {{{"metadata", {{"name", "svclb"}, {"namespace", "kube-system"}}}},
          {{"metadata",
            {{"name", "kured"},
             {"namespace", "ops"},
             {"resourceVersion", std::to_string(version)},
             {"annotations", annotations}}},
           {"spec",
            {{"template",
              {{"spec",
                {{"containers",
                  {{{"image", "ghcr.io/kubereboot/kured:1.16.0"},
                    {"command", {"/usr/bin/kured", "--concurrency=" + concurrency}}}}}}}}}}}}}}};
  }
  json held() const { return json::parse(annotations.value(kKey, "null")); }

  json annotations = {{"deprecated.daemonset.template.generation", "1"}};
  std::string concurrency = "1";
  int version = 7;
  int someone_writes = 0;
};

class RebootLockTest : public ::testing::Test {
 protected:
  sim::SimCluster sim{{"load"}};
  FakeKured kured{sim["load"]};
  RebootLock lock{*sim.set, "run on here"};
};

TEST_F(RebootLockTest, IsHeldAsANodeHoldsItAndGivenBack) {
  ASSERT_TRUE(lock.acquire({}));
  EXPECT_EQ(kured.held(), json({{"nodeID", "run on here"},
                                {"metadata", {{"unschedulable", false}}},
                                {"created", kNow},
                                {"TTL", 1'800'000'000'000}}));
  ASSERT_TRUE(lock.release({}));
  EXPECT_EQ(kured.annotations, json({{"deprecated.daemonset.template.generation", "1"}}));
}

TEST_F(RebootLockTest, IsRefusedWhileANodeRestartsUnlessItsHoldHasRunOut) {
  json hold = {{"nodeID", "prod"}, {"created", "2026-11-23T03:11:05.5Z"}, {"TTL", 0}};
  kured.annotations[kKey] = hold.dump();
  const Status taken = lock.acquire({});
  ASSERT_FALSE(taken);
  EXPECT_EQ(taken.error().code, Errc::refused);
  EXPECT_EQ(taken.error().what, "kured is restarting node prod");
  EXPECT_EQ(kured.held(), hold);
  hold["TTL"] = 60'000'000'000;  // half a second is left
  kured.annotations[kKey] = hold.dump();
  EXPECT_FALSE(lock.acquire({}));
  hold["TTL"] = 59'000'000'000;
  kured.annotations[kKey] = hold.dump();
  EXPECT_TRUE(lock.acquire({}));
}

// As kured's own manual has it, to keep it from restarting anything.
TEST_F(RebootLockTest, ThatTheOwnerHoldsByHandStaysAsItIs) {
  for (const char* by_hand : {R"({"nodeID":"manual"})", "not now"}) {
    kured.annotations[kKey] = by_hand;
    EXPECT_TRUE(lock.acquire({}));
    EXPECT_TRUE(lock.release({}));
    EXPECT_EQ(kured.annotations[kKey], by_hand);
  }
}

TEST_F(RebootLockTest, TakesEveryPlaceWhereSeveralNodesMayRestart) {
  kured.concurrency = "2";
  const json by_hand = {{"nodeID", "manual"}};
  kured.annotations[kKey] = json{{"maxOwners", 2}, {"locks", {by_hand}}}.dump();
  ASSERT_TRUE(lock.acquire({}));
  EXPECT_EQ(kured.held()["maxOwners"], 2);
  ASSERT_EQ(kured.held()["locks"].size(), 2U);
  EXPECT_EQ(kured.held()["locks"][1]["nodeID"], "run on here");
  ASSERT_TRUE(lock.release({}));
  EXPECT_EQ(kured.held()["locks"], json::array({by_hand}));
}

TEST_F(RebootLockTest, AnObjectThatChangedMeanwhileIsReadAgain) {
  kured.someone_writes = 2;
  ASSERT_TRUE(lock.acquire({}));
  EXPECT_EQ(kured.held()["nodeID"], "run on here");
  kured.someone_writes = 1000;
  const Status back = lock.release({});
  ASSERT_FALSE(back);
  EXPECT_THAT(back.error().what, HasSubstr("the object has been modified"));
}

TEST_F(RebootLockTest, WithoutKubernetesThereIsNothingToHold) {
  sim["load"].script = [](const RemoteCommand&) {
    ExecResult result;
    result.exit_code = 4;
    return result;
  };
  EXPECT_TRUE(lock.acquire({}));
  EXPECT_TRUE(lock.release({}));
}

}  // namespace
}  // namespace ernstfall
