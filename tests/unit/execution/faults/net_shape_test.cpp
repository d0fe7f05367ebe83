// net_shape_test: the scripts of net.reorder and net.corrupt, with a tc, an ip and a capture of the
// test's own; and that neither of the two takes late or lost packets for what it looks for.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <functional>
#include <numeric>
#include <optional>

#include "tests/mocks/net_bench.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;
using ::testing::Not;

class NetShapeScripts : public testing_support::NetBench {
 protected:
  // What the capture sees of a hundred packets and of their answers. `out` and `in`: what the queue
  // makes of a packet, by number: its place behind the queue, and whether it is whole.
  using Queue = std::function<std::optional<std::pair<int, bool>>(int)>;
  void packets(const Queue& out, const Queue& in, const Queue& network = untouched) {
    std::vector<int> through = pass(
        "out",
        [] {
          std::vector<int> all(100);
          std::iota(all.begin(), all.end(), 1);
          return all;
        }(),
        out);
    const std::vector<int> arrived = pass("arrived", through, network);
    (void)pass("in", arrived, in);
    bench.write("packets", text_);
    text_.clear();
  }
  static std::optional<std::pair<int, bool>> untouched(int) { return std::pair(0, true); }
  static std::optional<std::pair<int, bool>> loses(int n) {
    return n % 3 == 0 ? std::nullopt : std::optional(std::pair(0, true));
  }
  // Every tenth goes before the five that were in front of it.
  static std::optional<std::pair<int, bool>> overtakes(int n) {
    return std::pair(n % 10 == 0 ? -6 : 0, true);
  }
  static std::optional<std::pair<int, bool>> damages(int n) { return std::pair(0, n % 10 != 0); }

  static std::optional<std::pair<int, bool>> damages_others(int n) {
    return std::pair(0, n % 10 != 5);
  }

 private:
  // The numbers of what gets through whole, in the order in which they come out.
  std::vector<int> pass(const std::string& way, const std::vector<int>& numbers,
                        const Queue& queue) {
    std::vector<std::pair<int, std::pair<int, bool>>> places;
    int place = 0;
    for (const int n : numbers) {
      place += 10;
      if (const auto made = queue(n))
        places.push_back({place + made->first * 10 - 5 * (made->first != 0), {n, made->second}});
    }
    std::stable_sort(places.begin(), places.end(),
                     [](const auto& a, const auto& b) { return a.first < b.first; });
    std::vector<int> whole;
    for (const auto& [at, packet] : places) {
      text_ += fmt::format("{} {} {}\n", way, packet.first, packet.second ? "whole" : "damaged");
      if (packet.second || way == "arrived") whole.push_back(packet.first);
    }
    return whole;
  }
  std::string text_;
};

TEST_F(NetShapeScripts, TheWholeWayAndNothingIsLeft) {
  bench.write("filters", "eth0 egress ip 49152 0x9 - cafe\n");
  for (const char* fault : {"net.reorder", "net.corrupt"}) {
    const FaultPlan plan = this->plan(fault);
    const auto ready = bench.ready(plan);
    ASSERT_TRUE(ready.ok) << ready.err;
    const auto applied = bench.apply(plan);
    ASSERT_TRUE(applied.ok) << applied.err;
    EXPECT_TRUE(bench.has("net/ef0123abcdo"));
    EXPECT_THAT(bench.read("qdiscs"),
                HasSubstr(std::string("ef0123abcdi netem limit 20000 ") +
                          (plan.fault == "net.reorder" ? "delay" : "corrupt")));
    const Queue queue = plan.fault == "net.reorder" ? overtakes : damages;
    packets(queue, plan.fault == "net.reorder" ? queue : Queue(damages_others));
    const auto confirmed = bench.confirm(plan);
    EXPECT_TRUE(confirmed.ok) << confirmed.err;
    EXPECT_THAT(confirmed.out, HasSubstr("on their way out"));
    EXPECT_THAT(confirmed.out, HasSubstr("on their way in"));
    for (int i = 0; i < 2; ++i) {
      const auto fired = bench.fire(plan);
      EXPECT_TRUE(fired.ok) << fired.err;
    }
    EXPECT_EQ(bench.read("filters"), "eth0 egress ip 49152 0x9 - cafe\n") << "somebody else's";
    EXPECT_FALSE(bench.has("net/ef0123abcdo"));
    EXPECT_FALSE(bench.has("module/ifb"));
  }
}

TEST_F(NetShapeScripts, ReorderIsNotTakenForDelayLossDamageOrDoubles) {
  const FaultPlan plan = this->plan("net.reorder");
  ASSERT_TRUE(bench.apply(plan).ok);
  for (const Queue& queue : {Queue(untouched), Queue(loses), Queue(damages)}) {
    packets(queue, queue);
    const auto seen = bench.confirm(plan);
    EXPECT_FALSE(seen.ok) << seen.out;
    EXPECT_THAT(seen.err, HasSubstr("none was overtaken"));
  }
  bench.write("packets", "out 1 whole\nout 2 whole\nout 1 whole\nout 3 whole\n");
  EXPECT_THAT(bench.confirm(plan).err, HasSubstr("none was overtaken")) << "1 came twice";
}

TEST_F(NetShapeScripts, CorruptIsNotTakenForDelayLossOrReorder) {
  const FaultPlan plan = this->plan("net.corrupt");
  ASSERT_TRUE(bench.apply(plan).ok);
  for (const Queue& queue : {Queue(untouched), Queue(loses), Queue(overtakes)}) {
    packets(queue, queue);
    const auto seen = bench.confirm(plan);
    EXPECT_FALSE(seen.ok) << seen.out;
    EXPECT_THAT(seen.err, HasSubstr("none was damaged"));
  }
}

