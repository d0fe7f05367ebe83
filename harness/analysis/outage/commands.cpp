// commands: those that need no member of DRBD, and the order of all.
#include "harness/analysis/outage/commands.h"

#include "harness/analysis/outage/parts.h"
#include "harness/analysis/outage/script.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/step_secrets.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall::outage {
namespace {

// Empty for a control that only Ernstfall or its own web page can work.
Argv power_command(const Node& node, bool on) {
  const PowerConfig& power = node.power;
  if (power.kind == PowerConfig::Kind::command) return on ? power.on : power.off;
  if (power.kind == PowerConfig::Kind::lab)
    return {"ernstfall", "lab", "power", node.name, on ? "on" : "off", "--lab", power.lab};
  if (power.kind == PowerConfig::Kind::libvirt)
    return {"virsh", "--connect", power.uri, on ? "start" : "destroy", power.domain};
  return {};
}

void add_power_command(Script& script, const Action& action) {
  const Node* const node = script.cluster.find_node(action.node);
  if (node == nullptr || (action.act != Act::start_node && action.act != Act::switch_off)) return;
  if (Argv command = power_command(*node, action.act == Act::start_node); !command.empty())
    script.add(Steps{{.name = {},
                      .on = {},
                      .run = std::move(command),
                      .public_words = public_words_of(script.cluster)}});
  else if (action.act == Act::switch_off)
    script.note({Msg::now_switch_off_by_hand, {action.node}});
}

// Nothing can be changed on a node that is off, so without a quorum the owner can only be warned.
void warn_of_second_primary(Script& script, const Action& action) {
  const Member* const returning = script.state.find(action.node);
  const bool may_boot = action.act == Act::start_node || action.act == Act::reach_node;
  if (!may_boot || returning == nullptr || !returning->has_copy) return;
  if (returns_cut_off(script.state, *returning)) {
    script.note({Msg::now_returns_cut_off, {action.node}});
    return;
  }
  for (const Member& writer : script.state.members)
    if (writer.can_write()) script.note({Msg::now_may_promote_itself, {action.node, writer.node}});
}

void explain_disconnect(Script& script, const Action& action) {
  if (action.act == Act::repair_link && script.actions.front().act == Act::disconnect)
    script.note(Msg::now_disconnect_first);
}

// Without force a pod would stay until its silent node has ended it.
void replace_stranded_pods(Script& script, const Action& action) {
  if (action.act != Act::replace_pods) return;
  const StrandedPods& stranded = *find_by(script.state.stranded, &StrandedPods::name, action.other);
  script.on_pods({"delete", "--force", "--wait=false"}, stranded.pods, stranded.node);
}

}  // namespace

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

Commands commands_for(const std::vector<Action>& actions, const State& state,
                      const Cluster& cluster, const std::vector<Replica>& replicas) {
  Script script{state, cluster, actions, replicas};
  for (const Action& action : actions) {
    add_power_command(script, action);
    warn_of_second_primary(script, action);
    explain_disconnect(script, action);
    replace_stranded_pods(script, action);
    add_drbd_commands(script, action);
    add_service_commands(script, action);
  }
  return script.commands;
}

}  // namespace ernstfall::outage
