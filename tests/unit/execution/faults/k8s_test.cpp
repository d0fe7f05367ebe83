// k8s_test: nodes that take no pods: who is asked, what is seen, and that the undo leaves what others did.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/execution/faults/k8s_testing.h"

namespace ernstfall {
namespace {

using k8s_testing::K8s;
using ::testing::HasSubstr;
using ::testing::Not;

TEST_F(K8s, RunsOnTheControlNodeAndKnowsTheNodeByItsAddress) {
  const auto cordon = plan("k8s.cordon");
  ASSERT_TRUE(cordon) << to_string(cordon.error());
  EXPECT_EQ(cordon->node, "prod") << "what the guards look at";
  EXPECT_EQ(std::get<ScriptAction>(cordon->apply.front()).node, "load");
  EXPECT_EQ(cordon->dead_man->node, "load");
  EXPECT_TRUE(cordon->dead_man->survives_reboot) << "what the API keeps outlives a reboot";
  const auto other = plan("k8s.cordon", {{"control", "mirror"}});
  ASSERT_TRUE(other);
  EXPECT_EQ(std::get<ScriptAction>(other->undo.front()).node, "mirror");
  const auto nobody = plan("k8s.cordon", {{"control", "role:nobody"}});
  ASSERT_FALSE(nobody);
  EXPECT_EQ(nobody.error().code, Errc::usage);
}

TEST_F(K8s, NeedsAKeyAndAnApiThatAnswers) {
  const auto cordon = plan("k8s.cordon");
  bench.write("down", "");
  EXPECT_THAT(why_not(*cordon), HasSubstr("the API is not ready"));
  bench.remove("down");
  bench.remove("rancher/k3s/k3s.yaml");
  EXPECT_THAT(why_not(*cordon), HasSubstr("no key for the API"));
  bench.write("key", "elsewhere");
  bench.write("rancher/k3s/config.yaml", "write-kubeconfig: " + bench.path("key") + "\n");
  EXPECT_TRUE(bench.ready(*cordon).ok) << "K3s was told to write it there";
}

TEST_F(K8s, ANodeThatKubernetesDoesNotKnowIsRefused) {
  bench.write("nodes", "NAME=load ADDRESSES=192.0.2.3 VERSION=5 READY=True\n");
  for (const char* fault : {"k8s.cordon", "k8s.drain"})
    EXPECT_THAT(why_not(*plan(fault)), HasSubstr("not exactly one node"));
  EXPECT_THAT(why_not(*plan("k8s.pod-delete", cloud)), HasSubstr("not exactly one node"));
}

// Neither the name nor an address is the same, as where the cluster file has a name that DNS knows.
TEST_F(K8s, ANodeIsKnownByItsNameInFull) {
  const std::string nodes =
      "NAME=prod.home.example ADDRESSES=10.0.0.1 VERSION=7 READY=True\n"
      "NAME=prod2.home.example ADDRESSES=10.0.0.2 VERSION=9 READY=True\n";
  bench.write("nodes", nodes);
  const auto cordon = plan("k8s.cordon");
  ASSERT_TRUE(bench.apply(*cordon).ok);
  EXPECT_THAT(bench.confirm(*cordon).out, HasSubstr("node prod.home.example is unschedulable"));
  EXPECT_TRUE(bench.fire(*cordon).ok);
  bench.write("nodes", nodes + "NAME=prod.work.example ADDRESSES=10.0.0.3 VERSION=9 READY=True\n");
  EXPECT_THAT(why_not(*plan("k8s.cordon")), HasSubstr("not exactly one node"));
}

TEST_F(K8s, CordonIsSeenAndUndone) {
  whole_way(*plan("k8s.cordon"));
}

TEST_F(K8s, CordonTriesAgainWhenSomebodyElseWasFaster) {
  bench.write("busy", "");
  whole_way(*plan("k8s.cordon"));
}

TEST_F(K8s, CordonThatNothingCameOfIsNotConfirmed) {
  const auto cordon = plan("k8s.cordon");
  bench.write("no-taint", "");
  ASSERT_TRUE(bench.apply(*cordon).ok);
  EXPECT_THAT(bench.confirm(*cordon).err, HasSubstr("not tainted"));
  ASSERT_TRUE(bench.fire(*cordon).ok);
  bench.remove("no-taint");
  bench.write("deaf", "");
  ASSERT_TRUE(bench.apply(*cordon).ok);
  EXPECT_THAT(bench.confirm(*cordon).err, HasSubstr("is schedulable"));
}

TEST_F(K8s, ACordonOfSomebodyElseIsRefusedAndStays) {
  const auto cordon = plan("k8s.cordon");
  const std::string theirs =
      "NAME=k-prod ADDRESSES=192.0.2.1 VERSION=7 READY=True CORDONED=true "
      "TAINTS=node.kubernetes.io/unschedulable\n";
  bench.write("nodes", theirs);
  EXPECT_THAT(why_not(*cordon), HasSubstr("cordoned already"));
  // Cordoned after we looked.
  EXPECT_FALSE(bench.apply(*cordon).ok);
  EXPECT_FALSE(bench.confirm(*cordon).ok);
  EXPECT_TRUE(bench.fire(*cordon).ok);
  EXPECT_EQ(bench.read("nodes"), theirs);
}

TEST_F(K8s, UndoLeavesTheMarkOfAnotherFaultAlone) {
  const auto cordon = plan("k8s.cordon");
  ASSERT_TRUE(bench.apply(*cordon).ok);
  const auto other = plan("k8s.cordon", {}, "fedc9876", "mirror");
  ASSERT_TRUE(bench.apply(*other).ok);
  ASSERT_TRUE(bench.fire(*other).ok);
  EXPECT_THAT(bench.read("nodes"), HasSubstr("BY=0123abcd CORDONED=true"));
  EXPECT_TRUE(bench.confirm(*cordon).ok);
}

TEST_F(K8s, UndoThatCannotReachTheApiIsNotDone) {
  const auto cordon = plan("k8s.cordon");
  ASSERT_TRUE(bench.apply(*cordon).ok);
  bench.write("down", "");
  EXPECT_FALSE(bench.undo(*cordon).ok);
  EXPECT_FALSE(bench.undone(*cordon).ok);
  bench.remove("down");
  bench.write("deaf", "");
  EXPECT_FALSE(bench.undo(*cordon).ok);
  EXPECT_THAT(bench.undone(*cordon).err, HasSubstr("still cordoned"));
  bench.remove("deaf");
  bench.write("keeps-taint", "");
  EXPECT_TRUE(bench.undo(*cordon).ok);
  EXPECT_THAT(bench.undone(*cordon).err, HasSubstr("taint"));
}

TEST_F(K8s, UndoingAnUnappliedFaultCallsNoApi) {
  const auto cordon = plan("k8s.cordon");
  bench.write("down", "");
  EXPECT_FALSE(bench.apply(*cordon).ok);
  EXPECT_TRUE(bench.fire(*cordon).ok);
}

TEST_F(K8s, DrainIsSeenAndUndone) {
  whole_way(*plan("k8s.drain"));
  EXPECT_THAT(bench.read("pods"), HasSubstr("UID=u4\n")) << "a DaemonSet's pod stays";
  EXPECT_THAT(bench.read("pods"), Not(HasSubstr("UID=u1\n")));
}

TEST_F(K8s, DrainThatDidNotHappenIsNotConfirmed) {
  const auto drain = plan("k8s.drain");
  bench.write("zombie", "");
  ASSERT_TRUE(bench.apply(*drain).ok);
  EXPECT_THAT(bench.confirm(*drain).err, HasSubstr("kubelet of node k-prod still runs"));
  ASSERT_TRUE(bench.fire(*drain).ok);
  bench.write("pods", kPods);
  bench.tool("kubectl",
             "case \" $* \" in *' drain '*) exit 0 ;; esac\nexec /usr/bin/perl "
             "\"$W/lib-kubectl\" \"$@\"");
  ASSERT_TRUE(bench.apply(*drain).ok);
  EXPECT_THAT(bench.confirm(*drain).err, HasSubstr("still on node k-prod: default/a default/b"));
  EXPECT_TRUE(bench.fire(*drain).ok);
}

TEST_F(K8s, DrainOfANodeThatWasCordonedLeavesItSo) {
  const std::string theirs =
      "NAME=k-prod ADDRESSES=192.0.2.1 VERSION=7 READY=True CORDONED=true "
      "TAINTS=node.kubernetes.io/unschedulable\n";
  const std::string mirror = "NAME=mirror ADDRESSES=192.0.2.2 VERSION=9 READY=True\n";
  bench.write("nodes", theirs + mirror);
  const auto drain = plan("k8s.drain");
  ASSERT_TRUE(bench.ready(*drain).ok);
  ASSERT_TRUE(bench.apply(*drain).ok);
  const auto confirmed = bench.confirm(*drain);
  EXPECT_TRUE(confirmed.ok) << confirmed.err;
  EXPECT_TRUE(bench.fire(*drain).ok);
  EXPECT_TRUE(bench.fire(*drain).ok);
  EXPECT_EQ(bench.read("nodes"), theirs + mirror);
}

TEST_F(K8s, DrainThatABudgetForbidsIsNotAppliedAndUndone) {
  const auto drain = plan("k8s.drain");
  bench.write("budget", "");
  const auto applied = bench.apply(*drain);
  EXPECT_FALSE(applied.ok);
  EXPECT_THAT(applied.err, HasSubstr("disruption budget"));
  EXPECT_TRUE(bench.fire(*drain).ok);
  EXPECT_THAT(bench.read("nodes"), Not(HasSubstr("BY=")));
  EXPECT_THAT(why_not(*drain), HasSubstr("would not drain")) << "the dry run says so as well";
}

TEST_F(K8s, DrainIsUndoneOnlyWhenAsManyPodsAreReady) {
  const auto drain = plan("k8s.drain");
  ASSERT_TRUE(bench.apply(*drain).ok);
  bench.write("pods",
              "NS=default NAME=x UID=u9 NODE=mirror PHASE=Running READY=True "
              "KIND=ReplicaSet OWNER=r1 GRACE=30\n");
  ASSERT_TRUE(bench.undo(*drain).ok);
  EXPECT_THAT(bench.undone(*drain).err, HasSubstr("of 3 pods that were Ready 1 are"));
}

TEST_F(K8s, DrainRefusesWhatWouldNotComeBackOrChangesNothing) {
  const std::string alone =
      "NS=other NAME=z UID=u6 NODE=k-prod PHASE=Running READY=True GRACE=30\n";
  bench.write("pods", kPods + alone);
  EXPECT_THAT(why_not(*plan("k8s.drain")), HasSubstr("other/z (<none>)"));
  bench.write("pods",
              "NS=default NAME=d UID=u4 NODE=k-prod PHASE=Running READY=True "
              "KIND=DaemonSet OWNER=d1 GRACE=30\n");
  EXPECT_THAT(why_not(*plan("k8s.drain")), HasSubstr("no pod would leave"));
  const auto cordon = plan("k8s.cordon", {}, "fedc9876");
  ASSERT_TRUE(bench.apply(*cordon).ok);
  EXPECT_THAT(why_not(*plan("k8s.drain")), HasSubstr("another fault of ours, fedc9876"));
  EXPECT_FALSE(plan("k8s.drain", {{"within", "1s"}}));
}

}  // namespace
}  // namespace ernstfall
