// path_facts: the user's path, with DRBD's roles and with what else each node runs.
#include "harness/analysis/check/facts.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

// Logins and the system's own helpers come and go.
Argv programs_on(const HostFacts& host) {
  Argv names = host.running_units.value_or(Argv());
  std::erase_if(names, [](const std::string& unit) {
    return starts_with_any(unit, {"systemd-", "user@", "getty@", "serial-getty@", "ernstfall-"});
  });
  for (const NodeContainer& one : host.containers.value_or(std::vector<NodeContainer>()))
    if (one.is_running) names.push_back(one.name);
  return names;
}

}  // namespace

std::string LintFacts::primary() const {
  Argv found;
  for (const DrbdFacts& one : drbd)
    if (one.state && one.state->role == "Primary") found.push_back(one.node);
  return found.size() == 1 ? found.front() : "";
}

Result<UserPath> LintFacts::path() const {
  const K8sFacts* api = k8s_that_answers();
  Result<UserPath> path = path_of(cluster, primary());
  if (api != nullptr && cluster.serves_from_pods()) path = api->path;
  if (!path || hosts.size() < 2) return path;
  std::map<std::string, Argv> nodes_by_program;
  for (const HostFacts& host : hosts) {
    // A silent node may run any of them too.
    if (!host.running_units) return path;
    for (const std::string& name : programs_on(host)) nodes_by_program[name].push_back(host.node);
  }
  for (const auto& [name, nodes] : nodes_by_program)
    if (nodes.size() == 1 && !contains(path->hops, &Hop::name, name))
      path->only_on[nodes.front()].push_back(name);
  return path;
}

}  // namespace ernstfall
