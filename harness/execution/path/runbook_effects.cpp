// runbook_effects: a command counts only for the node, the pods and the key that it names.
#include "harness/execution/path/runbook_effects.h"

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/command_line.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace {

// Every standby stands for {standby}, because each could be the one that takes over.
bool means_node(const UserPath& path, const std::string& word, const std::string& node) {
  return word == path.in_api(node) || (word == "{primary}" && node == path.primary) ||
         (word == "{standby}" && contains(path.standbys, node));
}

// Both as kubectl takes them: "app=cloud,tier!=web".
bool selector_fits(const std::string& selector, const std::string& labels) {
  const std::string all = "," + labels + ",";
  return std::ranges::all_of(split(selector, ','), [&all](const std::string& term) {
    const std::string plain = replace_all(replace_all(term, "==", "="), "!", "");
    const bool has =
        all.find("," + plain + (contains(plain, '=') ? "," : "=")) != std::string::npos;
    return term.empty() || has != contains(term, '!');
  });
}

bool acts_on_node(const UserPath& path, const StepCommand& command, const std::string& node) {
  if (command.kind != "node" || !path.kubernetes.contains(node)) return false;
  if (const std::string selector = command.option("--selector"); !selector.empty())
    return selector_fits(selector, path.kubernetes.at(node).labels);
  return command.option("--all") == "true" ||
         std::ranges::any_of(command.names,
                             [&](const auto& word) { return means_node(path, word, node); });
}

bool acts_in_namespace_of(const StepCommand& command, const Hop& hop) {
  const std::string named = command.option("--namespace");
  return command.option("--all-namespaces") == "true" ||
         (named.starts_with('{') && hop.kind == HopKind::pod) ||
         (named.empty() ? "default" : named) == hop.workload.pods.name_space;
}

bool deletes_pods_of(const UserPath& path, const StepCommand& command, const Hop& hop) {
  if (command.verb != "delete" || command.kind != "pod" || !acts_in_namespace_of(command, hop))
    return false;
  for (const std::string& field : split(command.option("--field-selector"), ','))
    if (field.starts_with("spec.nodeName") &&
        means_node(path, split(field, '=').back(), path.primary) == contains(field, '!'))
      return false;
  const bool is_stateful = hop.workload.name.starts_with("statefulset/");
  if (is_stateful && command.option("--force") != "true") return false;
  if (!command.names.empty()) return is_stateful && contains(command.names, hop.name + "-0");
  const std::string selector = command.option("--selector");
  return selector == "{pods}" ? hop.kind == HopKind::pod : selector_fits(selector, hop.labels);
}

// `change` is "KEY[=VALUE][:EFFECT]", with a final dash to remove it.
void change_node(const std::string& verb, std::string change, Json& node) {
  const bool removes = change.ends_with('-');
  if (removes) change.pop_back();
  const Argv halves = split(change + ":", ':');
  const Argv label = split(halves[0] + "=", '=');
  if (verb == "label")
    node["metadata"]["labels"].merge_patch({{label[0], removes ? Json() : Json(label[1])}});
  if (verb != "taint") return;
  std::vector<Json> taints = objects_of(node["spec"], "taints");
  std::erase_if(taints, [&](const Json& taint) {
    return text_of(taint, "key") == label[0] &&
           (halves[1].empty() || text_of(taint, "effect") == halves[1]);
  });
  if (!removes) taints.push_back({{"key", label[0]}, {"value", label[1]}, {"effect", halves[1]}});
  node["spec"]["taints"] = taints;
}

std::string lines_to_add(const char* where, const std::vector<OperatorStep>& steps) {
  std::string text = fmt::format("    # {}:\n", where);
  for (const OperatorStep& step : steps)
    text += fmt::format("    - {{name: {}, on: {}, run: {}, timeout: {}, attempts: {}}}\n",
                        dump_json(Json(step.name)), dump_json(Json(step.on)),
                        dump_json(Json(as_typed(step.run))), duration_literal(step.timeout),
                        step.attempts);
  return text;
}

}  // namespace

Json node_after_failover(const UserPath& path, const std::string& name, Json node) {
  // The step pod-follows-volume gives this label to the node that mounts the volume.
  change_node("label", "volume=cloud", node);
  for (const StepCommand& command : path.failover) {
    if (!acts_on_node(path, command, name)) continue;
    if (command.verb.ends_with("cordon")) node["spec"]["unschedulable"] = command.verb == "cordon";
    if (command.verb == "uncordon") change_node("taint", "node.kubernetes.io/unschedulable-", node);
    for (const std::string& change : command.changes) change_node(command.verb, change, node);
  }
  return node;
}

