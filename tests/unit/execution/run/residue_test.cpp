// residue_test: what counts as a fault's residue, on the state of a real K3s cluster
// (tests/golden/k3s-1.21) before a pod was deleted, and as it was recorded afterwards.
#include "harness/execution/run/state/residue.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "harness/execution/run/state/cluster_state.h"
#include "harness/foundation/core/files.h"
#include "tests/mocks/sim_nodes.h"

namespace ernstfall {
namespace {

using nlohmann::json;
using ::testing::AllOf;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

class Residue : public ::testing::Test {
 protected:
  Residue() {
    const auto text = read_file("tests/golden/k3s-1.21/state-before-pod-delete.json");
    EXPECT_TRUE(text);
    before_ = json::parse(*text);
    after_ = before_;
  }
  static void replace(json& node, const std::string& from, const std::string& to) {
    bool found = false;
    for (auto& section : node) {
      auto text = section.get<std::string>();
      for (std::size_t at = 0; (at = text.find(from, at)) != std::string::npos; at += to.size()) {
        text.replace(at, from.size(), to);
        found = true;
      }
      section = text;
    }
    EXPECT_TRUE(found) << from;
  }
  static void add(json& node, const char* section, const std::string& text) {
    node[section] = node[section].get<std::string>() + text;
  }
  std::vector<std::string> differences() const {
    ClusterFacts now;
    for (const auto& [name, sections] : after_.items()) {
      NodeFacts& node = now.nodes.emplace_back(name, "== end");
      for (const auto& [section, text] : sections.items())
        node.sections[section] = text.get<std::string>();
    }
    std::vector<std::string> texts;
    for (const StateDifference& difference : state_differences(before_, now))
      texts.push_back(difference.text());
    return texts;
  }
  json before_;
  json after_;
};

TEST_F(Residue, APodThatWasReplacedLeavesNone) {
  for (auto& node : after_) {
    replace(node, "KUBE-SEP-COAH53MYLLCGTZLQ", "KUBE-SEP-7POGQFK4FGW6RI4X");
    replace(node, "10.42.2.3", "10.42.2.4");
  }
  replace(after_["prod"], "veth6d5456b4", "vethbf4937d3");
  replace(after_["prod"], "8e7cdb85\\x2d03e7\\x2d486f\\x2d8338\\x2d3cd9d885032a",
          "e592006f\\x2d0c4f\\x2d42fa\\x2da78a\\x2d8158918da24d");
  EXPECT_THAT(differences(), IsEmpty());
}

// With `--data-dir` or the kubelet's `--root-dir`.
TEST_F(Residue, APodsMountsLeaveNoneWhereverTheKubeletKeepsThem) {
  add(after_["prod"], "mounts",
      "/dev/drbd5 /data/kubelet/pods/4f2a-11/volumes/kubernetes.io~csi/pvc-1/mount ext4 rw\n"
      "/dev/drbd5 /data/kubelet/plugins/kubernetes.io/csi/1/globalmount ext4 rw\n");
  add(after_["prod"], "units",
      "data-kubelet-pods-4f2a\\x2d11-volumes-kubernetes.io\\x7ecsi-pvc.mount mounted\n");
  EXPECT_THAT(differences(), IsEmpty());
  add(after_["prod"], "mounts", "/dev/drbd5 /srv/pods ext4 rw\n");
  EXPECT_THAT(differences(), ::testing::SizeIs(1));
}

TEST_F(Residue, AUnitThatWasStillStartingIsNotResidue) {
  add(before_["prod"], "units", "k3s-agent.service starting\nlate.service starting\n");
  add(after_["prod"], "units", "k3s-agent.service running\nby-timer.service starting\n");
  EXPECT_THAT(differences(), IsEmpty());
  add(before_["prod"], "units", "web.service running\n");
  add(after_["prod"], "units", "web.service starting\n");
  EXPECT_THAT(differences(), ElementsAre(HasSubstr("is web.service starting")));
}

// A node that has never had a pod has no bridge for them yet; one that lost its only pod keeps it.
TEST_F(Residue, APodThatMovedToAnotherNodeLeavesNone) {
  for (const char* section : {"links", "qdisc", "units", "nft"})
    std::swap(after_["prod"][section], after_["mirror"][section]);
  replace(after_["prod"], "02:42:0a:4e:00:0c", "02:42:0a:4e:00:0b");
  replace(after_["mirror"], "02:42:0a:4e:00:0b", "02:42:0a:4e:00:0c");
  replace(after_["prod"], "10.42.1.0/24", "10.42.2.0/24");
  replace(after_["mirror"], "10.42.2.0/24", "10.42.1.0/24");
  EXPECT_THAT(differences(), IsEmpty());
}

// After a restart chains and tables are made in another order, and a container has other
// neighbours.
TEST_F(Residue, ChainOrderAndNeighbourNumbersAreNotResidue) {
  for (auto& node : after_) {
    const auto text = node["nft"].get<std::string>();
    const std::size_t second = text.find("table ip nat");
    ASSERT_NE(second, std::string::npos);
    node["nft"] = text.substr(second) + text.substr(0, second);
  }
  replace(after_["load"], "eth0@if26", "eth0@if40");
  replace(after_["load"], "link-netnsid 0", "link-netnsid 3");
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(Residue, PlantedRulesOfOthersAndOursAreFound) {
  replace(after_["load"], "type filter hook input priority filter; policy accept;",
          "type filter hook input priority filter; policy accept;\n\t\tip saddr 10.78.0.11 drop");
  add(after_["prod"], "qdisc", "qdisc netem 8001: dev eth0 root refcnt 2 limit 1000 delay 100ms\n");
  add(after_["mirror"], "nft",
      "table inet ernstfall_0123abcd {\n\tchain in {\n\t\ttype filter hook input priority -300; "
      "policy accept;\n\t\tip saddr 10.78.0.11 drop\n\t}\n}\n");
  const auto found = differences();
  ASSERT_EQ(found.size(), 3U);
  EXPECT_THAT(found[0], AllOf(HasSubstr("load: nft: was nothing, is"),
                              HasSubstr("chain input: ip saddr 10.78.0.11 drop")));
  EXPECT_THAT(found[1], HasSubstr("mirror: nft: was nothing, is table inet ernstfall_0123abcd"));
  EXPECT_THAT(found[2], HasSubstr("prod: qdisc: was nothing, is qdisc netem 8001: dev eth0"));
}

TEST_F(Residue, ADropPolicyThatCameOrWentIsFound) {
  replace(after_["load"], "hook forward priority filter; policy accept",
          "hook forward priority filter; policy drop");
  EXPECT_THAT(differences(), ElementsAre(HasSubstr("policy drop")));
}

TEST_F(Residue, OneOfTwoEqualLinesThatIsGoneIsFound) {
  add(before_["prod"], "dm", "data: 0 100 linear 8:1 0\ndata: 0 100 linear 8:1 0\n");
  add(after_["prod"], "dm", "data: 0 100 linear 8:1 0\n");
  EXPECT_THAT(differences(), ElementsAre("prod: dm: was data: 0 100 linear 8:1 0, is nothing"));
}

// /proc/mounts says "rw" before and after.
TEST_F(Residue, AVolumeThatRefusesWritesIsFoundWhateverItsMountOptionsSay) {
  after_["prod"]["refused-writes"] = "/srv/cloud: Input/output error\n";
  EXPECT_THAT(
      differences(),
      ElementsAre(HasSubstr("refused-writes: was nothing, is /srv/cloud: Input/output error")));
}

TEST_F(Residue, ErrorsThatAFileSystemRecordedAreFound) {
  for (auto* state : {&before_, &after_})
    for (auto& node : *state) node["ext4-errors"] = "";
  EXPECT_THAT(differences(), IsEmpty());
  add(after_["prod"], "ext4-errors",
      "the file system on drbd0 has recorded 3 errors since its last fsck\n");
  EXPECT_THAT(differences(), ElementsAre(HasSubstr("drbd0 has recorded 3 errors")));
}

// The fsck of a restart clears the errors of years, and a unit that had failed before runs again.
TEST_F(Residue, AProblemThatWentAwayIsNotResidue) {
  for (auto& node : before_) {
    node["ext4-errors"] = "the file system on vda1 has recorded 3 errors since its last fsck\n";
    node["failed-units"] = "logrotate.service\n";
  }
  for (auto& node : after_) node["ext4-errors"] = node["failed-units"] = "";
  EXPECT_THAT(differences(), IsEmpty());
  std::swap(before_, after_);
  EXPECT_EQ(differences().size(), 6U) << "and the other way round it is";
}

// fail2ban bans somebody during the run.
TEST_F(Residue, AddressesBannedByAnotherProgramAreNotResidue) {
  add(before_["load"], "nft",
      "table inet f2b-table {\n\tset addr-set-sshd {\n\t\ttype ipv4_addr\n\t}\n}\n"
      "table inet own {\n\tset banned {\n\t\ttype ipv4_addr\n\t}\n}\n");
  add(after_["load"], "nft",
      "table inet f2b-table {\n\tset addr-set-sshd {\n\t\ttype ipv4_addr\n\t\telements = { "
      "192.0.2.7 }\n\t}\n}\n"
      "table inet own {\n\tset banned {\n\t\ttype ipv4_addr\n\t\telements = { 192.0.2.7 "
      "}\n\t}\n}\n");
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(Residue, TheRuleOfNetworkPoliciesIsNotOurs) {
  EXPECT_THAT(comparable_lines("nft",
                               "table ip filter {\n\tchain INPUT {\n"
                               "\t\t meta mark & 0x00020000 == 0x00020000 counter accept\n"
                               "\t\tmeta mark & 0x00020000 == 0x00020000 drop\n\t}\n}\n"),
              ElementsAre(HasSubstr("drop")));
}

TEST_F(Residue, AServiceThatIsOnlyNamedAfterDockerIsTheOwners) {
  add(before_["prod"], "units", "docker-registry.service running\n");
  EXPECT_THAT(differences(), ElementsAre(HasSubstr("was docker-registry.service running")));
}

TEST_F(Residue, OnDemandUnitsAreNotResidue) {
  add(before_["prod"], "units", "user@1000.service running\n");
  add(after_["prod"], "units", "dbus.service running\nsystemd-timedated.service running\n");
  EXPECT_THAT(differences(), IsEmpty());
}

TEST_F(Residue, ADeadVolumeStaysDeadAndASlowOneDoesNot) {
  EXPECT_FALSE((StateDifference{"prod", "refused-writes", "nothing", "/srv: Input/output error"})
                   .may_pass());
  EXPECT_TRUE((StateDifference{"prod", "refused-writes", "nothing",
                               "/srv: a write was not finished after 5 s"})
                  .may_pass());
  EXPECT_FALSE((StateDifference{"prod", "mounts", "/dev/drbd0 /srv ext4 rw,noatime",
                                "/dev/drbd0 /srv ext4 rw,noatime,shutdown"})
                   .may_pass());
  EXPECT_TRUE(
      (StateDifference{"prod", "mounts", "/dev/drbd0 /srv ext4 rw,noatime", "nothing"}).may_pass());
}

TEST_F(Residue, ANodeThatIsNotSeenIsADifference) {
  after_.erase("mirror");
  EXPECT_THAT(differences(), ElementsAre("mirror: not observed"));
}

}  // namespace
}  // namespace ernstfall
