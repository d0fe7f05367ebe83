// harness_dependencies_test: no fault takes away the harness's machine, or its way to the undo.
#include "harness/execution/run/guards/harness_dependencies.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "tests/mocks/sim_nodes.h"
#include "tests/mocks/sim_replicas.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;

class HarnessPlace : public ::testing::Test {
 protected:
  HarnessPlace() {
    state_.nodes = {{"prod", "== boot\nof-prod\n== end"}, {"load", "== end"}};
    for (const char* address : {"192.0.2.11", "172.17.0.1"}) add_address(state_.nodes[0], address);
    for (const char* address : {"192.0.2.13", "172.17.0.1"}) add_address(state_.nodes[1], address);
  }
  static void add_address(NodeFacts& node, const std::string& address) {
    node.sections["addresses"]->append("2: eth0    inet " + address + "/24 scope global\n");
  }
  std::string answer(const std::string& fault, const std::string& node, const Params& params = {}) {
    const PlannedStep planned = sim::step_on(fault, node, params);
    Scenario scenario;
    scenario.faults = {planned.step};
    const OwnMachine machine{boot_id_, false,
                             [this](const std::string& host) {
                               return std::vector{host, gateways_[host]};
                             },
                             [this](const SshAccess&) { return jumps_; },
                             [](const std::string& mount) { return mount == "/"; }};
    return sim::refusal_of(
        check_standpoint(planned, find_standpoint(*sim_.set, scenario, state_, machine, {})));
  }
  sim::SimCluster sim_{{"prod", "load"}};
  PowerConfig& power_ = sim_.cluster.nodes.front().power;
  ClusterFacts state_;
  std::string boot_id_ = "of-a-laptop";
  std::map<std::string, std::string> gateways_;
  std::vector<std::string> jumps_;
};

TEST_F(HarnessPlace, OutsideTheClusterEveryFaultIsAllowed) {
  power_.on = {"./power", "prod", "on"};
  for (const FaultType* fault : all_faults())
    EXPECT_EQ(answer(std::string(fault->name), "prod"), "allowed") << fault->name;
}

TEST_F(HarnessPlace, ItsOwnNodeIsSpared) {
  boot_id_ = "of-prod";
  for (const char* fault :
       {"node.power-off", "node.power-cycle", "node.crash", "node.reboot", "node.freeze",
        "net.isolate", "resource.memory", "resource.processes"}) {
    EXPECT_THAT(answer(fault, "prod"), HasSubstr("own-machine")) << fault;
    EXPECT_EQ(answer(fault, "load"), "allowed") << fault;
  }
  EXPECT_THAT(answer("disk.fill", "prod", {{"mount", {ParamValue::Kind::text, "/"}}}),
              HasSubstr("own-machine"));
  EXPECT_EQ(answer("disk.fill", "prod", {{"mount", {ParamValue::Kind::text, "/srv"}}}), "allowed");
  for (const char* fault : {"drbd.rehearse", "drbd.disconnect", "unit.kill"})
    EXPECT_EQ(answer(fault, "prod"), "allowed") << fault;
}

TEST_F(HarnessPlace, ItsJumpHostIsSpared) {
  for (const char* jump : {"ssh load", "ssh root@192.0.2.13:2222", "ssh root@[192.0.2.13]:2222",
                           "ssh -q -W %h:%p load"}) {
    jumps_ = {jump};
    EXPECT_THAT(answer("net.isolate", "load"), HasSubstr("needs load to reach prod")) << jump;
    EXPECT_EQ(answer("node.power-off", "prod"), "allowed") << jump;
  }
}

TEST_F(HarnessPlace, ANodeWhoseAddressTheOthersSeeIsOnTheWay) {
  add_address(state_.nodes[1], "127.0.0.1");  // how simulated nodes see us
  EXPECT_THAT(answer("node.reboot", "load"), HasSubstr("needs load to reach prod"));
}

TEST_F(HarnessPlace, ItsRouteToThePowerControlIsSpared) {
  power_.host = "198.51.100.7";
  gateways_[power_.host] = "172.17.0.1";
  EXPECT_EQ(answer("node.power-off", "prod"), "allowed") << "every node has that address";
  gateways_[power_.host] = "192.0.2.11";
  EXPECT_THAT(answer("node.power-off", "prod"), HasSubstr("power control of prod"));
  EXPECT_EQ(answer("net.isolate", "prod"), "allowed") << "its undo needs no power control";
}

TEST_F(HarnessPlace, APowerControlOnTheTargetNodeDoesNotCount) {
  for (const char* word : {"http://192.0.2.11:8123/plug/on", "http://192.0.2.11:$PORT/on",
                           "--connect=qemu+ssh://root@192.0.2.11/system"}) {
    power_.on = {"switch", word};
    EXPECT_THAT(answer("node.power-off", "prod"), HasSubstr("power control of prod")) << word;
  }
  power_ = {};
  power_.kind = PowerConfig::Kind::amt;
  power_.url = "https://192.0.2.11:16993";
  EXPECT_EQ(answer("node.power-off", "prod"), "allowed") << "AMT shares its machine's address";
}

TEST_F(HarnessPlace, TheOwnerCanNameWhatItCannotSee) {
  sim_.cluster.guards.harness_needs = {"load"};
  EXPECT_THAT(answer("node.reboot", "load"), HasSubstr("guards.harness_needs"));
}

}  // namespace
}  // namespace ernstfall
