// `check` on DRBD as LINSTOR, Pacemaker and drbd-reactor have it: nothing is found that is so by design, and what an owner is
// told to paste is not overwritten by who looks after the resource.
#include <gmock/gmock.h>

#include "harness/analysis/check/lint.h"
#include "harness/analysis/check/rules/drbd_advice.h"

namespace ernstfall {
namespace {

using testing::HasSubstr;

constexpr const char* kFile = R"(# resource r0 on HERE: not ignored, not stacked
# defined at /var/lib/linstor.d/r0.res:4
resource r0 {
    on a { node-id 0; volume 0 { device minor 1000; disk DISK_A; meta-disk internal; } }
    on b { node-id 1; volume 0 { device minor 1000; disk DISK_B; meta-disk internal; } }
    connection {
        host a address ipv4 203.0.113.11:7001; host b address ipv4 203.0.113.12:7001;
        net { _name PEER; }
    }
    net { protocol C; verify-alg crct10dif-pclmul; shared-secret "hidden"; }
}
)";
constexpr const char* kShow = R"(resource "r0" {
    options { quorum majority; on-no-quorum io-error; }
    connection { net { protocol C; fencing dont-care; verify-alg ""; } }
}
)";

std::string with(std::string text,
                 std::initializer_list<std::pair<const char*, const char*>> words) {
  for (const auto& [from, to] : words) text.replace(text.find(from), std::string(from).size(), to);
  return text;
}

std::string answers(const std::string& file, const char* version = "9.2.12") {
  return std::string("== version\nversion: ") + version + " (api:2/proto:86-122)\n== options\n" +
         kShow + "== config\n" + file + "== end\n";
}

struct TwoNodes {
  ClusterFacts facts;
  TwoNodes(const std::string& a, const std::string& b) {
    facts.cluster.drbd = DrbdConfig{"r0", {"a", "b"}};
    for (const auto& [node, said] : {std::pair("a", a), std::pair("b", b)})
      facts.drbd.push_back(drbd_facts({node, said}, *facts.cluster.drbd));
  }
  LintOutcome ask(const char* rule) const { return lint(facts, {{rule}, false}).outcomes.front(); }
};

TwoNodes by_linstor() {
  return {answers(with(
              kFile, {{"DISK_A", "/dev/vg/r0"}, {"DISK_B", "/dev/drbd/not/used"}, {"PEER", "b"}})),
          answers(with(
              kFile, {{"DISK_A", "/dev/drbd/not/used"}, {"DISK_B", "/dev/vg/r0"}, {"PEER", "a"}}))};
}

TEST(DrbdDialects, WhatLinstorWritesOfEachNodeDiffersByDesign) {
  EXPECT_EQ(by_linstor().ask("drbd.config-same").state, LintOutcome::State::passed);
  EXPECT_EQ(by_linstor().ask("drbd.incompatible").state, LintOutcome::State::passed);
}

// Planted: one file says that b has no copy, or another way to compare.
TEST(DrbdDialects, SharedOptionsAreStillCompared) {
  const std::string here =
      answers(with(kFile, {{"DISK_A", "/dev/vg/r0"}, {"DISK_B", "/dev/vg/r0"}, {"PEER", "b"}}));
  for (const auto& [from, to] :
       {std::pair("DISK_B", "none"), std::pair("crct10dif-pclmul", "md5")}) {
    const std::string there =
        answers(with(with(kFile, {{from, to}}), {{"DISK_A", "x"}, {"PEER", "a"}}));
    EXPECT_EQ(TwoNodes(here, there).ask("drbd.config-same").state, LintOutcome::State::found) << to;
  }
}

TEST(DrbdDialects, AddressesOfConnectionsAreSeen) {
  const LintOutcome outcome = by_linstor().ask("drbd.plain-text");
  ASSERT_EQ(outcome.found.size(), 4U);
  EXPECT_EQ(outcome.found[0].what, "ipv4 203.0.113.11:7001");
  EXPECT_THAT(outcome.found[0].command, HasSubstr("linstor node interface create a vpn"));
}

TEST(DrbdDialects, AdviceUsesTheCommandsOfTheResourcesManager) {
  DrbdFacts drbd = by_linstor().facts.drbd.front();
  EXPECT_EQ(set_drbd_option(drbd, "net { verify-alg crc32c; } handlers { split-brain \"a b\"; }"),
            "linstor resource-definition drbd-options --verify-alg crc32c --handler-split-brain "
            "'a b' r0");
  EXPECT_EQ(add_diskless_member(drbd), "linstor resource create THIRD r0 --drbd-diskless");
  drbd.sections["config"] = "# defined at /etc/drbd.d/r0.res:1";
  drbd.sections["managers"] = "pacemaker";
  EXPECT_THAT(fence_drbd_peer(drbd), HasSubstr("/usr/lib/drbd/crm-fence-peer.9.sh"));
  EXPECT_EQ(promote_drbd(drbd), "crm_mon -1rf");
  drbd.sections["managers"] = "drbd-reactor";
  EXPECT_EQ(promote_drbd(drbd), "drbd-reactorctl status");
  drbd.sections["managers"] = "";
  EXPECT_EQ(promote_drbd(drbd), "drbdadm primary r0");
  EXPECT_THAT(set_drbd_option(drbd, "net { verify-alg crc32c; }"), HasSubstr("drbdadm adjust r0"));
}

TEST(DrbdDialects, AResourceThatIsNotThereProvesNothing) {
  const std::string nothing = answers("");
  EXPECT_EQ(TwoNodes(nothing, nothing).ask("drbd.config-same").state, LintOutcome::State::unknown);
}

}  // namespace
}  // namespace ernstfall
