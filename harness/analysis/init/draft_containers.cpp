// draft_containers: each container is started by what made it: Compose, systemd, or its engine.
#include "harness/analysis/init/draft.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {
namespace {

// The kubelet gives its containers this prefix where Docker is its runtime.
bool holds_volume(const NodeContainer& one, const Draft& draft) {
  return one.is_running && !one.name.starts_with("k8s_") &&
         std::ranges::any_of(draft.volume_places,
                             [&one](const std::string& place) { return one.uses(place); });
}

const SurveyedNode* surveyed_with_role(const std::vector<SurveyedNode>& nodes,
                                       const Cluster& cluster, const char* role) {
  return find_by(nodes, &SurveyedNode::node, node_with_role(cluster, role));
}

// Empty if the node has no Compose, or the container is not of one.
Argv compose_on(const SurveyedNode& node, const NodeContainer& one) {
  Argv command = words_of(join(node.lines_seen(one.engine + "-compose"), " "));
  if (command.empty() || one.compose_options.empty() || one.compose_folder.empty()) return {};
  command.insert(command.begin(), {"env", "--chdir=" + one.compose_folder});
  command.insert(command.end(), one.compose_options.begin(), one.compose_options.end());
  return command;
}

// Containers with the same command share a step, so that Compose keeps their order.
std::vector<OperatorStep> container_steps(const Draft& draft, const SurveyedNode& node,
                                          const std::string& verb) {
  std::map<Argv, Argv> targets;
  for (const NodeContainer& one : draft.containers)
    if (Argv compose = compose_on(node, one); !compose.empty()) {
      compose.emplace_back(verb == "start" ? "up" : "stop");
      if (verb == "start") compose.emplace_back("--detach");
      add_once(targets[compose], one.compose_service);
    } else if (!one.unit.empty()) {
      add_once(targets[{"systemctl", verb}], one.unit);
    } else {
      targets[{one.engine, verb}].push_back(one.name);
    }
  std::vector<OperatorStep> steps;
  for (const auto& [command, names] : targets) {
    steps.push_back({fmt::format("{} {} on {}", verb, join(names, ", "), node.node), node.node,
                     command, std::chrono::minutes(2), 3});
    steps.back().run.insert(steps.back().run.end(), names.begin(), names.end());
  }
  return steps;
}

// A unit that listens for users is only a proxy, if a container listens too and the unit has no file on the volume.
bool containers_are_the_service(const ServiceConfig& service, const SurveyedNode& primary,
                                const Draft& draft) {
  if (service.pods) return false;
  const auto is_own = [&](const std::string& unit) {
    return contains(service.units, unit) && !contains(draft.containers, &NodeContainer::unit, unit);
  };
  if (std::ranges::any_of(primary.pairs_seen("volume-users"),
                          [&](const auto& user) { return is_own(user.second); }))
    return false;
  if (service.has_client())
    return draft.other_units.empty() && std::ranges::none_of(service.units, is_own);
  return service.units.empty() ||
         std::ranges::any_of(primary.listeners(), [&draft](const Listener& one) {
           return only_hosts(one.unit) || one.unit.ends_with(".scope") ||
                  contains(draft.containers, &NodeContainer::unit, one.unit);
         });
}

void note_what_standby_needs(const SurveyedNode& standby, Draft& draft) {
  Argv needs;
  for (const NodeContainer& one : draft.containers)
    if (!contains(standby.containers_seen(), &NodeContainer::name, one.name))
      add_once(needs, !compose_on(standby, one).empty()
                          ? "the Compose project in " + one.compose_folder
                      : one.unit.empty() ? "a stopped container " + one.name
                                         : "the unit " + one.unit);
  if (!needs.empty())
    draft.notes["runbook.steps"] =
        fmt::format("make sure that {} has {}, and the images", standby.node, join(needs, ", "));
}

}  // namespace

void draft_containers(const std::vector<SurveyedNode>& nodes, Draft& draft) {
  const SurveyedNode* primary = surveyed_with_role(nodes, draft.cluster, "drbd-primary");
  const SurveyedNode* standby = surveyed_with_role(nodes, draft.cluster, "drbd-secondary");
  if (primary == nullptr || standby == nullptr) return;
  std::vector<NodeContainer> holders = primary->containers_seen();
  std::erase_if(holders, [&draft](const NodeContainer& one) { return !holds_volume(one, draft); });
  if (holders.empty()) return;
  const std::vector<NodeContainer> on_standby = standby->containers_seen();
  // The rest of their projects, such as a proxy, moves too, unless the standby runs its own.
  for (const NodeContainer& one : primary->containers_seen()) {
    const NodeContainer* there = find_by(on_standby, &NodeContainer::name, one.name);
    const bool belongs = !one.compose_options.empty() &&
                         contains(holders, &NodeContainer::compose_options, one.compose_options);
    if (holds_volume(one, draft) ||
        (belongs && one.is_running && (there == nullptr || !there->is_running)))
      draft.containers.push_back(one);
  }
  note_what_standby_needs(*standby, draft);
  auto& service = draft.cluster.service;
  if (service && containers_are_the_service(*service, *primary, draft)) {
    for (const std::string& proxy : std::exchange(service->units, {}))
      if (!contains(standby->listeners(), &Listener::unit, proxy))
        add_once(draft.other_units, proxy);
    service->containers = {holders.front().engine, pluck(holders, &NodeContainer::name)};
    draft.notes.erase("service.units");
    draft.notes["service.containers"] =
        "assumed: the volume is used by " + join(service->containers->names, ", ");
  }
  for (const NodeContainer& one : draft.containers) std::erase(draft.other_units, one.unit);
}

std::vector<OperatorStep> start_containers(const Draft& draft, const SurveyedNode& node) {
  return container_steps(draft, node, "start");
}

std::vector<OperatorStep> stop_containers(const Draft& draft, const SurveyedNode& node) {
  return container_steps(draft, node, "stop");
}

// Compose cannot do it, because its file may lie on the volume. The container need not exist yet.
std::vector<OperatorStep> stop_early_containers(const Draft& draft, const SurveyedNode& node) {
  std::vector<OperatorStep> steps;
  for (const NodeContainer& one : draft.containers)
    if (holds_volume(one, draft))
      steps.push_back(
          {fmt::format("stop {} if it runs without the volume", one.name), node.node,
           one.unit.empty()
               ? Argv{"sh", "-c", "$0 ps -q -f name=^$1$ | xargs -r $0 stop", one.engine, one.name}
               : Argv{"systemctl", "stop", one.unit},
           std::chrono::minutes(2), 3});
  return steps;
}

}  // namespace ernstfall
