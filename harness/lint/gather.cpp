// gather: the programs of this folder on every node.
#include "harness/lint/gather.h"

#include "embedded/lint.h"
#include "harness/core/parallel.h"
#include "harness/core/threads.h"
#include "harness/inject/ask_sections.h"
#include "harness/kubernetes/objects.h"
#include "harness/path/read_path.h"

namespace ernstfall {
namespace {

// Scaled. For a node that is busy: one that is away is given up after its connect_timeout.
constexpr Nanos kAskMax = std::chrono::seconds(30);
constexpr Nanos kVerifyStepsMax = std::chrono::seconds(90);
constexpr Nanos kAskServiceMax = std::chrono::seconds(10);

double seconds_since_1970() {
  return std::chrono::duration<double>(wall_now().time_since_epoch()).count();
}

Argv host_arguments(const Cluster& cluster, const Node& node) {
  if (!cluster.service || !cluster.runs_drbd(node.name)) return {};
  Argv arguments{join(cluster.service->units, " ")};
  for (const Cluster& view : cluster.each_resource())
    if (view.drbd && !view.drbd->mount.empty()) arguments.push_back(view.drbd->mount);
  return arguments;
}

// Apart from host.sh, because conditions ask Kubernetes and must not use up that script's time.
void verify_steps(const NodeSet& nodes, HostFacts& host, const std::stop_token& stop) {
  if (!host.steps) return;
  const auto found =
      step_findings(ask_sections(nodes, host.node, embedded::verify_steps_sh, {},
                                 Deadline::after(nodes.cluster().scaled(kVerifyStepsMax)), stop));
  if (found)
    host.steps->insert(host.steps->end(), found->begin(), found->end());
  else
    host.steps->push_back({StepFinding::Kind::unknown, {}, found.error().what});
}

}  // namespace

LintFacts gather_facts(const NodeSet& nodes, Deadline deadline, const std::stop_token& stop,
                       const UpgradeTarget& target) {
  const Cluster& cluster = nodes.cluster();
  LintFacts facts;
  facts.cluster = cluster;
  facts.target = target;
  facts.today = format_utc(wall_now()).substr(0, 10);
  const auto answers = [&](const std::string& node, std::string_view program, const Argv& args) {
    return ask_sections(nodes, node, program, args, deadline, stop);
  };
  std::map<std::string, Answers> of_api;
  const Argv controls = nodes_with_api_key(cluster);
  for (const std::string& name : controls) of_api.emplace(name, std::string_view());
  {
    const Thread drbd([&] {
      std::vector<std::string> names;  // in the order of the cluster file's nodes
      for (const Node& node : cluster.nodes)
        if (cluster.runs_drbd(node.name)) names.push_back(node.name);
      for (const Cluster& view : cluster.each_resource()) {
        if (!view.drbd) continue;
        std::ranges::move(
            in_parallel(names,
                        [&](const std::string& name) {
                          return drbd_facts(
                              name, *view.drbd,
                              answers(name, embedded::drbd_sh, {view.drbd->resource}));
                        }),
            std::back_inserter(view.drbd->is_further ? facts.further_drbd : facts.drbd));
      }
    });
    const Thread k8s([&] {
      in_parallel(controls, [&](const std::string& name) {
        const Argv args{
            target.kubernetes ? "traefik" : "no-traefik",
            cluster.service && cluster.service->pods ? cluster.service->pods->name_space : ""};
        of_api.at(name) = answers(name, embedded::k8s_sh, args);
      });
    });
    const Thread service([&] {
      const Nanos timeout = deadline.at_most(cluster.scaled(kAskServiceMax)).remaining();
      if (cluster.service)
        facts.service = ask_service(*cluster.service, timeout, stop, nodes.world());
    });
    // A container would report the host's disks, clock and kernel.
    std::vector<Node> machines = cluster.nodes;
    std::erase_if(machines, [](const Node& node) { return node.is_in_docker(); });
    facts.hosts = in_parallel(machines, [&](const Node& node) {
      const double from = seconds_since_1970();
      const Answers said = answers(node.name, embedded::host_sh, host_arguments(cluster, node));
      return host_facts(node.name, said, {from, seconds_since_1970()});
    });
  }
  facts.k8s = in_parallel(controls, [&](const std::string& name) {
    K8sFacts said = k8s_facts(name, cluster, of_api.at(name), facts.primary());
    if (said.path && cluster.serves_from_pods()) complete_path(*said.path, nodes, stop);
    return said;
  });
  return facts;
}

LintReport check_cluster_now(const NodeSet& nodes, const LintChoice& choice,
                             const std::stop_token& stop) {
  const SteadyTime begun = steady_now();
  LintFacts facts =
      gather_facts(nodes, Deadline::after(nodes.cluster().scaled(kAskMax)), stop, choice.target);
  in_parallel(facts.hosts, [&](HostFacts& host) { verify_steps(nodes, host, stop); });
  LintReport report = lint(facts, choice);
  report.took = steady_now() - begun;
  return report;
}

}  // namespace ernstfall
