// steps: a script is the cluster's variables, the shared functions, and the remedy's own.
#include "harness/analysis/remedy/steps.h"

#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/pods_runbook.h"

namespace ernstfall {
namespace {

std::string without_interpreter(const std::string& script) {
  return script.starts_with("#!") ? script.substr(script.find('\n') + 1) : script;
}

std::string whole_script(const Remedy& remedy, const RemedyPart& part, const std::string& node,
                         const std::string& common, const Variables& variables) {
  std::string text = fmt::format(
      "{} As root on {}: sh THIS-FILE can_apply|prepare|install|apply|undo|check\nset -eu\n",
      kScriptHead, node);
  const auto set = [&text](const std::string& name, const std::string& value) {
    text += name + "=" + shell_quote_word(value) + "\n";
  };
  set("remedy", remedy.name);
  set("part", part.script);
  set("part_version", (remedy.is_shipped ? "" : kOwnVersion) + part.version());
  set("node", node);
  set("packages", join(part.packages, " "));
  std::vector<std::string> unset;
  for (const auto& [name, value] : variables) {
    if (use_of_variable(part.text + common, name) == VariableUse::none) continue;
    set(name, value);
    if (value.empty()) unset.push_back(name);
  }
  set("unset", join(unset, " "));
  // No command may read the rest of a script that arrives on standard input.
  return fmt::format("{}\n{}\n{}\nmain \"$@\" </dev/null\n", text, without_interpreter(part.text),
                     without_interpreter(common));
}

std::vector<std::string> variables_needed(const std::vector<RemedyPart>& parts,
                                          const ClusterFileChange& change) {
  std::vector<std::string> names;
  for (const std::string& name : variable_names())
    if (change.roles.contains(name) || std::ranges::any_of(parts, [&](const RemedyPart& part) {
          return contains(part.on, name) || use_of_variable(part.text, name) == VariableUse::needed;
        }))
      names.push_back(name);
  return names;
}

void append_phrase(Phrase& to, const Phrase& more) {
  if (to.english.find(more.english) != std::string::npos) return;
  const auto german = [](const Phrase& one) {
    return one.german.empty() ? one.english : one.german;
  };
  const std::string space = to.english.empty() ? "" : " ";
  to = {to.english + space + more.english, german(to) + space + german(more)};
}

Remedy with_parts_that_apply(Remedy remedy, const Variables& variables) {
  std::erase_if(remedy.parts, [&variables](const RemedyPart& part) {
    return std::ranges::any_of(part.when, [&variables](const auto& wanted) {
      return !variables.contains(wanted.first) || variables.at(wanted.first) != wanted.second;
    });
  });
  for (const RemedyPart& part : remedy.parts) {
    append_phrase(remedy.cost, part.cost);
    append_phrase(remedy.before, part.before);
    append_phrase(remedy.unproven, part.unproven);
    remedy.stops_service = remedy.stops_service || part.stops_service;
    remedy.restarts_pod = remedy.restarts_pod || part.restarts_pod;
  }
  return remedy;
}

}  // namespace

std::vector<StepScript> Step::all_scripts() const {
  std::vector<StepScript> all = scripts;
  if (pause_service) all.push_back(*pause_service);
  return all;
}

Step fit_remedy(const Remedy& whole, const Remedies& remedies, const Variables& variables) {
  const Remedy remedy = with_parts_that_apply(whole, variables);
  Step step;
  step.remedy = remedy;
  const RemedyPart pause{{"manager"}, "pause-service.sh", remedies.pause_service};
  std::vector<RemedyPart> parts = remedy.parts;
  if (remedy.stops_service) parts.push_back(pause);
  for (const std::string& name : variables_needed(parts, remedy.cluster_file)) {
    if (!variables.contains(name))
      step.lacks.push_back(name);
    else if (variables.at(name).empty())
      step.unset.push_back(name);
  }
  for (const std::string& name : remedy.unless)
    if (variables.contains(name)) step.excluded_by.push_back(name);
  if (!step.fits()) return step;
  const auto script = [&](const RemedyPart& part, const std::string& on, std::size_t number) {
    const std::string& node = variables.at(on);
    StepScript made{node, fmt::format("{}-{}-{}", number, node, part.script),
                    whole_script(remedy, part, node, remedies.common, variables)};
    for (const auto& [path, from] : part.twin_copies)
      if (variables.contains(path) && variables.contains(from))
        made.copies[variables.at(path)] = variables.at(from);
    for (const auto& [name, from] : part.keys)
      if (variables.contains(from) && variables.at(from) != node)
        made.keys[fmt::format("/var/lib/ernstfall-remedies/{}/keys/{}", remedy.name, name)] =
            variables.at(from);
    made.opens = part.opens;
    made.installs = !part.packages.empty();
    return made;
  };
  for (const RemedyPart& part : remedy.parts)
    for (const auto* nodes : {&part.on, &part.also_on})
      for (const std::string& on : *nodes)
        if (variables.contains(on))
          step.scripts.push_back(script(part, on, step.scripts.size() + 1));
  if (remedy.stops_service) step.pause_service = script(pause, "manager", 0);
  return step;
}

Cluster cluster_after(const Remedy& remedy, Cluster cluster, const Variables& variables) {
  const ClusterFileChange& change = remedy.cluster_file;
  for (const auto& [variable, role] : change.roles) {
    const auto node = std::ranges::find(cluster.nodes, variables.at(variable), &Node::name);
    if (node->has_role(role)) continue;
    node->roles.push_back(role);
    // In scenarios a role stands for the first node that has it, which must stay the same.
    std::rotate(node, node + 1, cluster.nodes.end());
  }
  if (change.moves_address && cluster.service && !variables.at("service_address").empty())
    cluster.service->resolve_address = variables.at("service_address");
  std::optional<Runbook> runbook = change.runbook;
  if (change.usual_runbook) runbook = runbook_of(cluster);
  if (runbook) {
    if (!cluster.runbook) cluster.runbook.emplace();
    cluster.runbook->steps = runbook->steps;
    cluster.runbook->restore = runbook->restore;
    cluster.runbook->restore_after_takeover = runbook->restore_after_takeover;
  }
  return cluster;
}

bool is_in_cluster_file(const Remedy& remedy, const Cluster& cluster, const Variables& variables) {
  const ClusterFileChange& change = remedy.cluster_file;
  if (change.usual_runbook && !has_runbook(cluster)) return false;
  return std::ranges::all_of(change.roles, [&](const auto& role) {
    return cluster.find_node(variables.at(role.first))->has_role(role.second);
  });
}

Result<std::vector<std::string>> choose_remedies(const Remedies& remedies,
                                                 const std::vector<std::string>& only,
                                                 const std::vector<std::string>& without) {
  const std::vector<std::string> names = pluck(remedies.all, &Remedy::name);
  for (const auto* given : {&only, &without})
    for (const std::string& name : *given)
      if (!contains(names, name)) return tl::unexpected(unknown_name(name, names, "remedy"));
  std::vector<std::string> chosen = only.empty() ? names : only;
  for (std::size_t i = 0; i < chosen.size(); ++i)
    for (const std::string& need : find_by(remedies.all, &Remedy::name, chosen[i])->needs)
      add_once(chosen, need);
  std::erase_if(chosen, [&without](const std::string& name) { return contains(without, name); });
  return chosen;
}

}  // namespace ernstfall
