// exposure_test: which faults can cost prod its unflushed writes, on which kind of cluster.
#include "harness/execution/run/protection/exposure.h"

#include <gmock/gmock.h>

#include "harness/foundation/core/lists.h"
#include "tests/mocks/sim_nodes.h"
#include "tests/mocks/sim_replicas.h"
#include "tests/unit/execution/run/state_testing.h"

namespace ernstfall {
namespace {

using Exposed = Exposure::Kind;

class ExposedPrimary : public ::testing::Test {
 protected:
  ExposedPrimary() {
    sim_.cluster.drbd = DrbdConfig{"r0", {"prod", "mirror", "load"}};
    for (const Node& node : sim_.cluster.nodes) plan_.state.nodes.emplace_back(node.name, "== end");
    add_replica(plan_.state, "prod").role = "Primary";
  }
  NodeFacts& prod() { return plan_.state.nodes.front(); }
  void set(const std::string& key, const std::string& value) {
    prod().sections["all-drbd-options"]->append(
        fmt::format("resource r0 {{ options {{ {} {}; }} }}\n", key, value));
  }
  Exposed by(const std::string& fault, const std::string& node, const Params& params = {}) const {
    PlannedStep planned = sim::step_on(fault, node, params);
    planned.step.hold = hold_;
    planned.plans.front().traits = find_fault(fault)->traits;
    const std::vector<Exposure> all = exposures_of(planned, plan_, sim_.cluster);
    const Exposure* found = find_by(all, &Exposure::node, "prod");
    return found == nullptr ? Exposed::none : found->kind;
  }
  static Params text(const std::string& name, const std::string& value) {
    return {{name, {ParamValue::Kind::text, value}}};
  }

  sim::SimCluster sim_{{"prod", "mirror", "load"}};
  PreflightResult plan_;
  Nanos hold_ = std::chrono::minutes(5);
};

TEST_F(ExposedPrimary, WhereNothingTakesOverOnlyItsDeathAndItsDiskCount) {
  Argv faults;
  for (const FaultType* type : all_faults())
    if (by(std::string(type->name), "prod", text("device", "/dev/mapper/luks")) != Exposed::none)
      faults.emplace_back(type->name);
  EXPECT_THAT(faults, ::testing::ElementsAre("disk.error", "disk.thin-full", "node.crash",
                                             "node.power-cycle", "node.power-off"));
  EXPECT_EQ(by("node.power-off", "mirror"), Exposed::none);
  EXPECT_EQ(by("node.reboot", "prod", {{"force", {ParamValue::Kind::boolean, "true", 1}}}),
            Exposed::node_dies);
}

TEST_F(ExposedPrimary, DrbdHidesTheErrorsOfItsOwnDiskUnlessItPassesThemOn) {
  const Params own_disk = text("device", sim_.cluster.drbd->disk);
  EXPECT_EQ(by("disk.error", "prod", own_disk), Exposed::none);
  set("on-io-error", "pass_on");
  EXPECT_EQ(by("disk.error", "prod", own_disk), Exposed::volume_fails);
}

TEST_F(ExposedPrimary, ARunbookGivesAnIsolatedPrimaryUp) {
  plan_.operator_steps.emplace_back();
  EXPECT_EQ(by("net.isolate", "prod"), Exposed::may_be_given_up);
  EXPECT_EQ(by("node.freeze", "prod"), Exposed::may_be_given_up);
}

TEST_F(ExposedPrimary, ItsVolumeFailsOnlyWhenItLosesEveryOtherVote) {
  set("quorum", "majority");
  set("on-no-quorum", "io-error");
  EXPECT_EQ(by("net.isolate", "prod"), Exposed::volume_fails);
  EXPECT_EQ(by("net.partition", "prod", text("from", "mirror,load")), Exposed::volume_fails);
  EXPECT_EQ(by("net.partition", "prod", text("from", "mirror")), Exposed::none);
  EXPECT_EQ(by("net.isolate", "mirror"), Exposed::none);
}

TEST_F(ExposedPrimary, PacemakerMayResetItForTroubleThatUsersWouldNotNotice) {
  prod().sections["units"] = "pacemaker.service loaded active running\n";
  EXPECT_EQ(by("net.partition", "prod", text("from", "mirror")), Exposed::may_be_reset);
  EXPECT_EQ(by("net.isolate", "mirror"), Exposed::may_be_reset);
  EXPECT_EQ(by("net.drop", "prod"), Exposed::may_be_reset);
  EXPECT_EQ(by("unit.kill", "prod", text("unit", "corosync.service")), Exposed::may_be_reset);
  EXPECT_EQ(by("resource.memory", "prod", text("until", "oom")), Exposed::may_be_reset);
  EXPECT_EQ(by("resource.memory", "prod"), Exposed::none);
  EXPECT_EQ(by("unit.kill", "prod", text("unit", "apache2.service")), Exposed::none);
  EXPECT_EQ(by("net.throttle", "mirror"), Exposed::none);
}

TEST_F(ExposedPrimary, WithoutAVoteToSpareAFaultElsewhereFailsItsVolume) {
  set("quorum", "majority");
  set("on-no-quorum", "io-error");
  sim_.cluster.drbd->nodes = {"prod", "mirror"};
  EXPECT_EQ(by("net.isolate", "mirror"), Exposed::volume_fails);
  EXPECT_EQ(by("node.power-off", "mirror"), Exposed::volume_fails);
  EXPECT_EQ(by("net.drop", "mirror"), Exposed::may_be_reset);
  EXPECT_EQ(by("net.isolate", "load"), Exposed::none);
  EXPECT_EQ(by("node.reboot", "mirror"), Exposed::none);
  sim_.cluster.drbd->nodes.emplace_back("load");
  EXPECT_EQ(by("net.isolate", "load"), Exposed::none);
  set("quorum", "all");
  EXPECT_EQ(by("net.isolate", "load"), Exposed::volume_fails);
  EXPECT_EQ(by("net.partition", "prod", text("from", "load")), Exposed::volume_fails);
}

TEST_F(ExposedPrimary, WithoutACopyToSpareEvenARestartOfTheStandbyFailsItsVolume) {
  sim_.cluster.nodes[0].roles = {"drbd-primary"};
  sim_.cluster.nodes[1].roles = {"drbd-secondary"};
  set("quorum", "majority");
  set("on-no-quorum", "io-error");
  set("quorum-minimum-redundancy", "2");
  EXPECT_NE(by("node.reboot", "mirror"), Exposed::none);
  EXPECT_EQ(by("net.isolate", "load"), Exposed::none);
  EXPECT_EQ(by("drbd.rehearse", "mirror"), Exposed::none);
}

TEST_F(ExposedPrimary, AnIsolationThatEndsBeforeItsResetCannotBeProtected) {
  prod().sections["units"] = "pacemaker.service loaded active running\n";
  EXPECT_EQ(by("net.isolate", "prod"), Exposed::may_be_given_up);
  hold_ = std::chrono::seconds(20);
  EXPECT_EQ(by("net.isolate", "prod"), Exposed::may_be_reset);
}

TEST_F(ExposedPrimary, WithoutAQuorumTheOwnersTakeoverMayFollowAnyBrokenLink) {
  sim_.cluster.takeover_after = std::chrono::seconds(20);
  EXPECT_EQ(by("net.partition", "prod", text("from", "mirror")), Exposed::may_be_reset);
  set("quorum", "majority");
  EXPECT_EQ(by("net.partition", "prod", text("from", "mirror")), Exposed::none);
}

}  // namespace
}  // namespace ernstfall
