// scenario_targets: what `on` means in a given cluster, and whether a scenario fits it.
#include <algorithm>
#include <set>

#include "harness/foundation/core/lists.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

namespace {

bool has_label(const Node& node, std::string_view pair) {
  const std::size_t equals = pair.find('=');
  if (equals == std::string_view::npos) return false;
  const auto label = node.labels.find(std::string(pair.substr(0, equals)));
  return label != node.labels.end() && label->second == pair.substr(equals + 1);
}

bool says(const std::string& item, const Node& node) {
  if (item.starts_with("role:")) return node.has_role(item.substr(5));
  if (item.starts_with("label:")) return has_label(node, std::string_view(item).substr(6));
  return item == "*" || node.name == item || (item == "ingress" && node.has_role("ingress"));
}

// Words of the same kind that would have meant something, in file order.
std::vector<std::string> names_like(const std::string& item, const Cluster& cluster) {
  std::vector<std::string> names;
  for (const Node& node : cluster.nodes) {
    if (item.starts_with("role:"))
      for (const std::string& role : node.roles) add_once(names, "role:" + role);
    else if (item.starts_with("label:"))
      for (const auto& [key, value] : node.labels) add_once(names, "label:" + key + "=" + value);
    else
      add_once(names, node.name);
  }
  return names;
}

Status add_set(const std::string& set, const Cluster& cluster, std::set<std::string>& chosen) {
  for (const std::string& part : split(set, ',')) {
    const std::string item(trim(part));
    bool any = false;
    for (const Node& node : cluster.nodes)
      if (says(item, node)) {
        chosen.insert(node.name);
        any = true;
      }
    if (any) continue;
    const std::vector<std::string> candidates = names_like(item, cluster);
    const auto near = nearest_name(item, candidates);
    std::string hint;
    if (near)
      hint = fmt::format("; did you mean \"{}\"?", *near);
    else if (!candidates.empty())
      hint = "; there are " + join(candidates, ", ");
    return fail(Errc::usage, "no node of cluster {} is \"{}\"{}", cluster.name, item, hint);
  }
  return {};
}

}  // namespace

// on  = SET | "one" [":" SET] | "majority" [":" SET] | "drbd-primary" | "service-node"
// SET = nodes and "role:" ROLE, separated by commas, or "*"
Result<Selector> parse_selector(const std::string& on, const Cluster& cluster) {
  Selector selector;
  std::string set = on;
  if (cluster.find_node(on) == nullptr) {
    for (const auto& [word, pick] :
         {std::pair<std::string, Selector::Pick>{"one", Selector::Pick::one},
          {"majority", Selector::Pick::majority}})
      if (on == word || on.rfind(word + ":", 0) == 0) {
        selector.pick = pick;
        set = on == word ? "" : on.substr(word.size() + 1);
      }
    if (on == "drbd-primary") {
      if (!cluster.drbd)
        return fail(Errc::usage, "drbd-primary: cluster {} has no \"drbd\"", cluster.name);
      selector.pick = Selector::Pick::drbd_primary;
      selector.candidates = cluster.drbd->nodes;
      return selector;
    }
    if (on == kServiceNode) {
      if (!cluster.service || (cluster.service->units.empty() && !cluster.service->pods))
        return fail(
            Errc::usage,
            "service-node: cluster {} has neither \"units\" nor \"pods\" in \"service\", which "
            "tell where it runs",
            cluster.name);
      selector.pick = Selector::Pick::service_node;
      for (const Node& node : cluster.nodes)
        if (!node.is_protected) selector.candidates.push_back(node.name);
      return selector;
    }
  }
  std::set<std::string> chosen;
  if (set.empty() && selector.pick != Selector::Pick::all) {
    for (const Node& node : cluster.nodes)
      if (!node.is_protected) chosen.insert(node.name);
    if (chosen.empty())
      return fail(Errc::usage, "{}: every node of cluster {} is protected", on, cluster.name);
  } else {
    ERNSTFALL_CHECK(add_set(set, cluster, chosen));
  }
  for (const Node& node : cluster.nodes)
    if (chosen.count(node.name) > 0) selector.candidates.push_back(node.name);
  return selector;
}

Result<std::vector<std::string>> resolve_targets(const std::string& on, const Cluster& cluster) {
  ERNSTFALL_TRY(const Selector selector, parse_selector(on, cluster));
  return selector.candidates;
}

void ScenarioProblems::add(const std::string& place, const std::string& what, Errc code) {
  if (code != Errc::refused) code_ = Errc::usage;
  add_once(lines_, (place.empty() ? file_ : place) + ": " + what);
}

Status ScenarioProblems::status() const {
  return lines_.empty() ? Status() : fail(code_, "{}", join(lines_, "\n"));
}

Status check_scenario_against_cluster(const Scenario& scenario, const Cluster& cluster) {
  ScenarioProblems problems(scenario.source);
  const auto check_on = [&](const std::string& on, const std::string& place,
                            const std::string& what) {
    const auto targets = resolve_targets(on, cluster);
    if (!targets) problems.add(place, what + ": " + targets.error().what);
    return targets.value_or(Argv());
  };
  const auto lacks = [&](const std::string& place, const std::string& who, const char* key) {
    problems.add(place, fmt::format("{}, and cluster {} has no \"{}\"", who, cluster.name, key));
  };
  std::vector<FaultStep> faults = scenario.faults;
  if (scenario.soak)
    for (const SoakPick& pick : scenario.soak->picks) faults.push_back(pick.as_step());
  for (const FaultStep& step : faults)
    for (const std::string& target : check_on(step.on, step.on_place, step.fault))
      if (cluster.find_node(target)->is_protected)
        problems.add(step.on_place,
                     fmt::format("{} aims at {}, which the cluster file protects from every fault",
                                 step.fault, target),
                     Errc::refused);
  if (scenario.stop_when.metric && !cluster.prometheus)
    lacks(scenario.stop_when.metric->place, "stop_when asks Prometheus", "prometheus");
  for (const ProbeSpec& probe : scenario.probes)
    if (!probe.on.empty())
      check_on(probe.on, probe.place, probe.probe);
    else if (!cluster.service)
      lacks(probe.place, probe.probe + " asks the service", "service");
  for (const LoadSpec& load : scenario.loads)
    if (load.on_volume && !cluster.drbd)
      lacks(load.place, load.load + " writes to the replicated volume", "drbd");
    else if (!load.on_volume && !cluster.service)
      lacks(load.place, load.load + " asks the service", "service");
  if (scenario.attended)
    for (const auto* steps : {&scenario.attended->steps, &scenario.attended->restore})
      for (const OperatorStep& step : *steps)
        check_on(step.on, step.place, "operator step \"" + step.name + "\"");
  return problems.status();
}

}  // namespace ernstfall
