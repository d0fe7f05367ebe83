// Each rule finds its planted defect, is content with a cluster as it should be, and never passes what it does not know.
#include <gmock/gmock.h>

#include <set>

#include "harness/foundation/core/lists.h"
#include "harness/input/kubernetes/pod_owners.h"
#include "tests/unit/analysis/check/lint_planted.h"
#include "tests/unit/analysis/check/lint_worlds.h"

namespace ernstfall {
namespace {

using testing_support::kPlanted;
using testing_support::LintWorld;
using testing_support::Planted;
using State = LintOutcome::State;

const LintOutcome& outcome_of(const LintReport& report, std::string_view rule) {
  for (const LintOutcome& outcome : report.outcomes)
    if (outcome.rule->id == rule) return outcome;
  throw std::runtime_error("no such rule: " + std::string(rule));
}

std::vector<std::string> found_on(const LintOutcome& outcome, const std::string& node) {
  std::vector<std::string> found;
  for (const LintPlace& place : outcome.found)
    if (place.node == node || place.node.empty()) found.push_back(place.what.english());
  return found;
}

TEST(LintRules, FindWhatIsPlanted) {
  for (const Planted& planted : kPlanted) {
    SCOPED_TRACE(planted.rule);
    LintWorld world(planted.world);
    ASSERT_TRUE(world.plant(planted.node, planted.family, planted.from, planted.to));
    const LintReport report = lint(world.facts(), {});
    EXPECT_THAT(found_on(outcome_of(report, planted.rule), planted.node),
                testing::Contains(planted.what));
  }
}

TEST(LintRules, FindNothingInAClusterAsItShouldBe) {
  const LintReport report = lint(LintWorld("home").facts(), {});
  for (const LintOutcome& outcome : report.outcomes) {
    SCOPED_TRACE(outcome.rule->id);
    EXPECT_EQ(outcome.state, State::passed);
    for (const LintPlace& place : outcome.found) ADD_FAILURE() << place.node << ": " << place.what;
    for (const LintPlace& place : outcome.unknown)
      ADD_FAILURE() << place.node << ": " << place.what;
  }
}

TEST(LintRules, FindInTheHealthyLabOnlyWhatIsTrue) {
  const LintReport report = lint(LintWorld("drbd-8.4").facts(), {});
  std::set<std::string_view> found;
  for (const LintOutcome& outcome : report.outcomes) {
    EXPECT_NE(outcome.state, State::unknown) << outcome.rule->id;
    if (outcome.state == State::found) found.insert(outcome.rule->id);
  }
  // It has neither fencing nor a way to compare its copies.
  EXPECT_THAT(found, testing::ElementsAre("drbd.unfenced", "drbd.verify"));
}

TEST(LintRules, EachHasItsPlantedDefect) {
  // Those are below, or in upgrade_test.cpp or missing_facts_test.cpp.
  std::set<std::string_view> planted{"host.reachable",          "drbd.quorum-of-two",
                                     "service.answers",         "service.login",
                                     "service.maintenance",     "service.certificate",
                                     "service.plain-text",      "service.durable-uploads",
                                     "upgrade.kubernetes-path", "upgrade.service-path",
                                     "path.one-node",           "path.failback",
                                     "ha.flush-proxy",          "upgrade.search-index",
                                     "host.power-control",      "service.login-provider",
                                     "service.stuck-uploads",   "upgrade.image",
                                     "upgrade.new-pod",         "upgrade.service-settings",
                                     "service.way-to-provider", "service.start-after-cut"};
  for (const Planted& one : kPlanted) planted.insert(one.rule);
  for (const LintRule* rule : lint_rules())
    EXPECT_TRUE(planted.contains(rule->id)) << rule->id << " has no line in kPlanted";
}

TEST(LintRules, EachTitleIsFollowedByItsExplanation) {
  const auto name_of = [](Msg id) {
    return std::string(find_by(all_messages(), &MessageEntry::id, id)->name);
  };
  for (const LintRule* rule : lint_rules())
    EXPECT_EQ(name_of(rule->why()), name_of(rule->title) + "_why");
}

TEST(LintRules, SayNothingGoodOfANodeThatIsAway) {
  LintWorld world("home");
  for (const char* node : {"prod", "mirror"})
    world.lose(node, Error{Errc::timeout, "no answer within 10 s", {}});
  world.lose("load", Error{Errc::unsupported, "no common cipher", {}});
  const LintReport report = lint(world.facts(), {});
  for (const LintOutcome& outcome : report.outcomes) {
    if (outcome.rule->id.starts_with("service.") ||
        contains(Argv{"upgrade.service-path", "upgrade.search-index", "upgrade.service-settings",
                      "host.power-control"},
                 outcome.rule->id))
      continue;  // who is asked from here
    if (outcome.rule->id == "host.reachable")
      EXPECT_THAT(found_on(outcome, "mirror"), testing::ElementsAre("no answer within 10 s"));
    else
      EXPECT_EQ(outcome.state, State::unknown) << outcome.rule->id;
  }
}

TEST(LintRules, SayNothingGoodWhenAnAnswerIsCutOff) {
  LintWorld cut("home");
  for (const char* node : {"prod", "mirror", "load"})
    for (const char* family : {"host", "drbd", "k8s"}) cut.plant(node, family, "== end\n", "");
  const LintReport report = lint(cut.facts(), {});
  for (const LintOutcome& outcome : report.outcomes)
    EXPECT_NE(outcome.state, State::skipped) << outcome.rule->id;
  // The last section of an answer may be half of one.
  EXPECT_EQ(outcome_of(report, "host.time-sync").state, State::unknown);
}

TEST(LintRules, ALongResyncIsCuredByAFastLineChecksumsOrASmallLog) {
  LintWorld world("home");
  ASSERT_TRUE(world.plant("prod", "drbd", "size:262100", "size:20971520"));
  const auto judged = [](const LintWorld& one) {
    return lint(one.facts(), {.rules = {"drbd.long-resync"}}).outcomes.front();
  };
  world.cluster().drbd->line_bits_per_s = 1e9;
  EXPECT_EQ(judged(world).state, State::passed);
  world.cluster().drbd->line_bits_per_s = 50e6;
  ASSERT_THAT(found_on(judged(world), "prod"),
              testing::ElementsAre("4.8 GiB: 14 min or more at 50 Mbit/s"));
  EXPECT_THAT(judged(world).found.front().command, testing::HasSubstr("csums-alg sha1"));
  LintWorld small = world;
  ASSERT_TRUE(small.plant("prod", "drbd", "\t1237;", "\t257;"));
  EXPECT_EQ(judged(small).state, State::passed);
  ASSERT_TRUE(world.plant("prod", "drbd", "csums-alg       \t\"\"", "csums-alg sha1"));
  EXPECT_EQ(judged(world).state, State::found) << "checksums alone are no faster";
  ASSERT_TRUE(world.plant("prod", "drbd", "\t100s;", "\t2048s;"));
  EXPECT_EQ(judged(world).state, State::passed);
}

TEST(LintRules, DoNotAdviseAgainstAStepOfThePlanOrForOneThatIsInPlace) {
  const auto judged = [](const ClusterFacts& facts, const char* rule) {
    return lint(facts, {.rules = {rule}}).outcomes.front();
  };
  LintWorld world("home");
  ASSERT_TRUE(world.plant("prod", "drbd", "size:262100", "size:20971520"));
  world.cluster().drbd->line_bits_per_s = 2e6;
  EXPECT_THAT(judged(world.facts(), "drbd.long-resync").explanation().english(),
              testing::HasSubstr("short-resync"));
  ASSERT_TRUE(world.plant("prod", "drbd", "\t1237;", "\t257;"));
  const LintOutcome still_long = judged(world.facts(), "drbd.long-resync");
  EXPECT_EQ(still_long.state, State::found);
  EXPECT_THAT(still_long.explanation().english(), testing::Not(testing::HasSubstr("short-resync")));

  ASSERT_TRUE(world.plant("load", "k8s",
                          R"(unreachable","operator":"Exists","tolerationSeconds":30)",
                          R"(unreachable","operator":"Exists")"));
  ASSERT_TRUE(
      world.plant("load", "k8s", R"("path":"/srv/cloud/config")", R"("path":"/srv/cloud")"));
  ClusterFacts facts;
  for (const bool follows : {false, true}) {
    if (follows) {
      ASSERT_TRUE(world.plant("load", "k8s", R"("serves":"cloud")", R"("volume":"cloud")"));
    }
    facts = world.facts();
    for (const char* rule : {"k8s.slow-failover", "k8s.empty-folder"})
      EXPECT_EQ(judged(facts, rule).state, follows ? State::passed : State::found) << rule;
  }

  facts.nodes.front().sections["watchdogs"] = "inactive";
  EXPECT_EQ(judged(facts, "host.watchdog").state, State::passed) << "SBD needs that device";
  EXPECT_EQ(judged(facts, "ha.watchdog").state, State::found);
}

TEST(LintRules, SoftdogIsLoadedAtBootAlsoWhereWatchdogsAreBlacklisted) {
  LintWorld world("home");
  ASSERT_TRUE(world.plant("mirror", "host", "== watchdogs\nactive", "== watchdogs"));
  const LintReport report = lint(world.facts(), {});
  EXPECT_THAT(outcome_of(report, "host.watchdog").found.at(0).command,
              testing::HasSubstr("ExecStartPre=-/sbin/modprobe softdog"));
}

TEST(LintRules, OldDrbdUtilsDoNoHarmOnAMemberWithoutADisk) {
  LintWorld world("home");
  ASSERT_TRUE(world.plant("load", "drbd", "== utils\n9.36.2", "== utils\n9.34.0"));
  EXPECT_EQ(outcome_of(lint(world.facts(), {}), "drbd.utils-version").state, State::passed);
}

TEST(LintRules, AFenceConstraintIsRightWhileTheStandbyIsBehind) {
  LintWorld world("home");
  ASSERT_TRUE(
      world.plant("prod", "host", "== ha-holds\n", "== ha-holds\ndrbd-fence-by-handler-r0-pair\n"));
  ASSERT_TRUE(world.plant("prod", "drbd", "peer-disk:UpToDate", "peer-disk:Outdated"));
  EXPECT_EQ(outcome_of(lint(world.facts(), {}), "ha.fence-constraint").state, State::passed);
}

TEST(LintRules, OpenCloudHasToReachItsProviderItself) {
  const auto judged = [](std::vector<InsideSight> inside) {
    ClusterFacts facts = LintWorld("home").facts();
    facts.provider_inside = std::move(inside);
    return std::pair(outcome_of(lint(facts, {}), "service.way-to-provider").state,
                     facts.users().state);
  };
  const InsideSight blind{"prod", "cannot resolve its name"};
  EXPECT_EQ(judged({blind}), std::pair(State::found, Users::logins_fail));
  EXPECT_EQ(judged({{"prod", ""}}), std::pair(State::passed, Users::served));
  EXPECT_EQ(judged({blind, {"mirror", ""}}), std::pair(State::passed, Users::served));
  EXPECT_EQ(judged({{"prod", fail(Errc::refused, "sudo")}}),
            std::pair(State::unknown, Users::served));
}

TEST(LintRules, FromOpenCloud81OnExt4HasToKeepRenamedFiles) {
  const auto state_with = [](const char* version, const std::string& option) {
    LintWorld world("home");
    world.service().version = version;
    EXPECT_TRUE(world.plant("prod", "host", ",dirsync", option));
    return outcome_of(lint(world.facts(), {}), "service.start-after-cut").state;
  };
  EXPECT_EQ(state_with("8.1.0", ""), State::found);
  EXPECT_EQ(state_with("9.3.0", ",nodioread_nolock"), State::passed);
  EXPECT_EQ(state_with("8.0.1", ""), State::passed);
}

TEST(LintRules, TheFlushProxyMustBeOnBothNodesAndOnTheUsersWay) {
  LintWorld world("home");
  const auto state_of = [&world](const char* rule) {
    return outcome_of(lint(world.facts(), {}), rule).state;
  };
  ASSERT_TRUE(world.plant("prod", "host", ",dirsync", ""));
  EXPECT_EQ(state_of("service.durable-uploads"), State::found);
  for (Node& node : world.cluster().nodes)
    if (node.name == "mirror") node.roles = {"drbd-secondary"};
  world.service().passed_flush_proxy = true;
  world.add_flush_proxy("prod");
  EXPECT_EQ(state_of("service.durable-uploads"), State::passed);
  EXPECT_THAT(found_on(outcome_of(lint(world.facts(), {}), "ha.flush-proxy"), "mirror"),
              testing::ElementsAre("flush-proxy.service: disabled"));
  world.add_flush_proxy("mirror");
  EXPECT_EQ(state_of("ha.flush-proxy"), State::passed);
  world.service().passed_flush_proxy = false;
  EXPECT_EQ(state_of("ha.flush-proxy"), State::found);
  world.service().health = 503;
  EXPECT_EQ(state_of("ha.flush-proxy"), State::unknown);
}

TEST(LintRules, AQuorumOfTwoIsFound) {
  LintWorld world("home");
  world.cluster().drbd->nodes = {"prod", "mirror"};
  const LintReport report = lint(world.facts(), {});
  EXPECT_THAT(found_on(outcome_of(report, "drbd.quorum-of-two"), "prod"),
              testing::ElementsAre("quorum majority"));
}

TEST(LintRules, TheServiceIsAskedAsItsUsersDo) {
  const auto found = [](const char* rule, auto plant) {
    LintWorld world("home");
    plant(world.service());
    return found_on(outcome_of(lint(world.facts(), {}), rule), "");
  };
  EXPECT_THAT(found("service.answers", [](ServiceFacts& service) { service.page = 503; }),
              testing::ElementsAre("https://cloud.example/: 503"));
  EXPECT_THAT(found("service.answers",
                    [](ServiceFacts& service) {
                      service.page = fail(Errc::unreachable, "no connection within 10 s");
                    }),
              testing::ElementsAre("https://cloud.example/: no connection within 10 s"));
  EXPECT_THAT(
      found("service.answers", [](ServiceFacts& service) { service.page = service.health = 404; }),
      testing::ElementsAre("https://cloud.example/: 404, /status.php: 404"));
  EXPECT_THAT(found("service.answers", [](ServiceFacts& service) { service.page = 404; }),
              testing::IsEmpty())
      << "it says that it is well";
  EXPECT_THAT(
      found("service.answers", [](ServiceFacts& service) { service.unhealthy = "no JSON"; }),
      testing::ElementsAre("https://cloud.example/: 200, /status.php: 200, no JSON"));
  EXPECT_THAT(found("service.login", [](ServiceFacts& service) { service.login = 401; }),
              testing::ElementsAre("PROPFIND: 401"));
  EXPECT_THAT(found("service.login",
                    [](ServiceFacts& service) {
                      service.config.user = "me@example.org";
                      service.login = 404;
                    }),
              testing::ElementsAre(
                  "PROPFIND: 404: there is no folder "
                  "https://cloud.example/remote.php/dav/files/me%40example.org/; name the right "
                  "one as `files:` of the service in the cluster file"));
  EXPECT_THAT(
      found("service.maintenance", [](ServiceFacts& service) { service.maintenance = true; }),
      testing::ElementsAre("maintenance: true"));
  EXPECT_THAT(
      found("service.certificate", [](ServiceFacts& service) { service.certificate_days = 3; }),
      testing::ElementsAre("https://cloud.example/: 3 days left"));
  EXPECT_THAT(found("service.plain-text",
                    [](ServiceFacts& service) { service.config.url = "http://cloud.example/"; }),
              testing::ElementsAre("http://cloud.example/"));
}

TEST(LintRules, ASilentLoginProviderIsDownOnlyIfTheNodesMissItToo) {
  LintWorld world("home");
  world.service().provider->state = LoginProvider::State::silent;
  ClusterFacts facts = world.facts();
  for (const auto& [sights, state, users] :
       std::vector<std::tuple<std::vector<NodeSight>, LintOutcome::State, Users>>{
           {{{"prod", {"no answer"}}}, LintOutcome::State::found, Users::logins_fail},
           {{{"prod", {"no answer"}}, {"load"}}, LintOutcome::State::unknown, Users::served},
           {{}, LintOutcome::State::unknown, Users::unknown}}) {
    facts.provider_sights = sights;
    const LintReport report = lint(facts, {});
    EXPECT_EQ(outcome_of(report, "service.login-provider").state, state);
    EXPECT_EQ(facts.users().state, users);
    EXPECT_FALSE(report.situation.is_outage()) << "no node is to blame";
  }
}

TEST(LintRules, ARefusedTokenOnAFullVolumeIsNotJustRenewed) {
  LintWorld world("home");
  world.service().login = 401;
  ASSERT_TRUE(world.plant("prod", "host", "287694208      42%", "        0     100%"));
  EXPECT_THAT(found_on(outcome_of(lint(world.facts(), {}), "service.login"), ""),
              testing::ElementsAre(testing::HasSubstr("the volume is full")));
}

// Its owner says "prod", Kubernetes has it in full; volumes are bound to its host name.
TEST(LintRules, ACommandHasTheNameOfTheSystemThatGetsIt) {
  LintWorld world("home");
  ASSERT_TRUE(
      world.plant("load", "k8s", R"("name":"prod"},"spec":{"podCIDR")",
                  R"("name":"k3s-a.home.example"},"spec":{"unschedulable":true,"podCIDR")"));
  ASSERT_TRUE(
      world.plant("load", "k8s", R"("nodeName":"prod")", R"("nodeName":"k3s-a.home.example")"));
  ASSERT_TRUE(world.plant("load", "k8s", R"("values":["prod","mirror"])", R"("values":["prod"])"));
  world.cluster().nodes.front().address = "10.77.0.11";
  const ClusterFacts facts = world.facts();
  EXPECT_EQ(node_of_pod(facts.cluster, facts.k8s.front(), facts.k8s.front().items("pods").front()),
            "prod");
  const LintReport report = lint(facts, {});
  const LintPlace cordoned = outcome_of(report, "k8s.cordoned").found.at(0);
  EXPECT_EQ(cordoned.what.english(), "prod");
  EXPECT_EQ(cordoned.command, "kubectl uncordon k3s-a.home.example");
  EXPECT_THAT(found_on(outcome_of(report, "k8s.one-node"), "load"),
              testing::ElementsAre("cloud-data: only on prod"));
}

TEST(LintRules, WhatTheOwnerIgnoresCountsAgainAfterItsDay) {
  LintWorld world("home");
  ASSERT_TRUE(world.plant("mirror", "host", "== failed-units\n",
                          "== failed-units\nmotd.service loaded failed failed\n"));
  world.cluster().ignored = {{"host.failed-units", "mirror", "motd", "harmless", "2026-12-20"}};
  const LintReport until = lint(world.facts(), {});
  EXPECT_EQ(outcome_of(until, "host.failed-units").state, State::ignored);
  EXPECT_EQ(until.verdict(), State::passed);

  world.cluster().ignored.front().until = "2026-12-19";
  const LintOutcome after = outcome_of(lint(world.facts(), {}), "host.failed-units");
  EXPECT_EQ(after.state, State::found);
  EXPECT_EQ(after.no_longer_ignored.size(), 1U);
}

TEST(LintRules, AnIgnoredFindingIsQuotedInItsPresentWords) {
  for (const auto& [quoted, state] : {std::pair("if the line has 20", State::found),
                                      {"if the link has 20", State::ignored},
                                      {"if the link has 50", State::found}}) {
    LintWorld world("home");
    ASSERT_TRUE(world.plant("prod", "drbd", "size:262100", "size:20971520"));
    world.cluster().ignored = {{"drbd.long-resync", "", quoted, "known", "2099-01-01"}};
    EXPECT_EQ(outcome_of(lint(world.facts(), {}), "drbd.long-resync").state, state) << quoted;
  }
}

TEST(LintRules, OnlyWhatTheOwnerMeantIsIgnored) {
  LintWorld world("home");
  ASSERT_TRUE(world.plant("mirror", "host", "== failed-units\n",
                          "== failed-units\nmotd.service loaded failed failed\n"
                          "cloud.service loaded failed failed\n"));
  world.cluster().ignored = {{"host.failed-units", "", "motd", "harmless", "2027-01-01"},
                             {"host.failed-units", "prod", "", "elsewhere", "2027-01-01"}};
  const LintReport report = lint(world.facts(), {});
  EXPECT_THAT(found_on(outcome_of(report, "host.failed-units"), "mirror"),
              testing::ElementsAre("cloud.service"));
}

TEST(LintRules, AnIgnoredRuleThatDoesNotExistIsRefused) {
  Cluster cluster;
  cluster.ignored = {{"drbd.verfy", "", "", "typo", "2027-01-01", "home.yaml:9:5"}};
  const Status status = check_ignored_rules(cluster);
  ASSERT_FALSE(status);
  EXPECT_EQ(
      to_string(status.error()),
      "home.yaml:9:5: ignore: there is no rule \"drbd.verfy\"; did you mean \"drbd.verify\"?");
}

}  // namespace
}  // namespace ernstfall