Json spec_after_failover(const UserPath& path, const Hop& hop, Json pod_spec) {
  const Argv owner = split(hop.workload.name, '/');
  for (const StepCommand& command : path.failover) {
    if (command.verb != "patch" || command.kind != owner.front() || path.standbys.empty() ||
        !contains(command.names, owner.back()) || !acts_in_namespace_of(command, hop))
      continue;
    const Json patch = Json::parse(
        replace_all(command.option("--patch"), "{standby}", path.in_api(path.standbys.front())),
        nullptr, false);
    for (const auto& [key, value] : json_at(patch, {"spec", "template", "spec"}).items())
      if (contains(Argv{"nodeName", "nodeSelector", "affinity", "tolerations"}, key))
        pod_spec.merge_patch({{key, value}});
  }
  return pod_spec;
}

bool replaces_pods(const UserPath& path, const Hop& hop) {
  const auto gives_node_up = [](const std::string& taint) {
    return taint.starts_with("node.kubernetes.io/out-of-service") && !taint.ends_with('-');
  };
  return std::ranges::any_of(path.failover, [&](const StepCommand& command) {
    if (!acts_on_node(path, command, path.primary)) return deletes_pods_of(path, command, hop);
    return command.verb == "delete" ||
           (command.verb == "taint" && std::ranges::any_of(command.changes, gives_node_up));
  });
}

PodSteering steering_for(const UserPath& path, const std::string& standby) {
  PodSteering steering{path.in_api(path.primary), path.in_api(standby)};
  steering.standby_is_cordoned =
      path.kubernetes.contains(standby) && path.kubernetes.at(standby).is_cordoned;
  const Hop* service = path.find(HopKind::pod);
  steering.follows_volume = service != nullptr && service->follows_volume;
  for (const Hop& hop : path.hops) {
    for (const std::string& node : hop.schedulable)
      if (hop.on_volume && node != standby && node != path.primary)
        add_once(steering.other_nodes, path.in_api(node));
    // DRBD keeps a pod that is still alive from writing to its volume, but not to any other.
    if (!hop.on_volume && !hop.has_claims && hop.kind != HopKind::pod &&
        !hop.workload.pods.selector.empty())
      steering.helpers.push_back(hop.workload);
  }
  return steering;
}

std::optional<FailbackDefect> failback_defect(const UserPath& path, const Cluster& cluster,
                                              const Runbook& runbook) {
  const std::vector<StepCommand> there = parse_commands(runbook.steps);
  const std::vector<StepCommand> back = parse_commands(runbook.restore);
  if (path.kubernetes.empty() || path.standbys.empty() || back.empty() ||
      !unknown_commands(back).empty())
    return std::nullopt;
  const PodSteering steering = steering_for(path, path.standbys.front());
  const std::string control = nodes_with_api_key(cluster).front();
  const auto does_to_primary = [&path](const auto& commands, const char* verb) {
    return std::ranges::any_of(commands, [&](const StepCommand& command) {
      return command.verb == verb && acts_on_node(path, command, path.primary);
    });
  };
  if (does_to_primary(there, "cordon") && !does_to_primary(there, "uncordon") &&
      !does_to_primary(back, "uncordon"))
    return FailbackDefect{{Msg::failback_cordoned, {path.primary}},
                          lines_to_add("first", open_primary(control, steering))};
  if (std::ranges::any_of(back, [](const StepCommand& command) {
        return command.kind == "node" ? contains(Argv{"cordon", "taint", "label"}, command.verb)
                                      : matches_glob("*node*", command.option("--patch"));
      }))
    return std::nullopt;
  for (const Hop& hop : path.hops) {
    if (!hop.on_volume || hop.schedulable.empty()) continue;
    FailbackDefect defect{
        {Msg::failback_unsteered, {inner(hop.title()), join(hop.schedulable, ", ")}}, {}};
    if (std::ranges::any_of(back, [](const StepCommand& command) {
          return contains(Argv{"scale", "delete", "restart"}, command.verb);
        }))
      defect.lines = lines_to_add("before the step that starts the pod",
                                  close_other_nodes(control, steering)) +
                     lines_to_add("last", reopen_other_nodes(cluster, control, steering));
    else
      defect.lines = lines_to_add("first", stop_workloads(cluster, control)) +
                     lines_to_add("last", start_workloads_on_primary(cluster, control, steering));
    return defect;
  }
  return std::nullopt;
}

}  // namespace ernstfall
