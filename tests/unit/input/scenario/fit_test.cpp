// fit_test: what words in braces become in a cluster, and what is said when it has no such part.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>

#include "harness/input/scenario/scenario.h"
#include "tests/mocks/shipped_catalogue.h"

namespace ernstfall {
namespace {

using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

Cluster cluster_of(const std::string& more = "") {
  const auto cluster = parse_cluster(R"(
cluster: home
nodes:
  atlas: {address: 192.0.2.1, roles: [drbd-secondary]}
  borg: {address: 192.0.2.2, roles: [drbd-primary, service]}
  curie: {address: 192.0.2.3, roles: [ingress]}
drbd: {resource: files, nodes: [atlas, borg], mount: /srv/my-files, disk: /dev/vg0/files}
service: {url: "https://c.example/", units: [a.service, b.service], health: {path: /health}}
)" + more,
                                     "home.yaml");
  EXPECT_TRUE(cluster) << to_string(cluster.error());
  return cluster.value_or(Cluster{});
}

Result<Scenario> fitted(const std::string& text, const Cluster& cluster) {
  const auto scenario = parse_scenario(text, "s.yaml", testing_support::shipped_catalogue());
  EXPECT_TRUE(scenario) << to_string(scenario.error());
  return fit_scenario(scenario.value_or(Scenario{}), cluster);
}

constexpr const char* kPowerCut = R"(
title: "{primary} loses power"
effect: nobody promotes {standby}
faults: [{fault: node.power-off, on: "{primary}", hold: 1s}]
probes: [{probe: http.get, with: {path: "{health}"}}]
load: [{load: canary.block, with: {path: "{volume}"}}]
)";

TEST(FitScenario, SaysTheClustersOwnNames) {
  const auto scenario = fitted(kPowerCut, cluster_of());
  ASSERT_TRUE(scenario) << to_string(scenario.error());
  EXPECT_EQ(scenario->title, "borg loses power");
  EXPECT_EQ(scenario->effect, "nobody promotes atlas");
  EXPECT_EQ(scenario->faults[0].on, "borg");
  EXPECT_EQ(scenario->probes[0].params.at("path").text, "/health");
  EXPECT_FALSE(scenario->probes[0].params.contains("json")) << "only what the cluster file says";
  EXPECT_EQ(scenario->loads[0].params.at("path").text, "/srv/my-files");
  EXPECT_EQ(scenario->primary, "borg") << "or a run would hit the wrong node after a failover";
  // Once more changes nothing: a suite keeps its scenario as it ran.
  EXPECT_EQ(dump_scenario(*fit_scenario(*scenario, cluster_of())), dump_scenario(*scenario));
}

TEST(FitScenario, LeavesOutWhatCannotBeAskedWithAClientOrWithoutAService) {
  const std::string text = R"(
title: t
faults: [{fault: node.power-off, on: borg, hold: 1s}]
probes: [{probe: http.get, with: {path: "{health}"}}, {probe: webdav.write}, {probe: node.reach, on: "*"}]
load: [{load: ledger.webdav}]
expect: {rto_max: 1s}
)";
  Cluster cluster = cluster_of();
  cluster.service->client = {"folder", "/mnt"};
  EXPECT_EQ(fitted(text, cluster).value().probes.at(0).probe, "webdav.write");
  cluster.service.reset();
  const Scenario bare = fitted(text, cluster).value();
  EXPECT_EQ(bare.probes.at(0).probe, "node.reach");
  EXPECT_EQ(bare.loads.at(0).params.at("path").text, "/srv/my-files");
  EXPECT_FALSE(bare.expect.rto_max);
}

TEST(FitScenario, NamesOfNodesStayAsTheyAre) {
  const auto scenario =
      fitted("title: t\nfaults: [{fault: node.power-off, on: atlas, hold: 1s}]\nprobes: []\n",
             cluster_of());
  ASSERT_TRUE(scenario);
  EXPECT_EQ(scenario->faults[0].on, "atlas");
  EXPECT_EQ(scenario->primary, "") << "it hits atlas whatever atlas is";
}

TEST(FitScenario, WhatTheClusterLacksIsSaidOnceEach) {
  const auto cluster =
      parse_cluster("cluster: bare\nnodes: {a: {address: 192.0.2.1}}\n", "bare.yaml");
  const auto scenario = fitted(kPowerCut, *cluster);
  ASSERT_FALSE(scenario);
  EXPECT_EQ(scenario.error().code, Errc::usage);
  const std::string& what = scenario.error().what;
  EXPECT_THAT(what, HasSubstr("{primary}: cluster bare has no node with the role `drbd-primary`"));
  EXPECT_THAT(what, HasSubstr("{volume}: cluster bare has no `drbd`"));
}

