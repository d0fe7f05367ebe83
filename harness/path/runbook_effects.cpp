// runbook_effects: reads the words of kubectl commands, also within a line for a shell.
#include "harness/path/runbook_effects.h"

#include "harness/core/json.h"
#include "harness/core/lists.h"
#include "harness/core/units.h"
#include "harness/kubernetes/objects.h"
#include "harness/lang/messages.h"

namespace ernstfall {
namespace {

Argv command_words(const OperatorStep& step) {
  return words_of(join(step.run, " "));
}

bool any_step_has(const std::vector<OperatorStep>& steps,
                  std::initializer_list<const char*> wanted) {
  return std::ranges::any_of(steps, [&wanted](const OperatorStep& step) {
    const Argv words = command_words(step);
    return std::ranges::find_first_of(words, wanted) != words.end();
  });
}

bool any_step_mentions(const std::vector<OperatorStep>& steps, const std::string& text) {
  return std::ranges::any_of(steps, [&text](const OperatorStep& step) {
    return join(step.run, " ").find(text) != std::string::npos;
  });
}

std::string kubectl_option(const Argv& words, const std::string& brief, const std::string& name) {
  for (std::size_t i = 0; i < words.size(); ++i) {
    if ((words[i] == brief || words[i] == name) && i + 1 < words.size()) return words[i + 1];
    if (words[i].starts_with(name + "=")) return words[i].substr(name.size() + 1);
  }
  return {};
}

bool deletes_pods_of(const Argv& words, const Hop& hop) {
  if (!contains(words, "delete") ||
      kubectl_option(words, "", "--field-selector").starts_with("spec.nodeName!="))
    return false;
  if (contains(words, "node")) return true;
  if (hop.workload.name.starts_with("statefulset/") && !contains(words, "--force")) return false;
  const std::string name_space = kubectl_option(words, "-n", "--namespace");
  const std::string selector = kubectl_option(words, "-l", "--selector");
  if (selector == "{pods}") return hop.kind == HopKind::pod;
  const Argv labels = split(hop.labels, ',');
  return (contains(words, "pod") || contains(words, "pods")) &&
         (contains(words, "-A") || contains(words, "--all-namespaces") ||
          (name_space.empty() ? "default" : name_space) == hop.workload.pods.name_space) &&
         std::ranges::all_of(split(selector, ','), [&labels](const std::string& one) {
           return one.empty() || contains(labels, one);
         });
}

bool is_known_command(const OperatorStep& step) {
  const Argv known{"kubectl", "k3s", "systemctl", "drbdadm", "mount", "umount", "sed", "sleep"};
  return !step.run.empty() && (contains(known, split(step.run.front(), '/').back()) ||
                               any_step_mentions({step}, "kubectl "));
}

std::string lines_to_add(const char* where, const std::vector<OperatorStep>& steps) {
  std::string text = fmt::format("    # {}:\n", where);
  for (const OperatorStep& step : steps)
    text += fmt::format("    - {{name: {}, on: {}, run: {}, timeout: {}, attempts: {}}}\n",
                        dump_json(Json(step.name)), dump_json(Json(step.on)),
                        dump_json(Json(step.run)), duration_literal(step.timeout), step.attempts);
  return text;
}

}  // namespace

bool failover_mentions(const Cluster& cluster, const std::string& word) {
  return !word.empty() && cluster.runbook && any_step_mentions(cluster.runbook->steps, word);
}

bool replaces_pods(const std::vector<OperatorStep>& steps, const Hop& hop) {
  return any_step_mentions(steps, "out-of-service") ||
         std::ranges::any_of(steps, [&hop](const OperatorStep& step) {
           return deletes_pods_of(command_words(step), hop);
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
  const std::vector<OperatorStep>& back = runbook.restore;
  if (path.kubernetes.empty() || path.standbys.empty() || back.empty() ||
      !std::ranges::all_of(back, is_known_command))
    return std::nullopt;
  const PodSteering steering = steering_for(path, path.standbys.front());
  const std::string control = nodes_with_api_key(cluster).front();
  const auto does_to_primary = [&steering](const std::vector<OperatorStep>& steps,
                                           const char* verb) {
    return std::ranges::any_of(steps, [&](const OperatorStep& step) {
      return any_step_has({step}, {verb}) &&
             any_step_has({step}, {steering.primary.c_str(), "{primary}", "-l", "--selector"});
    });
  };
  if (does_to_primary(runbook.steps, "cordon") && !does_to_primary(runbook.steps, "uncordon") &&
      !does_to_primary(back, "uncordon"))
    return FailbackDefect{{Msg::failback_cordoned, {path.primary}},
                          lines_to_add("first", open_primary(control, steering))};
  if (any_step_has(back, {"cordon", "drain", "taint", "label", "apply"}) ||
      any_step_mentions(back, "nodeSelector"))
    return std::nullopt;
  for (const Hop& hop : path.hops) {
    if (!hop.on_volume || hop.schedulable.empty()) continue;
    FailbackDefect defect{
        {Msg::failback_unsteered, {inner(hop.title()), join(hop.schedulable, ", ")}}, {}};
    if (any_step_has(back, {"scale", "delete", "restart"}))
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
