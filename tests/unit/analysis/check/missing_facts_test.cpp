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
  if (rule == "upgrade.service-path") world.service().version = "4.0.1";
  if (rule == "service.start-after-cut") world.service().version = "9.3.0";
  ClusterFacts facts = world.facts();
  if (rule == "service.way-to-provider") facts.provider_inside = {{"prod", "gets no answer"}};
  if (rule.ends_with("-path") || rule == "upgrade.search-index" ||
      rule == "upgrade.service-settings")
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

// Each finding is still there with its command or with none, or else the rule says that it does not
// know. And none is new, unless the rule says so too.
void expect_same_or_unknown(const LintOutcome& before, const LintOutcome& now) {
  const auto text_of = [](const LintPlace& one) { return one.node + ": " + one.what.english(); };
  const bool quotes_why = join(pluck(now.found, text_of), "").ends_with(mocks::kWhyUnknown);
  if (now.unknown.empty() && !quotes_why) {
    EXPECT_EQ(pluck(now.found, text_of), pluck(before.found, text_of)) << now.rule->id;
  }
  for (const LintPlace& one : now.found)
    if (const LintPlace* known = find_by(before.found, text_of, text_of(one))) {
      EXPECT_THAT(one.command, testing::AnyOf(known->command, "")) << now.rule->id;
    }
}

class MissingFacts : public testing::TestWithParam<const LintRule*> {
 protected:
  static LintOutcome outcome_of(const ClusterFacts& facts) {
    return lint(facts, {.rules = {std::string(GetParam()->id)}}).outcomes.front();
  }
  static LintOutcome::State state_of(const ClusterFacts& facts) { return outcome_of(facts).state; }
};