TEST(FitScenario, ANodesNameIsNoRole) {
  const auto cluster = parse_cluster(
      "cluster: old\nnodes: {prod: {address: 192.0.2.1}, mirror: {address: 192.0.2.2}}\n"
      "drbd: {resource: r0, nodes: [prod, mirror]}\nservice: {url: \"https://c.example/\"}\n",
      "old.yaml");
  ASSERT_TRUE(cluster);
  const auto scenario = fitted(kPowerCut, *cluster);
  ASSERT_FALSE(scenario);
  EXPECT_THAT(scenario.error().what, testing::HasSubstr("no node with the role `drbd-primary`"));
}

TEST(FitScenario, TheVolumeAndTheHealthCheckHaveDefaults) {
  const auto cluster = parse_cluster(
      "cluster: c\nnodes:\n  a: {address: 192.0.2.1, roles: [drbd-primary]}\n"
      "  b: {address: 192.0.2.2, roles: [drbd-secondary]}\n"
      "drbd: {resource: r0, nodes: [a, b]}\nservice: {url: \"https://c.example/\"}\n",
      "c.yaml");
  ASSERT_TRUE(cluster);
  const auto scenario = fitted(kPowerCut, *cluster);
  ASSERT_TRUE(scenario) << to_string(scenario.error());
  EXPECT_EQ(scenario->loads[0].params.at("path").text, "/srv/cloud");
  EXPECT_EQ(scenario->probes[0].params.at("json").text, R"({"installed":true})");
}

constexpr const char* kAttended = R"(
title: t
faults: []
probes: []
operator:
  reaction: 1s
  then: [{name: "say {standby}", on: "{standby}", run: [echo, "{resource}", "{mount-unit}"]}]
)";

TEST(FitScenario, AnOperatorWithoutStepsFollowsTheClustersRunbook) {
  const auto scenario = fitted(kAttended, cluster_of(R"(
runbook:
  steps: [{name: start, on: atlas, run: [systemctl, start, "{service}", --no-block]}]
  restore: [{name: stop, on: atlas, run: [systemctl, stop, "{unit}"]}]
)"));
  ASSERT_TRUE(scenario) << to_string(scenario.error());
  ASSERT_EQ(scenario->attended->steps.size(), 2U);
  EXPECT_THAT(scenario->attended->steps[0].run,
              ElementsAre("systemctl", "start", "a.service", "b.service", "--no-block"));
  EXPECT_EQ(scenario->attended->steps[1].name, "say atlas");
  EXPECT_THAT(scenario->attended->steps[1].run,
              ElementsAre("echo", "files", R"(srv-my\x2dfiles.mount)"));
  EXPECT_THAT(scenario->attended->restore[0].run, ElementsAre("systemctl", "stop", "a.service"));
}

TEST(FitScenario, WithoutARunbookItIsThatOfTheLab) {
  const auto scenario = fitted(kAttended, cluster_of());
  ASSERT_TRUE(scenario) << to_string(scenario.error());
  EXPECT_EQ(scenario->attended->steps.front().name, "promote atlas");
  EXPECT_THAT(scenario->attended->steps.front().run, ElementsAre("drbdadm", "primary", "files"));
  EXPECT_EQ(scenario->attended->restore.back().on, "curie");
}

TEST(FitScenario, EveryShippedOneIsMadeOfPartsThatAClusterMayHave) {
  for (const auto& entry : std::filesystem::directory_iterator("scenarios")) {
    const auto scenario = load_scenario(entry.path(), testing_support::shipped_catalogue());
    ASSERT_TRUE(scenario) << to_string(scenario.error());
    const auto fitted = fit_scenario(*scenario, usual_cluster());
    ASSERT_TRUE(fitted) << to_string(fitted.error());
    EXPECT_THAT(dump_scenario(*fitted), Not(::testing::ContainsRegex("\\{[a-z-]+\\}")));
    EXPECT_THAT(in_general(scenario->title), Not(HasSubstr("{")));
  }
}

TEST(MountUnit, IsNamedAsSystemdEscapesIt) {
  // What systemd-escape --path --suffix=mount prints.
  EXPECT_EQ(mount_unit("/srv/cloud"), "srv-cloud.mount");
  EXPECT_EQ(mount_unit("/srv/cloud/"), "srv-cloud.mount");
  EXPECT_EQ(mount_unit("/"), "-.mount");
  EXPECT_EQ(mount_unit("/srv/my-files/.a b"), R"(srv-my\x2dfiles-.a\x20b.mount)");
  EXPECT_EQ(mount_unit("/.x"), R"(\x2ex.mount)");
}

}  // namespace
}  // namespace ernstfall
