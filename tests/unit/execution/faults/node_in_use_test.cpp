// node_in_use_test: faults on a node that is large, far from its peer, and shared with other jobs.
#include <gmock/gmock.h>

#include "tests/mocks/script_bench.h"

namespace ernstfall {
namespace {

class NodeInUse : public ::testing::Test {
 protected:
  static FaultPlan plan(const std::string& fault, const std::string& key,
                        const std::string& value) {
    Node node;
    node.name = "prod";
    FaultStep step;
    step.fault = fault;
    step.params[key] = {ParamValue::Kind::text, value, 0};
    return plan_fault({node, "boot-1"}, step).value();
  }

  testing_support::ScriptBench bench_;
};

TEST_F(NodeInUse, FillingNeverWritesALargeVolumeFullOfZeros) {
  const FaultPlan fill = plan("disk.fill", "mount", bench_.path("bin"));
  bench_.tool("stat", "case $3 in %a*) echo $(cat $W/free) 4096 ;; *) echo 0 ;; esac");
  bench_.tool("fallocate", R"(touch "$5"; echo 'Operation not supported' >&2; exit 1)");
  bench_.tool("dd", "echo 0 >$W/free");
  bench_.write("free", "50000000");
  EXPECT_THAT(bench_.apply(fill).err, ::testing::HasSubstr("still free: Operation not supported"));
  bench_.write("free", "5000");
  EXPECT_TRUE(bench_.apply(fill).ok);
}

TEST_F(NodeInUse, AFillStillHoldsIfTheKubeletFreesLessThanItWants) {
  bench_.tool(
      "stat",
      "case $1$3 in -f%a*) echo $(cat $W/free) 1 ;; -f%d) cat $W/free ;; *) echo 0 ;; esac");
  bench_.tool("fallocate", R"(touch "$5"; echo 0 >$W/free)");
  bench_.tool("mountpoint", "");
  bench_.tool("perl", "echo 0 >$W/free");
  bench_.tool("awk", R"(case $2 in what=*) cat $W/limit ;; *) /usr/bin/awk "$@" ;; esac)");
  for (const char* fault : {"disk.fill", "disk.inodes"}) {
    SCOPED_TRACE(fault);
    const FaultPlan fill = plan(fault, "mount", bench_.path("bin"));
    bench_.write("limit", "0\n");
    bench_.write("free", "5000000");
    ASSERT_TRUE(bench_.apply(fill).ok);
    bench_.write("free", "5000000");
    EXPECT_THAT(bench_.confirm(fill).err, ::testing::HasSubstr("are free, more than"));
    bench_.write("limit", "400000000\n");
    EXPECT_THAT(bench_.confirm(fill).out, ::testing::HasSubstr("the kubelet wants"));
    bench_.write("free", "900000000");
    EXPECT_FALSE(bench_.confirm(fill).ok);
    ASSERT_TRUE(bench_.undo(fill).ok);
  }
}

TEST_F(NodeInUse, WhatABackupHasFrozenIsNotThawed) {
  const FaultPlan freeze = plan("disk.freeze", "mount", bench_.path("bin"));
  bench_.tool("mountpoint", "");
  bench_.tool("fsfreeze", "echo $1 >>$W/calls; echo 'Device or resource busy' >&2; exit 1");
  EXPECT_FALSE(bench_.apply(freeze).ok);
  EXPECT_TRUE(bench_.undo(freeze).ok);
  EXPECT_EQ(bench_.read("calls"), "--freeze\n");
}

TEST_F(NodeInUse, AVolumeThatWasExtendedMeanwhileIsNotShrunk) {
  const FaultPlan slow = plan("disk.slow", "device", "/dev/mapper/data");
  bench_.tool("drbdadm", "");
  bench_.tool("modprobe", "");
  bench_.tool("dmsetup",
              "case $2 in info) echo data ;; table) cat $W/table ;; load) cp $4 $W/table ;; esac");
  bench_.write("table", "0 100 linear 8:1 0\n");
  ASSERT_TRUE(bench_.apply(slow).ok);
  EXPECT_THAT(bench_.read("table"), ::testing::HasSubstr("delay"));
  EXPECT_TRUE(bench_.undo(slow).ok);
  EXPECT_EQ(bench_.read("table"), "0 100 linear 8:1 0\n");
  ASSERT_TRUE(bench_.apply(slow).ok);
  bench_.write("table", "0 200 linear 8:1 0\n");
  EXPECT_TRUE(bench_.undo(slow).ok);
  EXPECT_EQ(bench_.read("table"), "0 200 linear 8:1 0\n");
}

TEST_F(NodeInUse, AnUndoDoesNotWaitForTheEndOfAResync) {
  const FaultPlan detach = plan("drbd.detach", "resource", "r0");
  bench_.tool("drbdsetup", "cat $W/events");
  const auto is_undone = [&](const char* disk, const char* replication, const char* peer) {
    bench_.write("events",
                 fmt::format("exists connection name:r0 connection:Connected\n"
                             "exists device name:r0 volume:0 disk:{}\n"
                             "exists peer-device name:r0 volume:0 replication:{} peer-disk:{}\n",
                             disk, replication, peer));
    return bench_.undone(detach).ok;
  };
  EXPECT_TRUE(is_undone("Inconsistent", "SyncTarget", "UpToDate"));
  EXPECT_TRUE(is_undone("UpToDate", "SyncSource", "Inconsistent"));
  EXPECT_FALSE(is_undone("Inconsistent", "Established", "UpToDate"));
  EXPECT_FALSE(is_undone("Diskless", "Established", "UpToDate"));
}

}  // namespace
}  // namespace ernstfall
