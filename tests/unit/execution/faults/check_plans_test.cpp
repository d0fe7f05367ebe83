// check_plans_test: which scenarios are refused on paper, before anything is touched.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <map>

#include "harness/execution/faults/fault.h"
#include "tests/mocks/fault_samples.h"

namespace ernstfall {
namespace {

using ::testing::HasSubstr;
using testing_support::power_cut_on;

// Power control, in the order prod, mirror.
Cluster pair_with_power(bool prod, bool mirror) {
  Cluster cluster;
  cluster.name = "home";
  for (const auto& [name, power] : {std::pair{"prod", prod}, std::pair{"mirror", mirror}}) {
    Node node;
    node.name = name;
    if (power) node.power.kind = PowerConfig::Kind::lab;
    cluster.nodes.push_back(node);
  }
  cluster.drbd = DrbdConfig{"r0", {"prod", "mirror"}};
  return cluster;
}

TEST(FaultPlans, ARoleAsTargetNeedsOnlyOneSuitableNode) {
  const Scenario scenario = power_cut_on("drbd-primary");
  EXPECT_TRUE(check_fault_plans(scenario, pair_with_power(true, true)));
  EXPECT_TRUE(check_fault_plans(scenario, pair_with_power(true, false)));
  const Status refused = check_fault_plans(scenario, pair_with_power(false, false));
  ASSERT_FALSE(refused);
  EXPECT_THAT(refused.error().what, HasSubstr("prod"));
  EXPECT_THAT(refused.error().what, HasSubstr("mirror"));
}

TEST(FaultPlans, EveryNamedTargetMustBeSuitable) {
  EXPECT_FALSE(check_fault_plans(power_cut_on("prod,mirror"), pair_with_power(true, false)));
}

using std::chrono::seconds;

Cluster pair_with_addresses() {
  Cluster cluster = pair_with_power(true, true);
  cluster.nodes[0].address = "192.0.2.1";
  cluster.nodes[1].address = "192.0.2.2";
  Node load;
  load.name = "load";
  load.address = "192.0.2.3";
  cluster.nodes.push_back(load);
  return cluster;
}

using Given = std::map<std::string, std::string>;

// One that begins beside the others, `at` s after the first, and holds for 20 s.
FaultStep beside(int at, const std::string& fault, const std::string& on, const Given& given) {
  FaultStep step;
  step.fault = fault;
  step.on = on;
  step.hold = seconds(20);
  step.at = seconds(at);
  step.place = "s.yaml:" + std::to_string(at + 1) + ":1";
  for (const auto& [name, text] : given)
    for (const ParamSpec& spec : find_fault(fault)->params)
      if (spec.name == name) step.params[name] = *parse_param(spec.kind, text);
  return step;
}

std::string trouble_of(const std::vector<FaultStep>& faults) {
  Scenario scenario;
  scenario.source = "s.yaml";
  scenario.faults = faults;
  const Status status = check_fault_plans(scenario, pair_with_addresses());
  return status ? "" : status.error().what;
}

TEST(FaultPairs, TwoFaultsOnTheSamePacketsAreRefusedWithAnAlternative) {
  const FaultStep late = beside(0, "net.delay", "prod", {{"from", "mirror"}});
  EXPECT_EQ(
      trouble_of({late, beside(5, "net.loss", "prod", {{"from", "mirror"}})}),
      "s.yaml:6:1: net.loss on prod: net.delay (s.yaml:1:1) holds the packets between prod and "
      "mirror at the same time; net.link does delay, jitter, loss and rate in one, and others "
      "can follow each other");
  EXPECT_THAT(trouble_of({late, beside(5, "net.loss", "prod", {})}), HasSubstr("everyone"));
  EXPECT_THAT(trouble_of({late, beside(5, "net.loss", "prod,mirror", {{"from", "load"}})}), "");
  EXPECT_EQ(trouble_of({late, beside(5, "net.loss", "mirror", {{"from", "prod"}})}), "");
  EXPECT_EQ(trouble_of({late, beside(5, "net.partition", "prod", {{"from", "mirror"}})}), "");
  EXPECT_EQ(trouble_of({late, beside(20, "net.loss", "prod", {{"from", "mirror"}})}), "")
      << "one follows the other";
  const auto of_ports = [&](const std::string& a, const std::string& b) {
    return trouble_of({beside(0, "net.delay", "prod", {{"ports", a}}),
                       beside(0, "net.loss", "prod", {{"ports", b}})});
  };
  EXPECT_NE(of_ports("80,7789-7799", "7790"), "");
  EXPECT_NE(of_ports("80", "any"), "");
  EXPECT_EQ(of_ports("80,7789-7799", "443,7800"), "");
}

TEST(FaultPairs, TwoFaultsOnOneUnitMountOrDeviceAreRefused) {
  const Given cloud{{"unit", "cloud"}};
  EXPECT_THAT(trouble_of({beside(0, "unit.stop", "prod", cloud),
                          beside(9, "unit.pause", "prod", {{"unit", "cloud.service"}})}),
              HasSubstr("unit.stop (s.yaml:1:1) holds cloud.service at the same time"));
  EXPECT_EQ(trouble_of({beside(0, "unit.stop", "prod", cloud),
                        beside(9, "unit.pause", "prod", {{"unit", "apache2"}})}),
            "");
  EXPECT_EQ(
      trouble_of({beside(0, "unit.kill", "prod", cloud), beside(9, "unit.kill", "prod", cloud)}),
      "")
      << "it ends by itself, mostly at once";
  const Given srv{{"mount", "/srv"}};
  EXPECT_NE(
      trouble_of({beside(0, "disk.fill", "prod", srv), beside(9, "disk.read-only", "prod", srv)}),
      "");
  EXPECT_EQ(trouble_of({beside(0, "disk.fill", "prod", srv),
                        beside(9, "disk.read-only", "prod", {{"mount", "/"}})}),
            "");
  const Given data{{"device", "/dev/mapper/data"}};
  EXPECT_NE(
      trouble_of({beside(0, "disk.slow", "prod", data), beside(9, "disk.error", "prod", data)}),
      "");
}

TEST(FaultPairs, ANodeWithoutPowerTakesNoFault) {
  const FaultStep off = beside(5, "node.power-off", "prod", {});
  EXPECT_THAT(trouble_of({off, beside(9, "net.isolate", "prod", {})}),
              HasSubstr("s.yaml:10:1: net.isolate on prod: it has no power then, because of "
                        "node.power-off (s.yaml:6:1)"));
  EXPECT_EQ(trouble_of({off, beside(9, "net.isolate", "mirror", {})}), "");
  EXPECT_EQ(trouble_of({off, beside(0, "net.isolate", "prod", {})}), "") << "it begins before";
}

TEST(FaultPairs, InASequenceOnlyWhatIsCertainCounts) {
  const auto in_turn = [](const std::string& fault) {
    FaultStep step = beside(0, fault, "drbd-primary", {{"from", "load"}});
    step.at.reset();
    return step;
  };
  EXPECT_EQ(trouble_of({in_turn("net.delay"), in_turn("net.loss")}), "");
  FaultStep through = beside(0, "net.loss", "drbd-primary", {{"from", "load"}});
  EXPECT_NE(trouble_of({in_turn("net.delay"), through}), "") << "the same words, the same node";
  through.at = seconds(25);
  EXPECT_EQ(trouble_of({in_turn("net.delay"), through}), "");
  EXPECT_EQ(trouble_of({in_turn("net.delay"), in_turn("net.duplicate"), through}), "")
      << "when the second begins is not known";
  through.hold = std::chrono::minutes(5);
  EXPECT_NE(trouble_of({in_turn("net.delay"), in_turn("net.duplicate"), through}), "");
}

}  // namespace
}  // namespace ernstfall
