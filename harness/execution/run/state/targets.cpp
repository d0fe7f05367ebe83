// targets: chooses nodes by the run's seed, or asks DRBD which node is Primary.
#include "harness/execution/run/state/targets.h"

#include <algorithm>
#include <random>

#include "embedded/run.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/foundation/core/hash.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/threads.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

constexpr Nanos kAskRolesMax = std::chrono::seconds(20);  // scaled

Result<std::vector<std::string>> drbd_primary(const NodeSet& nodes, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  const Argv primaries = observe_replicas(nodes, drbd_nodes(cluster, {}), stop).primaries();
  if (primaries.size() == 1) return primaries;
  return fail(Errc::unreachable, "drbd-primary: {} Primary of resource {} now",
              primaries.empty() ? std::string("no node is") : join(primaries, " and ") + " are",
              cluster.drbd->resource);
}

// Ready, non-terminating pods, per the API on the first control node that answers.
Result<std::vector<std::string>> pod_nodes(const NodeSet& nodes, const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  const PodSelection& pods = *cluster.service->pods;
  const Deadline deadline = Deadline::after(cluster.scaled(kAskRolesMax));
  std::string why = "no node has the role \"control\"";
  for (const Node& control : cluster.nodes) {
    if (!control.has_role("control")) continue;
    const auto answer =
        exec_script(*nodes.remote(control.name),
                    with_time_scale(embedded::state_pod_nodes_sh, nodes.cluster().time_scale),
                    {pods.name_space, pods.selector}, deadline, stop);
    if (!answer || !answer->ok()) {
      why = control.name + ": " + (answer ? answer->summary() : answer.error().what);
      continue;
    }
    std::vector<std::string> found;
    for (const std::string& line : split(trim(answer->out), '\n')) {
      const std::vector<std::string> words = split(line, ' ');
      const std::string node = own_node_name(cluster, words.front(),
                                             nlohmann::json::array({{{"address", words.back()}}}));
      if (cluster.find_node(node) != nullptr) found.push_back(node);
    }
    std::sort(found.begin(), found.end());
    found.erase(std::unique(found.begin(), found.end()), found.end());
    if (found.size() == 1 || (!found.empty() && cluster.has_replicated_pods()))
      return Argv{found.front()};
    return fail(Errc::unreachable, "service-node: {} a Ready pod {} now",
                found.empty() ? std::string("no node runs") : join(found, " and ") + " run",
                pods.selector);
  }
  return fail(Errc::unreachable, "service-node: where pods {} run is not known: {}", pods.selector,
              why);
}

// A pod or a cluster manager may have moved it since the last run. A node that does not answer runs
// nothing that users reach.
Result<std::vector<std::string>> service_node(const NodeSet& nodes,
                                              const std::vector<std::string>& candidates,
                                              const std::stop_token& stop) {
  const Cluster& cluster = nodes.cluster();
  if (cluster.service->pods) return pod_nodes(nodes, stop);
  const Deadline deadline = Deadline::after(cluster.scaled(kAskRolesMax));
  Argv active{"systemctl", "is-active", "--quiet"};
  active.insert(active.end(), cluster.service->units.begin(), cluster.service->units.end());
  std::vector<std::string> running;
  Mutex mutex;
  in_parallel(candidates, [&](const std::string& name) {
    const auto answer = nodes.remote(name)->exec({.argv = active}, deadline, stop);
    if (!answer || !answer->ok()) return;  // 0: at least one of the units is active
    const std::lock_guard lock(mutex);
    running.push_back(name);
  });
  if (running.size() == 1) return running;
  std::sort(running.begin(), running.end());
  return fail(Errc::unreachable, "service-node: {} {} now",
              running.empty() ? std::string("no node runs") : join(running, " and ") + " run",
              join(cluster.service->units, " or "));
}

}  // namespace

Result<std::vector<std::string>> choose_targets(const NodeSet& nodes, const FaultStep& step,
                                                std::uint64_t seed, const std::stop_token& stop) {
  ERNSTFALL_TRY(Selector selector, parse_selector(step.on, nodes.cluster()));
  if (selector.pick == Selector::Pick::all) return selector.candidates;
  if (selector.pick == Selector::Pick::drbd_primary) return drbd_primary(nodes, stop);
  if (selector.pick == Selector::Pick::service_node)
    return service_node(nodes, selector.candidates, stop);
  // Two steps that both say "one" may mean two nodes; the same step always means the same.
  std::mt19937_64 random(seed);
  random.discard(std::stoull(sha256_hex(step.place + step.fault).substr(0, 4), nullptr, 16));
  return draw_targets(selector, random);
}

DockerAddresses docker_addresses(const NodeSet& nodes, const std::stop_token& stop) {
  DockerAddresses all;
  for (const Node& node : nodes.cluster().nodes) {
    if (!node.is_in_docker()) continue;
    Argv& own = all[node.name];
    const auto said =
        exec_ok(*nodes.remote(node.name), {"ip", "-o", "addr", "show", "scope", "global"},
                Deadline::after(nodes.cluster().scaled(kAskRolesMax)), stop);
    for (const std::string& line : split(said.value_or(""), '\n'))
      if (const Argv words = words_of(line); words.size() > 3 && words[1].starts_with("eth"))
        own.push_back(words[3].substr(0, words[3].find('/')));
  }
  return all;
}

std::vector<std::string> draw_targets(const Selector& selector, std::mt19937_64& random) {
  std::vector<std::string> left = selector.candidates;
  const std::size_t wanted = selector.pick == Selector::Pick::one ? 1 : left.size() / 2 + 1;
  std::vector<std::string> chosen;
  while (chosen.size() < wanted) {
    const auto at = static_cast<std::ptrdiff_t>(random() % left.size());
    chosen.push_back(left[static_cast<std::size_t>(at)]);
    left.erase(left.begin() + at);
  }
  std::sort(chosen.begin(), chosen.end());
  return chosen;
}

}  // namespace ernstfall
