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
  std::function<void(ClusterFacts&, const std::string& node, const Error& why)> lose;
};

// Loses a section before it is parsed, so that all which follows from it is lost too.
LosableFact losable_section(const std::string& section) {
  return {section, [section](ClusterFacts& facts, const std::string& node, const Error& why) {
            const auto lose = [&](NodeFacts& one) {
              if ((!node.empty() && one.node != node) || !one.sections.contains(section))
                return false;
              one.sections[section] = tl::unexpected(why);
              return true;
            };
            for (NodeFacts& one : facts.nodes) lose(one);
            for (DrbdFacts& one : facts.drbd)
              if (lose(one)) one = drbd_facts(one, *facts.cluster.drbd);
            for (K8sFacts& one : facts.k8s)
              if (lose(one)) one = k8s_facts(one, facts.cluster, facts.primary());
          }};
}
template <typename T>
LosableFact losable(const char* name, Result<T> ServiceFacts::*fact) {
  return {name, [fact](ClusterFacts& facts, const std::string&, const Error& why) {
            if (facts.service) (*facts.service).*fact = tl::unexpected(why);
          }};
}

// Every section that a node has told, so that a new one needs no line here.
std::vector<LosableFact> all_facts(const ClusterFacts& facts) {
  std::vector<LosableFact> all{
      losable("page", &ServiceFacts::page),
      losable("login", &ServiceFacts::login),
      losable("certificate_days", &ServiceFacts::certificate_days),
      losable("maintenance", &ServiceFacts::maintenance),
      losable("health", &ServiceFacts::health),
      losable("provider", &ServiceFacts::provider),
      losable("stuck_folders", &ServiceFacts::stuck_folders),
      {"path", [](ClusterFacts& lost, const std::string&, const Error& why) {
         for (K8sFacts& api : lost.k8s) api.path = tl::unexpected(why);
       }}};
  const auto add = [&all](const auto& family) {
    for (const NodeFacts& one : family)
      for (const auto& [section, text] : one.sections)
        if (!contains(all, &LosableFact::name, section)) all.push_back(losable_section(section));
  };
  add(facts.nodes);
  add(facts.drbd);
  add(facts.k8s);
  return all;
}

struct DefectFacts {
  std::string node;
  ClusterFacts facts;
};

// Those without a line in kPlanted, as no single answer of a node is the defect.
ClusterFacts with_defect(std::string_view rule) {
  LintWorld world("home");
  if (rule == "drbd.quorum-of-two") world.cluster().drbd->nodes = {"prod", "mirror"};
  if (rule == "service.answers") world.service().page = world.service().health = 404;
  if (rule == "service.durable-uploads") world.plant("prod", "host", ",dirsync", "");
  if (rule == "ha.flush-proxy")
    for (const char* node : {"prod", "mirror"}) world.add_flush_proxy(node);
  if (rule == "service.login") world.service().login = 404;
  if (rule == "service.login-provider")
    world.service().provider->state = LoginProvider::State::broken;
  if (rule == "service.stuck-uploads") world.service().stuck_folders = Argv{"ernstfall-evidence"};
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
  if (rule == "upgrade.image") world.plant("load", "k8s", "opencloud:7.2.1", "opencloud:7.1.0");
  if (rule == "upgrade.new-pod")
    world.plant("load", "k8s", R"("spec":{"podCIDR")",
                R"("spec":{"taints":[{"key":"a","effect":"NoSchedule"}],"podCIDR")");
  ClusterFacts facts = world.facts();
  if (rule.ends_with("-path") || rule == "upgrade.search-index")
    facts.target = parse_upgrade_target({"k3s=1.33", "opencloud=9.1"}).value();
  if (rule == "host.power-control") facts.power_controls["prod"] = fail(Errc::auth, "refused");
  if (rule == "host.reachable") facts.nodes[0].whole = fail(Errc::timeout, "no answer");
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
  static LintOutcome::State state_of(const ClusterFacts& facts) {
    return lint(facts, {.rules = {std::string(GetParam()->id)}}).outcomes.front().state;
  }
};

TEST_P(MissingFacts, AreNeverTakenForAnAllClear) {
  using State = LintOutcome::State;
  for (const DefectFacts& defect : defects_of(GetParam()->id)) {
    ASSERT_EQ(state_of(defect.facts), State::found);
    for (const LosableFact& fact : all_facts(defect.facts)) {
      SCOPED_TRACE(fact.name);
      for (const std::string& node : {std::string(), defect.node}) {
        ClusterFacts facts = defect.facts;
        fact.lose(facts, node, Error{Errc::io, "it could not be read", {}});
        EXPECT_THAT(state_of(facts), testing::AnyOf(State::found, State::unknown));
      }
      ClusterFacts facts = defect.facts;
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
  const Argv lost = pluck(all_facts(LintWorld("home").facts()), &LosableFact::name);
  EXPECT_GT(lost.size(), 65U);
  const std::string text = read_file("harness/execution/facts/cluster_facts.h").value_or("");
  const std::regex member(R"(\n  Result<[^\n]*> ([a-z0-9_]+)(;| =))");
  for (std::sregex_iterator found(text.begin(), text.end(), member), end; found != end; ++found)
    EXPECT_THAT(lost, testing::Contains((*found)[1] == "state" ? "events2" : (*found)[1].str()));
}

// As after a greeting that swallowed the begin of an answer.
TEST(MissingFactsTest, AMissingMandatoryFactIsUnknown) {
  LintWorld world("home");
  ASSERT_TRUE(world.plant("prod", "drbd", "== version\nversion: 9.3.3", "Welcome to prod!"));
  const ClusterFacts facts = world.facts();
  ASSERT_FALSE(facts.drbd.front().version());
  EXPECT_EQ(facts.drbd.front().version().error().what, "the node said nothing of version");
  EXPECT_EQ(lint(facts, {.rules = {"drbd.unfenced"}}).verdict(), LintOutcome::State::unknown);
}

}  // namespace
}  // namespace ernstfall
