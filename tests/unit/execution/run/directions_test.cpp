// directions_test: one cluster file, whichever node is Primary.
#include "harness/input/scenario/directions.h"

#include <gmock/gmock.h>

#include "harness/execution/run/guards/expected_targets.h"
#include "harness/input/cluster/command_line.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall::directions_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;

constexpr const char* kThreeServers = R"(
cluster: home
all_nodes:
  ssh: {user: anna, port: 2222}
  power: {kind: command, on: [up, "{node}"], off: [down, "{node}"], status: [is, "{node}"]}
nodes:
  a: {address: 192.0.2.1, roles: [drbd-primary, service, control], kubernetes_name: a.example}
  b: {address: 192.0.2.2, roles: [drbd-secondary, control], ssh: {port: 22}, power: {kind: none}}
  c: {address: 192.0.2.3, roles: [control]}
drbd: {resource: r0, nodes: [a, b]}
runbook:
  steps:
    - {name: promote, on: "{standby}", run: drbdadm primary r0}
    - {name: close, on: "{control}", run: "kubectl cordon {primary}"}
    - {name: open, on: "{control}", run: "kubectl uncordon {standby}", only_after_move: true}
)";

Result<Cluster> servers(const char* from = "", const char* to = "") {
  return parse_cluster(replace_all(kThreeServers, from, to), "home.yaml");
}

Argv failover(const Cluster& cluster, const std::string& from, const std::string& to) {
  const auto steps = runbook_between(cluster, from, to).and_then([&](const Runbook& runbook) {
    return steps_without(runbook.steps, cluster, {from});
  });
  if (!steps) return {steps.error().what};
  Argv lines;
  for (const OperatorStep& step : *steps) lines.push_back(step.on + ": " + as_typed(step.run));
  return lines;
}

TEST(Directions, ARunbookByRoleAvoidsTheLostNodeBothWays) {
  EXPECT_THAT(failover(servers().value(), "a", "b"),
              ElementsAre("b: drbdadm primary r0", "b: kubectl cordon a.example"));
  EXPECT_THAT(
      failover(servers().value(), "b", "a"),
      ElementsAre("a: drbdadm primary r0", "a: kubectl cordon b", "a: kubectl uncordon a.example"));
}

TEST(Directions, ARunbookByNameWorksOnlyAsItWasWritten) {
  const Cluster older = servers("on: \"{standby}\"", "on: b").value();
  EXPECT_EQ(failover(older, "a", "b").front(), "b: drbdadm primary r0");
  EXPECT_THAT(failover(older, "b", "a"), ElementsAre(HasSubstr("leads only away from a")));
  const Cluster edited = parse_cluster(dump_cluster(with_primary(older, "b")), "home.yaml").value();
  EXPECT_THAT(failover(edited, "b", "a"), ElementsAre(HasSubstr("\"promote\" runs on b")));
}

TEST(Directions, AFaultThatAMoveHasTurnedNeedsTheUsersWord) {
  const Cluster moved = with_primary(servers().value(), "b");
  const auto is_allowed = [&moved](const char* on, const char* named = "") {
    Scenario scenario;
    scenario.faults.emplace_back().on = on;
    return check_expected_targets(fit_scenario(scenario, moved).value(), moved, named).has_value();
  };
  for (const char* on : {"{primary}", "{standby}", "{service-node}", "role:drbd-primary"}) {
    EXPECT_FALSE(is_allowed(on)) << on;
    EXPECT_TRUE(is_allowed(on, "b")) << on;
  }
  for (const char* on : {"a", "{third-member}", "{nodes}", "drbd-primary"})
    EXPECT_TRUE(is_allowed(on)) << on;
}

TEST(SharedNodeSettings, YieldToANodesOwnAndNeverShareOneSwitch) {
  const std::vector<Node> nodes = servers().value().nodes;
  EXPECT_THAT(nodes[2].power.off, ElementsAre("down", "c"));
  EXPECT_EQ(nodes[1].power.kind, PowerConfig::Kind::none);
  EXPECT_EQ(nodes[1].ssh.user, "anna");
  EXPECT_EQ(nodes[1].ssh.port, 22);
  EXPECT_EQ(nodes[2].ssh.port, 2222);
  EXPECT_FALSE(servers("down, \"{node}\"", "down, a"));
}

TEST(TypedCommands, MayBeginWithAVariable) {
  for (const std::string run :
       {"KUBECONFIG=/etc/key kubectl get", "[KUBECONFIG=/etc/key, kubectl, get]"}) {
    const auto cluster = parse_cluster(
        "cluster: home\nnodes: {a: {address: 192.0.2.1}}\nrunbook:\n  steps:\n"
        "    - name: ask\n      on: a\n      run: " +
            run,
        "home.yaml");
    ASSERT_TRUE(cluster) << to_string(cluster.error());
    EXPECT_THAT(cluster->runbook.value().steps.at(0).run,
                ElementsAre("env", "KUBECONFIG=/etc/key", "kubectl", "get"));
  }
  EXPECT_THAT(with_env_for_assignments({"./a=b", "c=d"}), ElementsAre("./a=b", "c=d"));
}

TEST(TypedCommands, KeepTheirWordsAndRefuseWhatNeedsAShell) {
  const Argv words{"sh", "-c", "a | b \"$0\"\n", "it's", "", "{a,b}", "\\b", "--x={y}", "#", "~"};
  EXPECT_EQ(parse_command_line(as_typed(words)).value(), words);
  EXPECT_THAT(parse_command_line(" a \\\n \"b \\\"c\"\td\\ e\n").value(),
              ElementsAre("a", "b \"c", "d e"));
  for (const char* line : {"a && b", "a > b", "a \"$B\"", "a *", "a\nb", "a 'b", " "})
    EXPECT_FALSE(parse_command_line(line)) << line;
}

}  // namespace
}  // namespace ernstfall::directions_test
