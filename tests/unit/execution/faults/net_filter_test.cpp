// net_filter_test: the scripts of the faults that throw packets away, by nft and by tc, with an nft
// and a tc of the test's own.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <functional>

#include "tests/mocks/net_bench.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;
using ::testing::MatchesRegex;
using ::testing::Not;
using ::testing::StartsWith;

class NetFilterScripts : public testing_support::NetBench {
 protected:
  NetFilterScripts() { bench.write("silent", ""); }
  void no_nft() { bench.write("no-ip-families", ""); }
  std::string rules() const { return bench.read("run/0123abcd/rules"); }
};

TEST_F(NetFilterScripts, NftDoesItWhereItCan) {
  const FaultPlan plan = this->plan("net.partition");
  ASSERT_TRUE(bench.ready(plan).ok) << bench.ready(plan).err;
  ASSERT_TRUE(bench.apply(plan).ok);
  EXPECT_THAT(bench.read("table"), HasSubstr("ip saddr 192.0.2.2"));
  EXPECT_EQ(bench.read("filters") + bench.read("qdiscs"), "") << "tc has nothing to do";
  const auto confirmed = bench.confirm(plan);
  EXPECT_THAT(confirmed.out, HasSubstr("packets thrown away by nft")) << confirmed.err;
  EXPECT_TRUE(bench.fire(plan).ok);
  EXPECT_FALSE(bench.has("table"));
}

TEST_F(NetFilterScripts, TcDoesItWhereNftCannotAndNothingIsLeft) {
  no_nft();
  for (const char* fault : {"net.partition", "net.isolate", "net.one-way", "net.black-hole"}) {
    const FaultPlan plan = this->plan(fault);
    const auto ready = bench.ready(plan);
    ASSERT_TRUE(ready.ok) << ready.err;
    const auto applied = bench.apply(plan);
    ASSERT_TRUE(applied.ok) << applied.err;
    EXPECT_FALSE(bench.has("table"));
    const auto confirmed = bench.confirm(plan);
    EXPECT_THAT(confirmed.out, HasSubstr("packets thrown away by tc")) << confirmed.err;
    for (int i = 0; i < 2; ++i) {
      const auto fired = bench.fire(plan);
      EXPECT_TRUE(fired.ok) << fired.err;
    }
    EXPECT_EQ(bench.read("filters") + bench.read("qdiscs"), "") << fault;
  }
}

TEST_F(NetFilterScripts, FiltersOfTcMatchWhatTheRulesOfNftDo) {
  no_nft();
  ASSERT_TRUE(bench.apply(plan("net.partition", {{"direction", "in"}, {"ports", "80-90"}})).ok);
  EXPECT_THAT(rules(), StartsWith("filter add dev eth0 ingress protocol ip pref "));
  EXPECT_THAT(rules().substr(0, rules().find('\n')),
              MatchesRegex(".*ip_proto tcp src_ip 192.0.2.9 dst_port 22 action pass .*"))
      << "our own connection is first";
  EXPECT_THAT(rules(), HasSubstr("ip_proto udp src_ip 192.0.2.2 src_port 80-90 action trap "));
  EXPECT_THAT(rules(), HasSubstr("ip_proto tcp src_ip 2001:db8::2 dst_port 80-90 action trap "));
  EXPECT_THAT(rules(), HasSubstr("ip_proto icmpv6 type 135 action pass "));
  EXPECT_THAT(rules(), Not(HasSubstr("egress")));
  EXPECT_THAT(rules(), Not(HasSubstr("dev lo")));

  ASSERT_TRUE(bench.apply(plan("net.one-way", {{"direction", "out"}})).ok);
  EXPECT_THAT(rules(), HasSubstr("flower dst_ip 192.0.2.2 action trap "));
  EXPECT_THAT(rules(), Not(HasSubstr("ingress")));

  ASSERT_TRUE(bench.apply(plan("net.black-hole", {{"longer_than", "1300B"}})).ok);
  EXPECT_THAT(rules(), HasSubstr("action police mtu 1314 conform-exceed drop/continue "))
      << "with the Ethernet header";

  ASSERT_TRUE(bench.apply(plan("net.dns-failure")).ok);
  EXPECT_THAT(rules(), HasSubstr("dev lo egress"));
  EXPECT_THAT(rules(), HasSubstr("src_port 53 action trap "));
}

// A packet on a port of a bridge is seen again on the bridge itself.
TEST_F(NetFilterScripts, OnlyDevicesThatIpUsesGetFilters) {
  no_nft();
  bench.tool("ip", R"sh(case "$*" in
    '-o link show'*) printf '%s\n' '2: eth0: <UP> master br0' '3: veth1@if2: <UP> master br0' '4: br0: <UP>' '5: eth0.7@eth0: <UP>' ;;
    '-o route get '*) echo "$4 dev br0 src 192.0.2.1" ;; esac)sh");
  for (const char* device : {"br0", "eth0.7"}) {
    std::filesystem::create_directories(bench.path(std::string("net/") + device));
    bench.write(std::string("net/") + device + "/type", "1\n");
  }
  ASSERT_TRUE(bench.apply(plan("net.isolate")).ok);
  EXPECT_THAT(rules(), HasSubstr("dev br0 ingress"));
  EXPECT_THAT(rules(), HasSubstr("dev eth0.7 ingress"));
  EXPECT_THAT(rules(), Not(HasSubstr("dev eth0 ")));
  EXPECT_THAT(rules(), Not(HasSubstr("dev veth1 ")));
}

