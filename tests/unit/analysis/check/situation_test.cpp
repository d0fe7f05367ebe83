// situation_test: from what the nodes said to the commands. tests/unit/analysis/outage tests the decision.
#include <gmock/gmock.h>

#include "harness/analysis/check/outage_state.h"
#include "harness/input/cluster/command_line.h"
#include "harness/input/cluster/roles.h"
#include "tests/unit/analysis/check/lint_worlds.h"

namespace ernstfall::situation_test {
namespace {

using testing::AllOf;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;
using testing_support::LintWorld;

constexpr const char* kCommon =
    "6AAAD03CD68D5486:0000000000000000:0000000000000000:0000000000000000";
constexpr const char* kLater =
    "AC0E9B54ED788801:6AAAD03CD68D5486:0000000000000000:0000000000000000";
constexpr const char* kOther =
    "3D777629559FCA53:6AAAD03CD68D5486:0000000000000000:0000000000000000";

// Two copies and a tiebreaker, with a unit as the service and the labs' runbook.
class RealOutage : public testing::Test {
 public:
  RealOutage() {
    Cluster& cluster = world.cluster();
    cluster.nodes[0].roles = {"drbd-primary"};
    cluster.nodes[1].roles = {"drbd-secondary"};
    cluster.nodes[2].roles = {"ingress", "control"};
    cluster.service.emplace().url = "https://cloud.example/";
    cluster.service->units = {"cloud.service"};
    cluster.runbook = usual_runbook();
    world.service().page = 503;
  }

  void plant(const char* node, const std::string& from, const std::string& to,
             const char* family = "drbd") {
    ASSERT_TRUE(world.plant(node, family, from, to)) << from;
  }
  void tell(const char* node, const std::string& section, const char* family = "drbd") {
    plant(node, "== end", "== " + section + "\n== end", family);
  }
  void part(const char* node, const std::string& peer, const std::string& state = "Connecting") {
    plant(node, peer + " connection:Connected", peer + " connection:" + state);
  }
  void cut_off_prod(const std::string& state = "Connecting") {
    for (const char* other : {"mirror", "load"}) {
      part(other, "prod", state);
      part("prod", other, state);
    }
  }
  void promote_mirror() {
    plant("mirror", "r0 role:Secondary", "r0 role:Primary");
    plant("mirror", "== mounts\n", "== mounts\n/dev/drbd0 /srv/cloud ext4 rw 0 0\n", "host");
  }

  ClusterFacts facts(const Argv& off = {}) const {
    ClusterFacts facts = world.facts();
    facts.switched_off = off;
    facts.cluster = with_primary(facts.cluster, facts.primary());
    return facts;
  }
  Situation now(const Argv& off = {}) const { return situation_of(facts(off)); }
  Situation without_prod(const Argv& off = {"prod"}) {
    cut_off_prod();
    world.lose("prod", {Errc::unreachable, "no route", {}});
    return now(off);
  }

  static std::string verdict(const Situation& seen) {
    return fmt::format("{} {}", name_of(seen.advice.which), name_of(seen.advice.promotion));
  }
  static Argv typed(const Procedure& procedure) {
    Argv lines;
    for (const OperatorStep& step : procedure.steps)
      lines.push_back(step.on + ": " + as_typed(step.run));
    return lines;
  }

