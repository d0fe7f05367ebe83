// state_script_test: the script on this machine, and what becomes of a node's answer.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "embedded/run.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/foundation/process/process.h"

namespace ernstfall {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Key;
using testing::Not;

std::map<std::string, std::string> state_sections(const std::string& printed) {
  ClusterFacts state;
  add_node_state(state, "prod", "", printed);
  std::map<std::string, std::string> sections;
  for (const auto& [name, text] : state.nodes.front().sections) sections[name] = text.value();
  sections.erase("other-drbd");  // every node gets that one
  return sections;
}

TEST(StateScript, IsUnderstoodByAnyShellAndSaysNothingElse) {
  for (const std::string depth : {"replicas", "health", "fingerprint", "proof", "writes"}) {
    ProcessSpec spec;
    spec.argv = {"sh", "-s", depth, "", "5"};
    spec.stdin_text = embedded::state_state_sh;
    const auto answer = run_process(spec, Deadline::after(std::chrono::seconds(60)), {});
    ASSERT_TRUE(answer) << to_string(answer.error());
    EXPECT_TRUE(answer->ok()) << answer->summary();
    EXPECT_EQ(answer->err, "") << depth;
    const auto sections = state_sections(answer->out);
    if (depth == "replicas") {
      EXPECT_THAT(sections, IsEmpty()) << "this machine runs no DRBD";
      continue;
    }
    if (depth == "writes") {
      EXPECT_THAT(sections, Contains(Key("refused-writes")));
      continue;
    }
    EXPECT_THAT(sections, AllOf(Contains(Key("marks")), Contains(Key("failed-units"))));
    if (depth == "health") {
      EXPECT_THAT(sections, Not(Contains(Key("units")))) << "what was not asked is not compared";
      continue;
    }
    EXPECT_THAT(sections, Contains(Key("units")));
    EXPECT_THAT(
        sections.at("sysctls"),
        AllOf(HasSubstr("/proc/sys/vm/swappiness:"), HasSubstr("/proc/sys/vm/stat_interval:"),
              Not(HasSubstr("tcp_fastopen_key")), Not(HasSubstr("_reserve_kbytes"))));
    EXPECT_THAT(sections.at("mounts"), HasSubstr(" / "));
  }
}

TEST(StateScript, UnitsAreSortedByWhatTheyAre) {
  const auto sections = state_sections(
      "== failed-units\n== units\n== unit-list\n"
      "apache2.service loaded active running\nbad.service loaded failed failed\n"
      "ernstfall-1.timer loaded inactive dead\nsession-3.scope loaded active running\n"
      "systemd-udevd.service loaded active running\n== marks\n/run/ernstfall\n/run/ernstfall\n"
      "/srv/.ernstfall-canary-1\n== lock\nrun on laptop (pid 7)\n");
  EXPECT_EQ(sections.at("lock"), "run on laptop (pid 7)\n");
  EXPECT_EQ(sections.at("units"), "apache2.service running\n");
  EXPECT_EQ(sections.at("failed-units"), "bad.service\n");
  EXPECT_EQ(sections.at("marks"), "/run/ernstfall\nernstfall-1.timer\n");
  EXPECT_EQ(sections.at("canaries"), "/srv/.ernstfall-canary-1\n");
}

TEST(StateScript, WhatIsOursIsFoundInTheNodesFilters) {
  const auto sections = state_sections(
      "== nft\ntable inet ernstfall_ab {\n\tchain input {\n\t}\n}\ntable inet own {\n}\n"
      "== filters\neth0 egress filter protocol ip cookie 65726e737466616c6c3031\n"
      "eth0 egress filter protocol ip cookie 1234\n== links\n"
      "2: eth0: <UP> mtu 1500 qdisc mq qlen 1000\\    link/ether 00:01\n"
      "== dm\nNo devices found\n== drbdadm\nDRBDADM_BUILDTAG=x\nDRBDADM_VERSION=9.22.0\n"
      "== k3s-version\nk3s version v1.30.1 (abc)\ngo version go1.22\n");
  EXPECT_EQ(sections.at("marks"), "a filter of tc on eth0 egress: 3031\ntable inet ernstfall_ab\n");
  EXPECT_THAT(sections.at("nft"), HasSubstr("table inet own"));
  EXPECT_EQ(sections.at("links"), "eth0: <UP> mtu 1500 qdisc mq\n");
  EXPECT_EQ(sections.at("dm"), "");
  EXPECT_EQ(sections.at("drbd-utils"), "9.22.0\n");
  EXPECT_EQ(sections.at("k3s"), "v1.30.1\n");
}

TEST(StateScript, KubernetesIsKnownWhateverRunsIt) {
  const auto said = [](const std::string& line) {
    return state_sections("== k3s-version\n" + line);
  };
  EXPECT_EQ(said("k3s k3s version v1.30.1+k3s1 (abc)\ngo version go1.22\n").at("k3s"),
            "v1.30.1+k3s1\n");
  for (const char* line : {"kubelet Kubernetes v1.31.4\n", "k0s v1.31.4\n",
                           "rke2 rke2 version v1.31.4 (abc)\ngo version go1.22\n"}) {
    EXPECT_EQ(said(line).at("kubernetes-version"), "v1.31.4\n") << line;
    EXPECT_FALSE(said(line).contains("k3s")) << line;
  }
}

}  // namespace
}  // namespace ernstfall