// A node with pods behind a bridge, a pod behind a veth of its own, and a bridge to a second network.
class NodeWithPods : public NetFilterScripts {
 protected:
  NodeWithPods() {
    for (const char* path : {"cni0/brif/veth1", "veth1/master", "cali7", "br1/brif/eth1",
                             "eth1/device", "eth1/master", "flannel.1"})
      std::filesystem::create_directories(bench.path(std::string("net/") + path));
    for (const std::string device :
         {"eth0", "cni0", "veth1", "cali7", "br1", "eth1", "flannel.1"}) {
      bench.write("net/" + device + "/type", "1\n");
      bench.write("net/" + device + "/uevent", device == "flannel.1" ? "DEVTYPE=vxlan\n" : "");
    }
  }
};

TEST_F(NodeWithPods, AnIsolatedNodeStillReachesThem) {
  ASSERT_TRUE(bench.apply(plan("net.isolate", {{"from", "*"}})).ok);
  for (const std::string device : {"cni0", "cali7"})
    for (const std::string way : {"iifname", "oifname"})
      EXPECT_THAT(rules(), HasSubstr(fmt::format("{} \"{}\" accept", way, device)));
  for (const char* device : {"eth0", "eth1", "br1", "flannel.1"})
    EXPECT_THAT(rules(), Not(HasSubstr(device)));
}

TEST_F(NodeWithPods, SoItDoesWithFiltersOfTc) {
  no_nft();
  ASSERT_TRUE(bench.apply(plan("net.isolate", {{"from", "*"}})).ok);
  EXPECT_THAT(rules(), HasSubstr("dev eth0 ingress"));
  EXPECT_THAT(rules(), HasSubstr("dev br1 ingress"));
  EXPECT_THAT(rules(), Not(HasSubstr("dev cni0")));
  EXPECT_THAT(rules(), Not(HasSubstr("dev cali7")));
}

TEST_F(NodeWithPods, TheirResolverFailsWithTheNodes) {
  ASSERT_TRUE(bench.apply(plan("net.dns-failure", {{"from", "*"}})).ok);
  EXPECT_THAT(rules(), Not(HasSubstr("cni0")));
}

struct FilterObstacle {
  const char* fault;
  std::map<std::string, std::string> params;
  std::function<void(testing_support::ScriptBench&)> make;
  const char* says;
};

TEST_F(NetFilterScripts, WhatTcCannotDoIsRefusedWithBothReasons) {
  const auto nothing = [](auto&) {};
  const std::vector<FilterObstacle> obstacles{
      {"net.port-block", {{"ports", "80"}, {"mode", "reject"}}, nothing, "not tell the sender"},
      {"net.partition", {}, [](auto& b) { b.tool("id", "echo 1000"); }, "we are not root"},
      {"net.partition",
       {},
       [](auto& b) { b.write("qdiscs", "eth0 ingress\n"); },
       "an ingress qdisc of somebody else's"},
      {"net.partition",
       {},
       [](auto& b) { b.write("filters", "eth0 egress all 1 0x1 - cafe\n"); },
       "somebody else's at egress (flower at pref 1)"},
      {"net.black-hole",
       {},
       [](auto& b) {
         b.write("no-modules", "");
         std::filesystem::remove(b.path("module/act_police"));
       },
       "no act_police"}};
  no_nft();
  for (const FilterObstacle& obstacle : obstacles) {
    const FaultPlan plan = this->plan(obstacle.fault, obstacle.params);
    for (const char* file : {"qdiscs", "filters"}) bench.remove(file);
    bench.tool("id", "echo 0");
    EXPECT_TRUE(bench.ready(this->plan("net.partition")).ok);
    obstacle.make(bench);
    const auto ready = bench.ready(plan);
    EXPECT_FALSE(ready.ok) << obstacle.says;
    EXPECT_THAT(ready.err, HasSubstr(obstacle.says));
    EXPECT_THAT(ready.err, HasSubstr("Operation not supported")) << "why it is not nft";
  }
}

TEST_F(NetFilterScripts, FiltersOfOthersInTheOtherDirectionDoNotMatter) {
  no_nft();
  bench.write("qdiscs", "eth0 clsact\n");
  bench.write("filters", "eth0 egress all 1 0x1 - cafe\n");
  const FaultPlan plan = this->plan("net.one-way");
  ASSERT_TRUE(bench.ready(plan).ok) << bench.ready(plan).err;
  ASSERT_TRUE(bench.apply(plan).ok);
  EXPECT_TRUE(bench.fire(plan).ok);
  EXPECT_EQ(bench.read("filters"), "eth0 egress all 1 0x1 - cafe\n");
  EXPECT_EQ(bench.read("qdiscs"), "eth0 clsact\n") << "somebody else's, as it was";
}

