// script: adds commands on the nodes that are there to run them.
#include "harness/analysis/outage/script.h"

#include "harness/foundation/core/lists.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall::outage {

void Script::add(const std::string& node, Argv run) {
  commands.steps.push_back({.name = {}, .on = node, .run = run, .public_words = std::move(run)});
}

void Script::add(const Steps& steps) {
  commands.steps.insert(commands.steps.end(), steps.begin(), steps.end());
}

void Script::add_on_control(Steps steps) {
  Argv controls = nodes_with_api_key(cluster);
  std::erase_if(controls,
                [away = gone()](const std::string& node) { return contains(away, node); });
  if (controls.empty()) return;
  for (OperatorStep& step : steps) step.on = controls.front();
  add(steps);
}

void Script::kubectl(Argv words) {
  words.insert(words.begin(), "kubectl");
  add_on_control({{{}, {}, std::move(words)}});
}

void Script::on_pods(Argv words, const PodSelection& pods, const std::string& node) {
  words.insert(words.begin() + 1,
               {"pod", "--namespace", pods.name_space, "--selector", pods.selector,
                "--field-selector=spec.nodeName=" + in_kubernetes(node)});
  kubectl(std::move(words));
}

std::vector<Replica*> Script::on(const std::string& node) {
  std::vector<Replica*> found;
  for (Replica& replica : replicas)
    if (replica.node == node) found.push_back(&replica);
  return found;
}

std::string Script::in_kubernetes(const std::string& node) const {
  const Node* const found = cluster.find_node(node);
  return found == nullptr || found->kubernetes_name.empty() ? node : found->kubernetes_name;
}

Argv Script::gone() const {
  Argv nodes = state.others_away;
  for (const Member& member : state.members)
    if (member.is_away() || contains(actions, Action{Act::switch_off, member.node}))
      nodes.push_back(member.node);
  return nodes;
}

}  // namespace ernstfall::outage
