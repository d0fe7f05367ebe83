// k8s_pod_test: pods that are deleted or killed, and those that their controllers make instead.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/unit/execution/faults/k8s_testing.h"

namespace ernstfall {
namespace {

using k8s_testing::K8s;
using ::testing::HasSubstr;
using ::testing::Not;

TEST_F(K8s, PodsOfTheNodeAreDeletedAndComeBack) {
  for (const char* fault : {"k8s.pod-delete", "k8s.pod-kill"}) {
    bench.write("pods", kPods);
    whole_way(*plan(fault, {{"selector", "app=cloud"}, {"count", "2"}}));
    const std::string pods = bench.read("pods");
    EXPECT_THAT(pods, Not(HasSubstr("UID=u1\n"))) << fault;
    EXPECT_THAT(pods, Not(HasSubstr("UID=u2\n"))) << fault;
    EXPECT_THAT(pods, HasSubstr("UID=u3\n")) << "it runs on another node";
    EXPECT_THAT(pods, HasSubstr("UID=u5\n")) << "of another namespace";
  }
}

TEST_F(K8s, TheUndoBringsAStrandedPodBackAndKeepsTheOwnersCordon) {
  bench.write("volume-on-prod", "");
  bench.write("nodes", bench.read("nodes") + "NAME=old VERSION=1 READY=True CORDONED=true\n");
  for (const auto& fault :
       {plan("k8s.pod-delete", cloud), plan("k8s.pod-kill", cloud), plan("k8s.drain")}) {
    bench.write("pods", kPods);
    ASSERT_TRUE(bench.apply(*fault).ok);
    ASSERT_THAT(bench.read("pods"), HasSubstr("READY=False"));
    const auto fired = bench.fire(*fault);
    EXPECT_TRUE(fired.ok) << fired.err;
    EXPECT_THAT(bench.read("pods"), Not(HasSubstr("READY=False"))) << fault->fault;
    EXPECT_THAT(bench.read("nodes"), Not(HasSubstr("BY=")));
    EXPECT_THAT(bench.read("nodes"), HasSubstr("CORDONED=true NAME=old"));
  }
}

TEST_F(K8s, PodsOfEveryNodeWhenAsked) {
  whole_way(
      *plan("k8s.pod-kill", {{"selector", "app=cloud"}, {"count", "0"}, {"anywhere", "true"}}));
  EXPECT_THAT(bench.read("pods"), Not(HasSubstr("UID=u3\n")));
}

TEST_F(K8s, APodThatIsStillThereOrStillRunsIsNotConfirmed) {
  auto kill = plan("k8s.pod-kill", cloud);
  bench.write("deaf", "");
  ASSERT_TRUE(bench.apply(*kill).ok);
  EXPECT_THAT(bench.confirm(*kill).err, HasSubstr("the API still has a (u1)"));
  bench.remove("deaf");
  bench.write("zombie", "");
  ASSERT_TRUE(bench.apply(*kill).ok);
  EXPECT_THAT(bench.confirm(*kill).err, HasSubstr("still runs u1"));
  bench.write("deaf-kubelet", "");
  EXPECT_THAT(bench.confirm(*kill).err, HasSubstr("does not tell"));
  bench.remove("deaf-kubelet");
  bench.remove("zombies");
  bench.write("down", "");
  EXPECT_FALSE(bench.confirm(*kill).ok) << "no answer is no proof";
  EXPECT_FALSE(bench.undone(*kill).ok);
}

TEST_F(K8s, ADeletedPodThatDoesNotEndIsNotGone) {
  const auto soft = plan("k8s.pod-delete", cloud);
  bench.write("hangs", "");
  ASSERT_TRUE(bench.apply(*soft).ok);
  EXPECT_THAT(bench.confirm(*soft).err, HasSubstr("the API still has a (u1)"));
  EXPECT_THAT(bench.undone(*soft).err, HasSubstr("not gone yet"));
}

TEST_F(K8s, AKilledPodThatIsSlowToEndDoesNotRunBesideTheNext) {
  const auto kill = plan("k8s.pod-kill", cloud);
  bench.write("hangs", "");
  ASSERT_TRUE(bench.apply(*kill).ok);
  EXPECT_TRUE(bench.confirm(*kill).ok);
}

TEST_F(K8s, PodsThatDoNotComeBackAreNotUndone) {
  const auto kill = plan("k8s.pod-kill", cloud);
  bench.write("no-controller", "");
  ASSERT_TRUE(bench.apply(*kill).ok);
  EXPECT_TRUE(bench.confirm(*kill).ok);
  EXPECT_TRUE(bench.undo(*kill).ok);
  EXPECT_THAT(bench.undone(*kill).err, HasSubstr("of 3 pods that were Ready 2 are"));
  EXPECT_FALSE(bench.fire(*kill).ok) << "the dead-man goes on as well";
}

TEST_F(K8s, PodsAreRefusedThatWouldNotComeBackOrAreNotThere) {
  EXPECT_THAT(why_not(*plan("k8s.pod-delete", {{"selector", "app=none"}})), HasSubstr("no Ready"));
  EXPECT_THAT(why_not(*plan("k8s.pod-delete", {{"selector", "app=cloud"}, {"count", "3"}})),
              HasSubstr("only 2 Ready pods"));
  EXPECT_THAT(
      why_not(*plan("k8s.pod-kill",
                    {{"selector", "app=alone"}, {"namespace", "other"}, {"anywhere", "true"}})),
      HasSubstr("nothing would bring these pods back: a (<none>)"));
  std::string slow = kPods;
  slow.replace(slow.find("GRACE=30"), 8, "GRACE=90");
  bench.write("pods", slow);
  EXPECT_THAT(why_not(*plan("k8s.pod-delete", cloud)), HasSubstr("a (90 s)"));
  EXPECT_TRUE(bench.ready(*plan("k8s.pod-kill", cloud)).ok) << "nobody is asked to end";
  bench.write("deaf-kubelet", "");
  EXPECT_THAT(why_not(*plan("k8s.pod-kill", cloud)), HasSubstr("kubelet of node k-prod"));
}

TEST_F(K8s, WordsThatAreNoSelectorAreUsageErrors) {
  for (const auto& with :
       std::vector<std::map<std::string, std::string>>{{{"selector", "app=$(reboot)"}},
                                                       {{"selector", "--all"}},
                                                       {{"selector", ""}},
                                                       {{"selector", "a=b"}, {"namespace", "../x"}},
                                                       {{"selector", "a=b"}, {"count", "-1"}}}) {
    const auto bad = plan("k8s.pod-delete", with);
    ASSERT_FALSE(bad);
    EXPECT_EQ(bad.error().code, Errc::usage);
  }
}

TEST_F(K8s, PodPauseFreezesOnlyTheContainersOfTheChosenPods) {
  const std::string cloud_id(64, 'a');
  const std::string other_id(64, 'b');
  bench.write("pods", "NS=default NODE=prod LABEL=app=cloud CONTAINERS=containerd://" + cloud_id +
                          "\nNS=default NODE=prod LABEL=app=log CONTAINERS=containerd://" +
                          other_id + "\n");
  bench.replace("root=/sys/fs/cgroup", "root=" + bench.path("groups"));
  const std::string ours = "groups/pod1/cri-containerd-" + cloud_id + ".scope/";
  const std::string others = "groups/pod2/" + other_id + "/";
  for (const std::string& group : {ours, others}) {
    std::filesystem::create_directories(bench.path(group));
    bench.write(group + "cgroup.events", "populated 1\nfrozen 0\n");
    bench.write(group + "cgroup.freeze", "0\n");
  }
  EXPECT_FALSE(bench.apply(*plan("k8s.pod-pause", {{"selector", "app=none"}})).ok);

  const auto pause = plan("k8s.pod-pause", cloud);
  ASSERT_TRUE(bench.apply(*pause).ok);
  EXPECT_EQ(bench.read(ours + "cgroup.freeze"), "1\n");
  EXPECT_EQ(bench.read(others + "cgroup.freeze"), "0\n");
  EXPECT_FALSE(bench.confirm(*pause).ok) << "the kernel has not frozen it";

  bench.write("down", "");
  EXPECT_TRUE(bench.fire(*pause).ok) << "the undo needs no API";
  EXPECT_EQ(bench.read(ours + "cgroup.freeze"), "0\n");
  std::filesystem::remove_all(bench.path(ours));
  EXPECT_TRUE(bench.fire(*pause).ok) << "the kubelet has restarted the container";
}

}  // namespace
}  // namespace ernstfall