// Both ways means each of them; and what the network itself did is not ours.
TEST_F(NetShapeScripts, EveryWayHasToShowItByItself) {
  for (const char* fault : {"net.reorder", "net.corrupt"}) {
    const FaultPlan plan = this->plan(fault);
    const Queue queue = plan.fault == "net.reorder" ? overtakes : damages;
    ASSERT_TRUE(bench.apply(plan).ok);
    packets(queue, untouched);
    EXPECT_THAT(bench.confirm(plan).err, HasSubstr("on their way in none was")) << fault;
    packets(untouched, queue);
    EXPECT_THAT(bench.confirm(plan).err, HasSubstr("on their way out none was")) << fault;
    packets(queue, untouched, queue);
    EXPECT_THAT(bench.confirm(plan).err, HasSubstr("on their way in none was")) << fault;
    EXPECT_TRUE(bench.fire(plan).ok);
  }
}

TEST_F(NetShapeScripts, WhatCannotBeSeenIsNotConfirmed) {
  const FaultPlan plan = this->plan("net.corrupt");
  ASSERT_TRUE(bench.apply(plan).ok);
  bench.write("packets", "");
  EXPECT_THAT(bench.confirm(plan).err, HasSubstr("none of our packets was seen"));
  bench.write("blind", "");
  EXPECT_THAT(bench.confirm(plan).err, HasSubstr("no packet socket"));
  bench.write("misses", "");
  EXPECT_THAT(bench.confirm(plan).err, HasSubstr("no packet has been led through our queue"));
}

TEST_F(NetShapeScripts, WithPortsOnlyOutgoingPacketsAreChecked) {
  const FaultPlan plan = this->plan("net.corrupt", {{"ports", "7789"}});
  ASSERT_TRUE(bench.apply(plan).ok);
  packets(damages, untouched);
  const auto seen = bench.confirm(plan);
  EXPECT_TRUE(seen.ok) << seen.err;
  EXPECT_THAT(seen.out, Not(HasSubstr("on their way in")));
}

// Planted: a queue that does one thing and not the other.
TEST_F(NetShapeScripts, EveryPartOfABadLinkHasToBeSeen) {
  std::filesystem::create_directories(bench.path("module/sch_tbf"));
  const FaultPlan plan =
      this->plan("net.link", {{"delay", "100ms"}, {"loss", "10%"}, {"rate", "1Mbit"}});
  ASSERT_TRUE(bench.ready(plan).ok) << bench.ready(plan).err;
  ASSERT_TRUE(bench.apply(plan).ok);
  EXPECT_THAT(bench.read("qdiscs"), HasSubstr("ef0123abcdo parent 1:1 handle 2: tbf rate"));
  EXPECT_THAT(bench.confirm(plan).err, HasSubstr("expected at least 160 ms"));
  bench.write("ms", "201\n");
  EXPECT_THAT(bench.confirm(plan).err, HasSubstr("no packet was lost"));
  bench.write("sent", " Sent 840 bytes 10 pkt (dropped 2, overlimits 0 requeues 0)\n");
  EXPECT_THAT(bench.confirm(plan).err, HasSubstr("was not held back"));
  EXPECT_TRUE(bench.fire(plan).ok);
  EXPECT_EQ(bench.read("qdiscs"), "");
}

// Two faults may have a queue each for packets of their own, in whatever order their filters are.
TEST_F(NetShapeScripts, TwoOfThemWorkBesideEachOtherForOtherPackets) {
  const FaultPlan first = this->plan("net.loss", {{"ports", "80"}}, "00000002");
  const FaultPlan second = this->plan("net.loss", {{"ports", "443"}}, "00000001");
  ASSERT_TRUE(bench.apply(first).ok);
  EXPECT_TRUE(bench.ready(second).ok) << bench.ready(second).err;
  bench.write("filters", bench.read("filters") + "eth0 egress ip 65000 0x9 - cafe\n");
  EXPECT_THAT(bench.ready(second).err, HasSubstr("somebody else's"));
}

TEST_F(NetShapeScripts, HalfAppliedIsUndone) {
  const FaultPlan plan = this->plan("net.reorder");
  bench.write("refuses-filters", "");
  EXPECT_FALSE(bench.apply(plan).ok);
  EXPECT_TRUE(bench.has("net/ef0123abcdo"));
  EXPECT_TRUE(bench.fire(plan).ok);
  EXPECT_FALSE(bench.has("net/ef0123abcdo"));
  EXPECT_EQ(bench.read("qdiscs"), "");
}

TEST_F(NetShapeScripts, PeersThatAreSilentAreRefusedWhereTheirAnswersAreNeeded) {
  bench.write("silent", "");
  EXPECT_THAT(bench.ready(plan("net.corrupt")).err, HasSubstr("answers a ping"));
  EXPECT_TRUE(bench.ready(plan("net.corrupt", {{"direction", "out"}})).ok);
}

// mirror has an address of IPv6 as well; this node has no route there.
TEST_F(NetShapeScripts, APeersAddressOfAFamilyWithoutARouteIsNoReasonToRefuse) {
  const FaultPlan plan = this->plan("net.delay");
  EXPECT_TRUE(bench.ready(plan).ok) << bench.ready(plan).err;
  ASSERT_TRUE(bench.apply(plan).ok);
  EXPECT_THAT(bench.read("filters"), HasSubstr("eth0 egress ipv6"));
  bench.tool("ip", "exit 2");
  EXPECT_THAT(bench.ready(plan).err, HasSubstr("no route to"));
}

}  // namespace
}  // namespace ernstfall