TEST_P(MissingFacts, AreNeverTakenForAnAllClear) {
  using State = LintOutcome::State;
  for (const DefectFacts& defect : defects_of(GetParam()->id)) {
    const LintOutcome before = outcome_of(defect.facts);
    ASSERT_EQ(before.state, State::found);
    for (const LosableFact& fact : all_facts(defect.facts)) {
      SCOPED_TRACE(fact.name);
      for (const std::string& node : {std::string(), defect.node}) {
        ClusterFacts facts = defect.facts;
        fact.lose(facts, node, Error{Errc::io, "it could not be read", {}});
        const LintOutcome now = outcome_of(facts);
        EXPECT_THAT(now.state, testing::AnyOf(State::found, State::unknown));
        expect_same_or_unknown(before, now);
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

// What a rule does without, where a node has no such thing: managers, a proxy, a container's boot.
std::vector<LintWorld> worlds_with_extras() {
  std::vector<LintWorld> all(3, LintWorld("home"));
  for (const char* node : {"prod", "mirror"}) {
    all[0].plant(node, "host", ",dirsync", "");
    all[0].add_flush_proxy(node);
    all[0].plant(node, "host", "== watchdogs\nactive", "== watchdogs\ninactive");
    all[0].plant(node, "host", "== ha-units\n", "== ha-units\ndrbd-reactor.service active\n");
    all[1].plant(node, "drbd", "== managers\n", "== managers\npacemaker\n");
    all[1].plant(node, "drbd", "r0 role:Primary", "r0 role:Secondary");
    all[1].plant(node, "drbd", "\tmajority", "\toff");
  }
  all[2].plant("mirror", "host", "== perhaps-astray\n", "== perhaps-astray\n/srv/cloud/a.txt\n");
  all[2].plant("prod", "host", R"("Name": "no")", R"("Name": "always")");
  all[2].plant("prod", "host", "== end", "== docker-boot\nnever\n== docker-places\n== end");
  all.emplace_back("drbd-8.4");
  return all;
}

TEST(MissingFactsTest, NoRuleChangesItsMindWithoutSayingThatItDoesNotKnow) {
  LintChoice every_rule;
  for (const LintRule* rule : lint_rules()) every_rule.rules.emplace_back(rule->id);
  for (const LintWorld& world : worlds_with_extras()) {
    const LintReport before = lint(world.facts(), every_rule);
    world.with_each_section_unknown([&](const LintWorld& lost, const auto& node, const auto& name) {
      SCOPED_TRACE(name + " of " + node);
      const LintReport now = lint(lost.facts(), every_rule);
      for (std::size_t i = 0; i < now.outcomes.size(); ++i)
        expect_same_or_unknown(before.outcomes[i], now.outcomes[i]);
    });
  }
}

TEST(MissingFactsTest, ARolloutHasNoCommandThatItWouldNotHaveWithAllFacts) {
  const auto rollout_in = [](const LintWorld& world, const Argv& to) {
    ClusterFacts facts = world.facts();
    facts.target = parse_upgrade_target(to).value();
    Argv lines;
    for (const Procedure& stage : node_rollout(facts, {"host.manual-start"}).stages) {
      if (stage.note.has(Msg::roll_not_k3s)) lines.push_back(stage.title.english() + ": no K3s");
      for (const OperatorStep& step : stage.steps)
        lines.push_back(step.on + ": " + join(step.run, " "));
    }
    return lines;
  };
  LintWorld world("home");
  world.plant("prod", "drbd", "== managers\n", "== managers\npacemaker\n");
  for (const char* node : {"prod", "mirror", "load"})
    world.plant(node, "host", "== end", "== running-units\nk3s.service loaded active\n== end");
  for (const Argv& to : {Argv(), Argv{"k3s=1.33"}}) {
    const Argv before = rollout_in(world, to);
    ASSERT_THAT(before, testing::Not(testing::IsEmpty()));
    world.with_each_section_unknown([&](const LintWorld& lost, const auto& node, const auto& name) {
      EXPECT_THAT(rollout_in(lost, to), testing::IsSubsetOf(before)) << name << " of " << node;
    });
  }
}

TEST(MissingFactsTest, ThePathThroughPodsNamesEachListThatItLacks) {
  LintWorld world("home");
  for (const char* list :
       {"statefulsets", "config-maps", "namespaces", "quotas", "service-accounts",
        "priority-classes", "validating-webhooks", "mutating-webhooks", "cronjobs",
        "ingress-classes", "gateways", "http-routes"})
    world.plant("load", "k8s", "== end", fmt::format("== {}\n{{\"items\":[]}}\n== end", list));
  world.plant("load", "k8s", "== end", "== secret-names\n== node-grace\n20s\n== end");
  ASSERT_THAT(world.facts().k8s.front().path.value().unread, testing::IsEmpty());
  const Argv of_rules_alone{"ready", "a-minute-ago", "traefik", "budgets"};
  world.with_each_section_unknown([&](const LintWorld& lost, const auto&, const auto& name) {
    const K8sFacts api = lost.facts().k8s.front();
    if (api.path && is_unknown(api.text(name)) && !contains(of_rules_alone, name)) {
      EXPECT_THAT(api.path->unread, testing::ElementsAre(name));
    }
  });
}

template <typename Said>
constexpr bool kHasFallback = requires(Said said) {
  said.value_or(*said);
};
static_assert(kHasFallback<Result<Argv>>);
static_assert(!kHasFallback<decltype(NodeFacts().lines(""))>);
static_assert(!kHasFallback<decltype(NodeFacts().text(""))>);

TEST(MissingFactsTest, OnlyWhatANodeDoesNotHaveBecomesEmpty) {
  const NodeFacts node("prod", "== some\na\n!! lost no answer\n== end");
  EXPECT_EQ(node.lines("some").or_none(), Argv{"a"});
  EXPECT_EQ(node.lines("other").or_none(), Argv());
  EXPECT_TRUE(is_unknown(node.lines("lost").or_none()));
  Unknowns unknown;
  for (const char* section : {"some", "other", "lost"}) unknown.take(section, node.lines(section));
  EXPECT_EQ(unknown.reasons, Argv{"lost: no answer"});
}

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
  ASSERT_TRUE(world.plant("prod", "drbd", "== version\nversion: 9.3.5", "Welcome to prod!"));
  const ClusterFacts facts = world.facts();
  ASSERT_FALSE(facts.drbd.front().version());
  EXPECT_EQ(facts.drbd.front().version().error().what, "the node said nothing of version");
  EXPECT_EQ(lint(facts, {.rules = {"drbd.unfenced"}}).verdict(), LintOutcome::State::unknown);
}

}  // namespace
}  // namespace ernstfall