  LintWorld world{"home"};
};

TEST_F(RealOutage, SafeNamesItsConditionWithTheTimeOfTheLatestLoss) {
  tell("mirror",
       "log\n7205.1 mirror kernel: drbd r0/0 drbd0 prod: pdsk( UpToDate -> DUnknown )\n"
       "60.1 mirror kernel: drbd r0/0 drbd0 prod: pdsk( UpToDate -> DUnknown )");
  const Situation seen = without_prod();
  EXPECT_EQ(verdict(seen), "failover safe");
  EXPECT_THAT(seen.procedures.at(0).note.english(),
              AllOf(HasSubstr("1970-01-01 02:00:05"), HasSubstr("quorum off")));
  EXPECT_THAT(typed(seen.procedures.at(0)),
              ElementsAre("mirror: drbdadm primary r0", "mirror: systemctl start srv-cloud.mount",
                          "mirror: systemctl start cloud.service",
                          "load: /usr/local/sbin/point-ingress mirror"));
}

TEST_F(RealOutage, EachMissingProofTakesSafeAway) {
  const LintWorld before = world;
  for (const auto& [node, from, to, expected] : std::vector<std::array<const char*, 4>>{
           {"mirror", " disk:UpToDate", " disk:Outdated", "forced-promotion unsafe"},
           {"mirror", " disk:UpToDate", " disk:Inconsistent", "forced-promotion unsafe"},
           {"mirror", " disk:UpToDate", " disk:Consistent", "forced-promotion unsafe"},
           {"mirror", "quorum:yes", "quorum:no", "forced-promotion unsafe"},
           {"mirror", "\tmajority", "\toff", "failover only-if"},
           {"load", "\tmajority", "\toff", "failover only-if"},
           {"mirror", "allow-remote-read\tyes", "allow-remote-read no", "failover only-if"},
           {"load", "wfc-timeout ", "allow-remote-read no; wfc-timeout ", "failover only-if"},
           {"mirror", "protocol        \tC", "protocol A", "failover only-if"},
           {"mirror", "exists -", "", "no-copy unsafe"}}) {
    world = before;
    plant(node, from, to);
    EXPECT_EQ(verdict(without_prod()), expected) << to;
  }
  world = before;
  EXPECT_EQ(verdict(without_prod({})), "failover only-if");
}

// In each of these, one section is all that stands between the advice and a wrong one.
std::vector<std::pair<const char*, std::function<void(RealOutage&)>>> obstacles() {
  const auto without_primary = [](RealOutage& one) {
    one.plant("prod", "r0 role:Primary", "r0 role:Secondary");
    one.plant("prod", "/dev/drbd0 /srv/cloud", "/dev/sdz /srv/other", "host");
  };
  const auto answers = [](RealOutage& one) { one.world.service().page = 200; };
  return {{"the Primary is off", [](RealOutage& one) { one.without_prod(); }},
          {"Pacemaker promotes",
           [](RealOutage& one) {
             one.tell("mirror", "managers\npacemaker");
             one.without_prod();
           }},
          {"the boot waits",
           [](RealOutage& one) {
             one.tell("mirror", "boot-wait\n77");
             one.without_prod();
           }},
          {"a voter does not count",
           [](RealOutage& one) {
             one.plant("load", "== config\n",
                       "== config\nresource r0 { net { allow-remote-read no; } }\n");
             one.without_prod();
           }},
          {"a peer holds the device",
           [=](RealOutage& one) {
             without_primary(one);
             one.tell("mirror", "holders\nmultipathd");
           }},
          {"the service is stopped",
           [](RealOutage& one) { one.tell("prod", "stopped-service\ncloud.service", "host"); }},
          {"it runs off the volume",
           [=](RealOutage& one) {
             answers(one);
             one.tell("prod", "off-volume\nunit cloud.service", "host");
           }},
          {"the volume is read-only",
           [=](RealOutage& one) {
             answers(one);
             one.plant("prod", "/srv/cloud ext4 rw", "/srv/cloud ext4 ro", "host");
           }},
          {"the volume is full", [=](RealOutage& one) {
             answers(one);
             one.tell("prod", "space\nFilesystem\n/dev/drbd0 1000 1000 0 100% /srv/cloud", "host");
           }}};
}

TEST_F(RealOutage, NoUnknownSectionTakesAnObstacleAway) {
  const LintWorld healthy = world;
  const auto commands = [](const Situation& seen) { return pluck(seen.procedures, typed); };
  for (const auto& [story, happen] : obstacles()) {
    world = healthy;
    happen(*this);
    const Argv off = facts().unreachable().empty() ? Argv() : Argv{"prod"};
    const Situation before = now(off);
    ASSERT_TRUE(before.is_outage()) << story;
    const char* const told = story;
    LintWorld(world).with_each_section_unknown(
        [&](const auto& lost, const auto& node, const auto& name) {
          SCOPED_TRACE(fmt::format("{}, and {} of {} is unknown", told, name, node));
          world = lost;
          const Situation seen = now(off);
          if (before.advice.promotion != outage::Promotion::safe) {
            EXPECT_NE(seen.advice.promotion, outage::Promotion::safe);
          }
          // Without DRBD's state, the service's answer is all that there is to go by.
          if (name != "events2") {
            EXPECT_FALSE(seen.users.are_served());
          }
          if (commands(seen) == commands(before) || !seen.is_outage()) return;
          EXPECT_THAT(sentences(seen.advice.reasons).english(),
                      HasSubstr(name == "events2" ? "cannot be read" : mocks::kWhyUnknown));
        });
  }
}

TEST_F(RealOutage, NoPromotionIsSafeWhileItIsUnknownWhatManagesDrbd) {
  plant("mirror", "== managers\n", "!! managers systemctl is not there\n");
  const Situation seen = without_prod();
  EXPECT_EQ(verdict(seen), "failover only-if");
  EXPECT_THAT(seen.advice.reasons.back().english(), HasSubstr("managers: systemctl is not there"));
}

TEST_F(RealOutage, UnderAnotherRunsLockThereIsNoCommandAndNoSafePromotion) {
  Situation alone = without_prod();
  leave_to_run(alone);
  EXPECT_EQ(verdict(alone), "failover safe");
  plant("mirror", "== ours\n", "== ours\nlock 57 a-run on desk (pid 7)\n", "host");
  plant("load", "== ours\n", "== ours\n/run/ernstfall/1\nlock 90 a-run on desk (pid 7)\n", "host");
  Situation seen = now({"prod"});
  EXPECT_EQ(verdict(seen), "failover safe") << "as that run itself has to see it";
  EXPECT_EQ(seen.lock.value().owner, "a-run on desk (pid 7)");
  EXPECT_EQ(seen.lock.value().left, std::chrono::seconds(90));
  leave_to_run(seen);
  EXPECT_EQ(verdict(seen), "failover only-if");
  EXPECT_THAT(seen.procedures, IsEmpty());
  EXPECT_EQ(seen.users.state, Users::cut_off) << "the outage itself is not hidden";
}

TEST_F(RealOutage, WhatOnlyThisMachineCannotAskIsNoOutage) {
  world.service().page = fail(Errc::unreachable, "connection refused");
  EXPECT_TRUE(now().is_outage());
  for (const Errc code : {Errc::host_key, Errc::io, Errc::busy}) {
    world.service().page = fail(code, "no answer here");
    EXPECT_EQ(verdict(now()), "healthy not-needed");
    EXPECT_EQ(now().advice.users, outage::Served::unknown);
  }
  EXPECT_EQ(verdict(without_prod()), "failover safe");
}

TEST_F(RealOutage, NeitherMaintenanceNorAnExpiredCertificateGetsARestart) {
  for (const auto& [meaning, expected] : {std::pair(Meaning::maintenance, "maintenance"),
                                          {Meaning::certificate_expired, "certificate-expired"}}) {
    world.service().meaning = meaning;
    const Situation seen = now();
    EXPECT_EQ(verdict(seen), std::string(expected) + " not-needed");
    EXPECT_EQ(seen.advice.users, outage::Served::no);
    EXPECT_THAT(seen.procedures, IsEmpty());
  }
  EXPECT_EQ(verdict(without_prod()), "failover safe") << "a dead Primary is still named";
}

TEST_F(RealOutage, APrimaryThatLocksOnlyThisMachineOutIsNotDown) {
  world.service().page = fail(Errc::unreachable, "connection refused");
  world.lose("prod", {Errc::unreachable, "connection refused", {}});
  ClusterFacts seen = facts();
  seen.second_look.silent = {"prod"};
  EXPECT_EQ(situation_of(seen).users.state, Users::unknown) << "no node has curl";
  EXPECT_EQ(situation_of(seen).advice.promotion, outage::Promotion::not_needed);
  seen.service->page_timed_out = true;
  EXPECT_EQ(situation_of(seen).users.state, Users::cut_off) << "it hangs";
  seen.service->page_timed_out = false;
  seen.second_look.sights = {{"mirror", seen.service->sight()}};
  EXPECT_EQ(situation_of(seen).users.state, Users::cut_off);
  EXPECT_EQ(lint(seen, {{"host.reachable"}}).verdict(), LintOutcome::State::found);
  seen.second_look.sights = {{"mirror", {}, "192.0.2.12", "198.51.100.1"}};
  EXPECT_EQ(situation_of(seen).users.state, Users::only_this_machine);
  EXPECT_THAT(situation_of(seen).procedures, IsEmpty());
  EXPECT_EQ(lint(seen, {{"host.reachable", "service.answers"}}).verdict(),
            LintOutcome::State::unknown);
}

TEST_F(RealOutage, WithoutAnyAnswerNothingIsAdvised) {
  world.service().page = fail(Errc::unreachable, "no route");
  for (const char* node : {"prod", "mirror", "load"})
    world.lose(node, {Errc::unreachable, "no route", {}});
  ClusterFacts seen = facts();
  seen.second_look.no_node_answers = true;
  EXPECT_EQ(verdict(situation_of(seen)), "out-of-sight only-if");
  EXPECT_THAT(situation_of(seen).procedures,
              testing::Each(testing::Field(&Procedure::steps, IsEmpty())));
  EXPECT_EQ(lint(seen, {}).count(LintOutcome::State::found, LintSeverity::error), 0U);
}

TEST_F(RealOutage, AHolderOfAPeersDeviceComesBeforeThePromotion) {
  plant("prod", "r0 role:Primary", "r0 role:Secondary");
  plant("prod", "/srv/cloud ext4 rw", "/srv/other ext4 rw", "host");
  tell("mirror", "log\n60.1 mirror kernel: drbd r0/0 drbd0: Held open by multipathd(751)");
  EXPECT_EQ(verdict(now()), "no-primary safe") << "the log alone may be old";
  plant("mirror", "quorum:yes", "quorum:yes open:yes");
  EXPECT_EQ(verdict(now()), "held-open only-if");
  EXPECT_THAT(now().procedures.at(0).title.english(), HasSubstr("On mirror, make multipathd"));
  tell("mirror", "holders\nvg0-lv");
  EXPECT_THAT(now().procedures.at(0).title.english(), HasSubstr("vg0-lv"));
}

TEST_F(RealOutage, ANewAddressIsNamedFirst) {
  const LintWorld before = world;
  cut_off_prod();
  tell("mirror", "addresses\n127.0.0.1\n10.77.0.12");
  EXPECT_NE(now().advice.which, outage::Case::new_address);
  plant("mirror", "1\n10.77.0.12", "1\n10.77.0.57");
  EXPECT_NE(now().advice.which, outage::Case::new_address) << "it is still connected to load";
  part("mirror", "load");
  part("load", "mirror");
  EXPECT_THAT(now().advice.reasons.at(0).english(), HasSubstr("now has 10.77.0.57"));
  world = before;
  for (std::size_t i = 0; i < world.cluster().nodes.size(); ++i)
    world.cluster().nodes[i].address = fmt::format("10.77.0.1{}", i + 1);
  plant("load", R"("address":"10.77.0.11")", R"("address":"10.77.0.57")", "k8s");
  EXPECT_THAT(without_prod({}).advice.reasons.at(0).english(), HasSubstr("prod at 10.77.0.57"));
  EXPECT_EQ(verdict(now({"prod"})), "failover safe") << "a node that is off has no address";
  world.cluster().nodes[1].address = "192.0.2.12";
  EXPECT_EQ(verdict(now()), "failover only-if") << "Kubernetes uses another network";
}

TEST_F(RealOutage, NothingIsPromotedBesideAPeerThatTheFileLacks) {
  plant("prod", "r0 role:Primary", "r0 role:Secondary");
  plant("prod", "/srv/cloud ext4 rw", "/srv/other ext4 rw", "host");
  plant("prod", "exists -",
        "exists connection name:r0 peer-node-id:3 conn-name:spare connection:Connected "
        "role:Primary\nexists -");
  EXPECT_EQ(now().advice.promotion, outage::Promotion::only_if);
  EXPECT_THAT(now().advice.reasons.back().english(), HasSubstr("the peer spare"));
  EXPECT_EQ(lint(facts(), {{"host.unlisted"}}).outcomes.at(0).found.at(0).what, "DRBD: spare");
  world.service().page = 200;
  EXPECT_EQ(now().users.state, Users::served);
}

TEST_F(RealOutage, ASilentPrimaryThatServesUsersIsLeftAlone) {
  world.service().page = 200;
  part("mirror", "prod");
  world.lose("prod", {Errc::unreachable, "no route", {}});
  const Situation seen = now();
  EXPECT_EQ(verdict(seen), "degraded not-needed");
  EXPECT_THAT(typed(seen.procedures.at(0)), IsEmpty());
}

TEST_F(RealOutage, AQuorumFailoverIsNoSplitBrainAndEveryMemberIsConnectedAgain) {
  world.service().page = 200;
  cut_off_prod("StandAlone");
  plant("prod", "suspended:no", "suspended:quorum");
  plant("prod", "quorum:yes", "quorum:no");
  promote_mirror();
  tell("prod", std::string("generations\n") + kCommon);
  tell("mirror", std::string("generations\n") + kLater);
  const Situation seen = now();
  EXPECT_EQ(verdict(seen), "degraded not-needed");
  const Argv lines = typed(seen.procedures.at(0));
  EXPECT_EQ(lines.front(), "prod: drbdadm secondary --force r0");
  EXPECT_THAT(lines, AllOf(Contains("load: drbdadm connect r0:prod"),
                           Contains("mirror: drbdadm connect r0:prod"),
                           Not(Contains(HasSubstr("discard")))));
}

TEST_F(RealOutage, ASplitBrainKeepsTheSideThatServesAndDiscardsLast) {
  world.service().page = 200;
  cut_off_prod("StandAlone");
  promote_mirror();
  tell("prod", "stopped-service\ncloud.service", "host");
  tell("prod", std::string("generations\n") + kOther);
  tell("mirror", std::string("generations\n") + kLater);
  const LintWorld without_writes = world;
  for (const char* node : {"prod", "prod", "mirror", "mirror"})
    plant(node, "out-of-sync:0", "out-of-sync:8");
  const Situation seen = now();
  EXPECT_EQ(verdict(seen), "split-brain split-brain");
  EXPECT_THAT(typed(seen.procedures.at(0)), Contains("prod: mount -o remount,ro /srv/cloud"));
  EXPECT_THAT(typed(seen.procedures.at(1)),
              Contains("prod: drbdadm connect --discard-my-data r0:mirror"));
  world = without_writes;
  EXPECT_EQ(verdict(now()), "degraded not-needed");
}

TEST_F(RealOutage, ACopyThatIsSetAsideIsDisconnectedAtBothEndsWhateverTheQuorumIsWorth) {
  world.service().page = 200;
  cut_off_prod();
  promote_mirror();
  tell("prod", "stopped-service\ncloud.service", "host");
  tell("prod", std::string("generations\n") + kOther);
  tell("mirror", std::string("generations\n") + kLater);
  for (const char* node : {"prod", "prod", "mirror", "mirror"})
    plant(node, "out-of-sync:0", "out-of-sync:8");
  const auto both_ends = AllOf(Contains("prod: drbdadm disconnect r0:mirror"),
                               Contains("mirror: drbdadm disconnect r0:prod"));
  EXPECT_THAT(typed(now().procedures.at(0)), both_ends);
  for (const char* node : {"prod", "mirror"})
    plant(node, "allow-remote-read\tyes", "allow-remote-read no");
  EXPECT_THAT(typed(now().procedures.at(0)), both_ends);
  plant("prod", "mirror connection:Connecting", "mirror connection:StandAlone");
  EXPECT_THAT(typed(now().procedures.at(1)), Contains("mirror: drbdadm connect r0:prod"))
      << "the first procedure has disconnected it";
}

TEST_F(RealOutage, ANodeIsCutOffBeforeItStartsOnlyWhereThatLeavesItWithoutAQuorum) {
  world.service().page = 200;
  promote_mirror();
  const Procedure start = without_prod().procedures.at(0);
  EXPECT_THAT(typed(start), ElementsAre("mirror: drbdadm disconnect r0:prod"));
  EXPECT_THAT(start.note.english(), HasSubstr("disconnected before it returns"));
  const LintWorld waiting = world;
  plant("mirror", "prod connection:Connecting", "prod connection:StandAlone");
  EXPECT_THAT(typed(now({"prod"}).procedures.at(0)), IsEmpty()) << "it stays cut off";
  // Otherwise only the connection keeps it from becoming a second Primary.
  for (const bool is_alone : {false, true}) {
    world = waiting;
    if (is_alone) {
      part("mirror", "load");
      part("load", "mirror");
    } else {
      plant("mirror", "\tmajority", "\toff");
    }
    const Procedure warned = now({"prod"}).procedures.at(0);
    EXPECT_THAT(typed(warned), IsEmpty()) << is_alone;
    EXPECT_THAT(warned.note.english(), HasSubstr("makes itself Primary")) << is_alone;
  }
}

TEST_F(RealOutage, TheFirstBrokenHopGetsTheSmallestFix) {
  const LintWorld before = world;
  for (const auto& [from, to, expected, command] : std::vector<std::array<const char*, 4>>{
           {"== end", "== stopped-service\ncloud.service\n== end", "service-stopped",
            "systemctl start cloud.service"},
           {"/srv/cloud ext4 rw", "/srv/cloud ext4 ro", "read-only",
            "mount -o remount,rw /srv/cloud"},
           {"/srv/cloud ext4 rw", "/srv/cloud ext4 rw,emergency_ro", "read-only", "fsck -p"},
           {"/srv/cloud ext4 rw", "/srv/other ext4 rw", "not-mounted",
            "systemctl start cloud.service"},
           {"== end", "== end", "unexplained", "point-ingress prod"}}) {
    world = before;
    plant("prod", from, to, "host");
    const Situation seen = now();
    EXPECT_EQ(verdict(seen), std::string(expected) + " not-needed");
    EXPECT_THAT(typed(seen.procedures.at(0)),
                AllOf(Contains(HasSubstr(command)), Not(Contains(HasSubstr("drbdadm")))));
  }
}

TEST_F(RealOutage, AnAbortedJournalCountsUntilTheNextMount) {
  world.service().page = 200;
  tell("prod", "log\n60.1 prod kernel: Aborting journal on device drbd0-8.");
  EXPECT_EQ(now().advice.users, outage::Served::no);
  EXPECT_EQ(now().users.state, Users::cut_off);
  plant("prod", "== log\n", "== log\n90.1 prod kernel: EXT4-fs (drbd0): mounted filesystem\n");
  EXPECT_EQ(now().advice.users, outage::Served::yes);
}

TEST_F(RealOutage, TheForecastKnowsWhichNodeHasTheOnlyCopy) {
  const auto loss_of_mirror = [this] { return lint(facts(), {}).losses.at(1); };
  EXPECT_THAT(loss_of_mirror().hops, IsEmpty());
  plant("prod", " disk:UpToDate", " disk:Diskless");
  EXPECT_FALSE(loss_of_mirror().has_second_copy);
  EXPECT_EQ(loss_of_mirror().hops.at(0).until, HopLoss::Until::node_back);
}

TEST_F(RealOutage, AMoveHasTheTimeOfTheLastPromotion) {
  promote_mirror();
  tell("mirror",
       "log\n7200.1 drbd r0: role( Secondary -> Primary )\n60.1 drbd r0: role( Secondary -> "
       "Primary )");
  EXPECT_THAT(without_prod().move().english(), HasSubstr("1970-01-01 02:00"));
}

TEST(RestartFindings, ForbidOnlyTheRestartsThatWouldGoWrong) {
  LintWorld world("home");
  world.plant("prod", "host", "== disabled-service\n", "== disabled-service\ncloud.service\n");
  world.plant("mirror", "drbd", "wfc-timeout      120", "wfc-timeout 0");
  const auto against = [&world](const Restarts& restarts) {
    return findings_against(restarts, world.facts());
  };
  EXPECT_THAT(against({{"prod"}}), ElementsAre(HasSubstr("host.manual-start on prod")));
  EXPECT_THAT(against({.nodes = {"prod"}, .is_attended = true}), IsEmpty());
  EXPECT_THAT(against({{"mirror"}}), IsEmpty());
  EXPECT_THAT(against({.nodes = {"mirror"}, .peer_is_away = true}),
              ElementsAre(HasSubstr("drbd.boot-wait")));
  world.cluster().ignored = {{"host.manual-start", "", "", "on purpose", "2099-01-01"}};
  EXPECT_THAT(against({{"prod"}}), IsEmpty());
}

TEST(RestartFindings, ANodeThatMayNotBootIsNeitherRestartedNorUpgraded) {
  LintWorld world("home");
  ASSERT_TRUE(world.plant("mirror", "host", "== boot-flaws\n", "== boot-flaws\nmissing /a\n"));
  EXPECT_THAT(findings_against({.nodes = {"mirror"}, .is_attended = true}, world.facts()),
              ElementsAre(HasSubstr("host.next-boot on mirror")));
  EXPECT_THAT(findings_against({{"prod"}}, world.facts()), IsEmpty());
  EXPECT_EQ(lint(world.facts(), {.rules = {}, .for_upgrade = true}).verdict(),
            LintOutcome::State::found);
}

TEST(RestartFindings, WhatIsUnknownForbidsARestartThatNobodyWatches) {
  LintWorld world("home");
  const auto against = [&world](const char* node, bool needs_certainty) {
    return findings_against({.nodes = {node}, .needs_certainty = needs_certainty}, world.facts());
  };
  EXPECT_THAT(against("mirror", true), IsEmpty());
  ASSERT_TRUE(world.plant("mirror", "host", "== boot-flaws\n", "!! boot-flaws no access\n"));
  EXPECT_THAT(
      against("mirror", true),
      ElementsAre(AllOf(HasSubstr("host.next-boot on mirror is unknown"), HasSubstr("no access"))));
  EXPECT_THAT(against("mirror", false), IsEmpty());
  EXPECT_THAT(against("prod", true), IsEmpty());
  world.cluster().ignored = {{"host.next-boot", "mirror", "no access", "known", "2099-01-01"}};
  EXPECT_THAT(against("mirror", true), IsEmpty());
}

}  // namespace
}  // namespace ernstfall::situation_test
