// drbd_outdate_test: the scripts of drbd.outdate on a DRBD of the test's own, which outdates a
// Secondary by itself when it leaves, as 9 does, or not, as 8.4.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/mocks/script_bench.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;
using testing_support::ScriptBench;

constexpr std::string_view kWhole =
    "exists resource name:r0 role:Secondary suspended:no\n"
    "exists connection name:r0 peer-node-id:0 conn-name:prod connection:Connected role:Primary\n"
    "exists device name:r0 volume:0 minor:0 disk:UpToDate\n"
    "exists peer-device name:r0 peer-node-id:0 conn-name:prod volume:0 replication:Established "
    "peer-disk:UpToDate resync-suspended:no\n";

class DrbdOutdate : public ::testing::TestWithParam<bool> {
 protected:
  DrbdOutdate() {
    bench.write("events", std::string(kWhole));
    if (GetParam()) bench.write("nine", "");
    bench.tool(
        "drbdsetup",
        "case $1 in events2) cat $W/events ;; show) echo '_this_host ipv4 10.0.0.1:7789;' ;; "
        "esac");
    bench.tool(
        "drbdadm",
        "outdate() { sed -i 's/ disk:[A-Za-z]*/ disk:Outdated/' $W/events; }\n"
        "case $1 in sh-dev) echo /dev/drbd0 ;; sh-ll-dev) echo /dev/vdb ;;\n"
        "  disconnect) sed -i 's/connection:Connected/connection:StandAlone/' $W/events\n"
        "    [ ! -e $W/nine ] || outdate ;;\n"
        "  outdate) ! grep -q ' disk:Outdated' $W/events || exit 20; outdate ;;\n"
        "  primary) echo 'State change failed: (-7) Refusing to be Primary' >&2; exit 17 ;;\n"
        "esac");
    bench.tool("ss", "grep -q StandAlone $W/events || echo 0 0 10.0.0.1:7789 10.0.0.2:40000");
    for (const char* name : {"prod", "mirror"}) {
      Node node;
      node.name = name;
      cluster.nodes.push_back(node);
    }
    cluster.drbd = DrbdConfig{"r0", {"prod", "mirror"}};
  }
  FaultPlan plan() {
    FaultStep step;
    step.fault = "drbd.outdate";
    step.on = "mirror";
    auto made = plan_fault({*cluster.find_node("mirror"), "boot-1", &cluster, "0123abcd"}, step);
    EXPECT_TRUE(made) << to_string(made.error());
    return *made;
  }
  ScriptBench bench;
  Cluster cluster;
};

TEST_P(DrbdOutdate, TakesEffectWhoeverOutdatesIt) {
  const auto ready = bench.ready(plan());
  ASSERT_TRUE(ready.ok) << ready.err;
  const auto applied = bench.apply(plan());
  ASSERT_TRUE(applied.ok) << applied.err;
  const auto seen = bench.confirm(plan());
  EXPECT_TRUE(seen.ok) << seen.err;
  EXPECT_THAT(seen.out, HasSubstr("r0 is Outdated, and refuses"));
}

INSTANTIATE_TEST_SUITE_P(Drbd, DrbdOutdate, ::testing::Bool(),
                         [](const auto& instance) { return instance.param ? "nine" : "eight"; });

}  // namespace
}  // namespace ernstfall
