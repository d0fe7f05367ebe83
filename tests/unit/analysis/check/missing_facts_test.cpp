// missing_facts_test: the defect of a rule is there, and one of all facts is not known. `check` finds the defect or says that it does
// not know; it never says that all is well.
#include <gmock/gmock.h>

#include <functional>
#include <regex>

#include "harness/foundation/core/files.h"
#include "tests/unit/analysis/check/lint_planted.h"
#include "tests/unit/analysis/check/lint_worlds.h"

namespace ernstfall {
namespace {

using testing_support::kPlanted;
using testing_support::LintWorld;
using testing_support::Planted;

struct LosableFact {
  std::string name;
  // On one node, or everywhere.
  std::function<void(LintFacts&, const std::string& node, const Error& why)> lose;
};

template <typename Of, typename T>
LosableFact losable(const char* name, std::vector<Of> LintFacts::*family, Result<T> Of::*fact) {
  return {name, [family, fact](LintFacts& facts, const std::string& node, const Error& why) {
            for (Of& one : facts.*family)
              if (node.empty() || one.node == node) one.*fact = tl::unexpected(why);
          }};
}
template <typename T>
LosableFact losable(const char* name, Result<T> ServiceFacts::*fact) {
  return {name, [fact](LintFacts& facts, const std::string&, const Error& why) {
            if (facts.service) (*facts.service).*fact = tl::unexpected(why);
          }};
}

const std::vector<LosableFact>& all_facts() {
#define FACT(family, Of, member) losable(#member, &LintFacts::family, &Of::member)
  static const std::vector<LosableFact> kAll{
      FACT(hosts, HostFacts, clock),
      FACT(hosts, HostFacts, kernel),
      FACT(hosts, HostFacts, virtualization),
      FACT(hosts, HostFacts, time_synchronized),
      FACT(hosts, HostFacts, mounts),
      FACT(hosts, HostFacts, space),
      FACT(hosts, HostFacts, inodes),
      FACT(hosts, HostFacts, fstab),
      FACT(hosts, HostFacts, on_drbd),
      FACT(hosts, HostFacts, drbd_resources),
      FACT(hosts, HostFacts, perhaps_astray),
      FACT(hosts, HostFacts, failed_units),
      FACT(hosts, HostFacts, running_units),
      FACT(hosts, HostFacts, ext4_errors),
      FACT(hosts, HostFacts, ours),
      FACT(hosts, HostFacts, panic),
      FACT(hosts, HostFacts, memory_errors),
      FACT(hosts, HostFacts, watchdogs),
      FACT(hosts, HostFacts, journal_kept),
      FACT(hosts, HostFacts, reboot_required),
      FACT(hosts, HostFacts, degraded_raids),
      FACT(hosts, HostFacts, dying_disks),
      FACT(hosts, HostFacts, thin_pools),
      FACT(hosts, HostFacts, automatic_reboot),
      FACT(hosts, HostFacts, kubernetes),
      FACT(hosts, HostFacts, certificates),
      FACT(hosts, HostFacts, etcd_snapshot),
      FACT(hosts, HostFacts, datastore_backup),
      FACT(hosts, HostFacts, ha_units),
      FACT(hosts, HostFacts, corosync),
      FACT(hosts, HostFacts, has_third_vote),
      FACT(hosts, HostFacts, ha_holds),
      FACT(hosts, HostFacts, second_ingress),
      FACT(hosts, HostFacts, ingress_certificate),
      FACT(hosts, HostFacts, route_keeper),
      FACT(hosts, HostFacts, node_dns),
      FACT(hosts, HostFacts, old_steps),
      FACT(hosts, HostFacts, steps),
      FACT(hosts, HostFacts, off_volume),
      FACT(hosts, HostFacts, containers),
      FACT(hosts, HostFacts, boot_flaws),
      FACT(hosts, HostFacts, locked_disks),
      FACT(hosts, HostFacts, disabled_units),
      FACT(hosts, HostFacts, disabled_service),
      FACT(hosts, HostFacts, stopped_service),
      FACT(drbd, DrbdFacts, version),
      FACT(drbd, DrbdFacts, state),
      FACT(drbd, DrbdFacts, options),
      FACT(drbd, DrbdFacts, config),
      FACT(drbd, DrbdFacts, not_applied),
      FACT(drbd, DrbdFacts, kernels),
      FACT(drbd, DrbdFacts, signature),
      FACT(drbd, DrbdFacts, astray),
      FACT(drbd, DrbdFacts, boot_service),
      FACT(k8s, K8sFacts, ready),
      FACT(k8s, K8sFacts, a_minute_ago),
      FACT(k8s, K8sFacts, nodes),
      FACT(k8s, K8sFacts, pods),
      FACT(k8s, K8sFacts, deployments),
      FACT(k8s, K8sFacts, claims),
      FACT(k8s, K8sFacts, volumes),
      FACT(k8s, K8sFacts, budgets),
      FACT(k8s, K8sFacts, path),
      FACT(k8s, K8sFacts, outdated_traefik),
      losable("page", &ServiceFacts::page),
      losable("login", &ServiceFacts::login),
      losable("certificate_days", &ServiceFacts::certificate_days),
      losable("maintenance", &ServiceFacts::maintenance),
      losable("health", &ServiceFacts::health),
  };
#undef FACT
  return kAll;
}

struct DefectFacts {
  std::string node;
  LintFacts facts;
};

// Those without a line in kPlanted, as no single answer of a node is the defect.
LintFacts with_defect(std::string_view rule) {
  LintWorld world("home");
  if (rule == "drbd.quorum-of-two") world.cluster().drbd->nodes = {"prod", "mirror"};
  if (rule == "service.answers") world.service().page = world.service().health = 404;
  if (rule == "service.durable-uploads") world.plant("prod", "host", ",dirsync", "");
  if (rule == "ha.flush-proxy")
    for (const char* node : {"prod", "mirror"}) world.add_flush_proxy(node);
  if (rule == "service.login") world.service().login = 404;
  if (rule == "service.maintenance") world.service().maintenance = true;
  if (rule == "service.certificate") world.service().certificate_days = 3;
  if (rule == "service.plain-text") world.service().config.url = "http://cloud.example/";
  if (rule == "path.one-node") {
    world.plant("load", "k8s", R"("app":"coredns")", R"("k8s-app":"kube-dns")");
    world.plant("load", "k8s", R"("nodeName":"load")", R"("nodeName":"prod")");
  }
  if (rule == "path.failback") {
    world.plant("load", "k8s", R"("serves":"cloud")", "");
    world.cluster().runbook.emplace().restore.emplace_back().run = {"kubectl", "scale"};
  }
  LintFacts facts = world.facts();
  if (rule.ends_with("-path") || rule == "upgrade.search-index")
    facts.target = parse_upgrade_target({"k3s=1.33", "opencloud=9.1"}).value();
  if (rule == "host.power-control") facts.power_controls["prod"] = fail(Errc::auth, "refused");
  if (rule == "host.reachable") facts.hosts[0].answered = fail(Errc::timeout, "no answer");
  return facts;
}

std::vector<DefectFacts> defects_of(std::string_view rule) {
  std::vector<DefectFacts> all;
  for (const Planted& planted : kPlanted) {
    if (planted.rule != rule) continue;
    LintWorld world(planted.world);
    EXPECT_TRUE(world.plant(planted.node, planted.family, planted.from, planted.to));
    all.push_back({planted.node, world.facts()});
  }
  if (all.empty()) all.push_back({"prod", with_defect(rule)});
  return all;
}

class MissingFacts : public testing::TestWithParam<const LintRule*> {
 protected:
  static LintOutcome::State state_of(const LintFacts& facts) {
    return lint(facts, {.rules = {std::string(GetParam()->id)}}).outcomes.front().state;
  }
};

TEST_P(MissingFacts, AreNeverTakenForAnAllClear) {
  using State = LintOutcome::State;
  for (const DefectFacts& defect : defects_of(GetParam()->id)) {
    ASSERT_EQ(state_of(defect.facts), State::found);
    for (const LosableFact& fact : all_facts()) {
      SCOPED_TRACE(fact.name);
      for (const std::string& node : {std::string(), defect.node}) {
        LintFacts facts = defect.facts;
        fact.lose(facts, node, Error{Errc::io, "it could not be read", {}});
        EXPECT_THAT(state_of(facts), testing::AnyOf(State::found, State::unknown));
      }
      LintFacts facts = defect.facts;
      fact.lose(facts, "", Error{Errc::unsupported, "there is none here", {}});
      EXPECT_NE(state_of(facts), State::passed);
    }
  }
}

INSTANTIATE_TEST_SUITE_P(Of, MissingFacts, testing::ValuesIn(lint_rules()), [](const auto& rule) {
  std::string name(rule.param->id);
  std::replace_if(
      name.begin(), name.end(), [](char c) { return c == '.' || c == '-'; }, '_');
  return name;
});

TEST(MissingFactsTest, LosesEveryFactThatThereIs) {
  std::set<std::string> lost;
  for (const LosableFact& fact : all_facts()) lost.insert(fact.name);
  std::size_t facts = 0;
  for (const char* header : {"facts.h", "k8s_facts.h", "service_facts.h"}) {
    const std::string text =
        read_file(std::string("harness/analysis/check/") + header, 1U << 20U).value_or("");
    const std::regex member(R"(\n  Result<[^\n]*> ([a-z0-9_]+);)");
    for (std::sregex_iterator found(text.begin(), text.end(), member), end; found != end; ++found) {
      ++facts;
      EXPECT_TRUE(lost.contains((*found)[1])) << (*found)[1] << " is not in all_facts()";
    }
  }
  EXPECT_EQ(facts, all_facts().size());
}

// As after a greeting that swallowed the begin of an answer.
TEST(MissingFactsTest, AMissingMandatoryFactIsUnknown) {
  LintWorld world("home");
  ASSERT_TRUE(world.plant("prod", "drbd", "== version\nversion: 9.3.3", "Welcome to prod!"));
  const LintFacts facts = world.facts();
  ASSERT_FALSE(facts.drbd.front().version);
  EXPECT_EQ(facts.drbd.front().version.error().what, "the node said nothing of version");
  EXPECT_EQ(lint(facts, {.rules = {"drbd.unfenced"}}).verdict(), LintOutcome::State::unknown);
}

}  // namespace
}  // namespace ernstfall
