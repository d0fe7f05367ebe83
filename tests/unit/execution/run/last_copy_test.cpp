// last_copy_test: no fault takes the last good copy of any DRBD resource on its node.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "harness/execution/run/guards/guards.h"
#include "tests/mocks/sim_nodes.h"
#include "tests/mocks/sim_replicas.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;

class LastCopy : public ::testing::Test {
 protected:
  LastCopy() { sim_.cluster.drbd = DrbdConfig{"r0", {"prod", "mirror"}}; }
  void second_resource(const sim::SimReplica& prod, const sim::SimReplica& mirror) {
    sim_["prod"].state_text = sim::replicas_text({{"r0", "Primary"}, prod});
    sim_["mirror"].state_text = sim::replicas_text({{}, mirror});
  }
  std::string answer(const std::string& fault, const std::string& node,
                     const Params& params = {}) const {
    return sim::refusal_of(
        check_last_copy(sim::step_on(fault, node, params),
                        observe_replicas(*sim_.set, {"prod", "mirror", "load"}, {}), sim_.cluster));
  }
  sim::SimCluster sim_{{"prod", "mirror", "load"}};
};

TEST_F(LastCopy, AHealthySecondResourceRefusesNothing) {
  second_resource({"db"}, {"db", "Primary"});
  for (const FaultType* fault : all_faults())
    EXPECT_EQ(answer(std::string(fault->name), "mirror"), "allowed") << fault->name;
}

TEST_F(LastCopy, EveryFaultThatTakesTheNodeNamesTheOtherResource) {
  for (const char* disk : {"Outdated", "Inconsistent", "Diskless", "UpToDate"}) {
    second_resource({"db", "Secondary", disk, "DUnknown"},
                    {"db", "Primary", "UpToDate", "DUnknown"});
    for (const char* fault : {"node.power-off", "node.power-cycle", "node.crash", "node.reboot",
                              "node.freeze", "net.isolate", "disk.error"})
      EXPECT_THAT(answer(fault, "mirror"), HasSubstr("resource db")) << fault << ", " << disk;
    EXPECT_EQ(answer("node.power-off", "prod"), "allowed") << disk;
  }
}

TEST_F(LastCopy, AFaultOnOneResourceLeavesTheOthersAlone) {
  second_resource({"db", "Secondary", "Outdated", "DUnknown"},
                  {"db", "Primary", "UpToDate", "DUnknown"});
  EXPECT_EQ(answer("drbd.rehearse", "mirror"), "allowed");
  EXPECT_EQ(answer("drbd.detach", "mirror"), "allowed");
  EXPECT_THAT(answer("drbd.detach", "mirror", {{"resource", {ParamValue::Kind::text, "db"}}}),
              HasSubstr("resource db"));
}

TEST_F(LastCopy, NoLinkIsCutUnderAPrimaryThatReadsFromItsPeer) {
  second_resource({"db", "Primary", "Inconsistent"},
                  {"db", "Secondary", "UpToDate", "Inconsistent"});
  for (const char* fault : {"net.partition", "net.flap", "net.loss", "net.port-block"})
    EXPECT_THAT(answer(fault, "mirror"), HasSubstr("prod serves resource db")) << fault;
}

TEST_F(LastCopy, ADisconnectedStandbyIsNoGoodCopyWhateverItSays) {
  sim_["prod"].state_text = sim::replicas_text({{"r0", "Primary", "UpToDate", "DUnknown"}});
  sim_["mirror"].state_text = sim::replicas_text({{"r0", "Secondary", "UpToDate", "DUnknown"}});
  EXPECT_THAT(answer("node.power-off", "prod"), HasSubstr("resource r0"));
}

TEST_F(LastCopy, NodesOutsideOurResourceAreGuardedToo) {
  sim_["load"].state_text = sim::replicas_text({{"mail", "Primary"}});
  EXPECT_EQ(answer("node.reboot", "load"), "allowed") << "its peer is not in the cluster file";
  sim_["load"].state_text = sim::replicas_text({{"mail", "Primary", "UpToDate", "DUnknown"}});
  EXPECT_THAT(answer("node.reboot", "load"), HasSubstr("resource mail"));
  sim_["load"].state_text = "== events2\nsh: drbdsetup: not found\n";
  EXPECT_THAT(answer("node.reboot", "load"), HasSubstr("cannot be read"));
  sim_["load"].on = false;
  EXPECT_THAT(answer("node.reboot", "load"), HasSubstr("did not say"));
}

}  // namespace
}  // namespace ernstfall