// What one fault had to add, the other one goes on using.
TEST_F(NetFilterScripts, BesideAQueueOfAnotherFaultTheLastOneRemovesTheQdisc) {
  no_nft();
  bench.remove("silent");
  const FaultPlan late = this->plan("net.delay", {}, "00000002");
  const FaultPlan cut = this->plan("net.partition");
  ASSERT_TRUE(bench.apply(late).ok);
  ASSERT_TRUE(bench.ready(cut).ok) << bench.ready(cut).err;
  ASSERT_TRUE(bench.apply(cut).ok);
  const std::string filters = bench.read("filters");
  const auto pref_of = [&](const std::string& token) {
    const std::string before = filters.substr(0, filters.find(token + "\n"));
    int pref = 0;
    EXPECT_EQ(std::sscanf(before.substr(before.rfind('\n') + 1).c_str(), "%*s %*s %*s %d", &pref),
              1);
    return pref;
  };
  EXPECT_LT(pref_of("0123abcd"), pref_of("00000002")) << "none comes back from the queue";
  const auto undone = bench.fire(late);
  EXPECT_TRUE(undone.ok) << undone.err;
  EXPECT_FALSE(bench.has("module/ifb")) << "nobody else uses it";
  EXPECT_EQ(bench.read("qdiscs"), "eth0 clsact\n");
  EXPECT_THAT(bench.read("filters"), HasSubstr("0123abcd"));
  EXPECT_TRUE(bench.fire(cut).ok);
  EXPECT_EQ(bench.read("filters") + bench.read("qdiscs"), "");
}

TEST_F(NetFilterScripts, FiltersThatHitNothingAreNoFault) {
  no_nft();
  const FaultPlan plan = this->plan("net.partition");
  bench.write("swallows-filters", "");
  ASSERT_TRUE(bench.apply(plan).ok);
  EXPECT_THAT(bench.confirm(plan).err, HasSubstr("have hit no packet"));
  bench.remove("silent");
  EXPECT_THAT(bench.confirm(plan).err, HasSubstr("still answers a ping"));
  bench.write("silent", "");
  bench.remove("swallows-filters");
  bench.write("misses", "");
  ASSERT_TRUE(bench.apply(plan).ok);
  EXPECT_THAT(bench.confirm(plan).err, HasSubstr("have hit no packet"));
}

TEST_F(NetFilterScripts, HalfOfTheFiltersAreUndoneAndWhatStaysIsSeen) {
  no_nft();
  const FaultPlan plan = this->plan("net.partition");
  bench.write("refuses-filters", "");
  EXPECT_THAT(bench.apply(plan).err, HasSubstr("tc does not take the rules"));
  EXPECT_THAT(bench.read("filters"), HasSubstr("0123abcd")) << "those for our own connection";
  bench.write("keeps-filters", "");
  EXPECT_TRUE(bench.undo(plan).ok);
  EXPECT_THAT(bench.undone(plan).err, HasSubstr("still has filters of ours"));
  bench.remove("keeps-filters");
  EXPECT_TRUE(bench.fire(plan).ok);
  EXPECT_EQ(bench.read("filters") + bench.read("qdiscs"), "");
}

TEST_F(NetFilterScripts, FlapsByEither) {
  const FaultPlan plan = this->plan("net.flap", {{"down", "2s"}, {"up", "3s"}});
  bench.tool("systemd-run", "while [ \"$1\" != /bin/sh ]; do shift; done; \"$@\"; exit 0");
  // The second rest ends the process that flaps.
  bench.tool("sleep", R"sh(cat "$W/table" "$W/filters" >"$W/at-$1" 2>/dev/null
    [ "$1" != 3.000 ] || kill $PPID)sh");
  bench.tool("systemctl", "[ \"$1\" = is-active ] && [ ! -e \"$W/ended\" ]");
  for (const char* way : {"nft", "tc"}) {
    if (way == std::string("tc")) no_nft();
    const auto applied = bench.apply(plan);
    ASSERT_TRUE(applied.ok) << applied.err;
    EXPECT_THAT(bench.read("at-2.000"), HasSubstr(way == std::string("tc") ? "0123abcd" : "drop"));
    EXPECT_EQ(bench.read("at-3.000"), "") << way;
    EXPECT_THAT(bench.confirm(plan).out, HasSubstr(std::string("thrown away by ") + way));
    bench.write("ended", "");
    EXPECT_TRUE(bench.fire(plan).ok);
    bench.remove("ended");
    EXPECT_EQ(bench.read("filters") + bench.read("qdiscs"), "");
  }
}

}  // namespace
}  // namespace ernstfall
