// commands: those that need no member of DRBD, and the order of all.
#include "harness/analysis/outage/commands.h"

#include "harness/analysis/outage/parts.h"
#include "harness/analysis/outage/script.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/step_secrets.h"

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
    script.commands.note =
        sentences(script.commands.note, {Msg::now_switch_off_by_hand, {action.node}});
}

// Nothing can be changed on a node that is off, so without a quorum the owner can only be warned.
void warn_of_second_primary(Script& script, const Action& action) {
  const Member* const returning = script.state.find(action.node);
  const bool may_boot = action.act == Act::start_node || action.act == Act::reach_node;
  if (!may_boot || returning == nullptr || !returning->has_copy) return;
  if (returns_cut_off(script.state, *returning)) {
    script.commands.note =
        sentences(script.commands.note, {Msg::now_returns_cut_off, {action.node}});
    return;
  }
  for (const Member& writer : script.state.members)
    if (writer.can_write())
      script.commands.note = sentences(script.commands.note,
                                       {Msg::now_may_promote_itself, {action.node, writer.node}});
}

void explain_disconnect(Script& script, const Action& action) {
  if (action.act == Act::repair_link && script.actions.front().act == Act::disconnect)
    script.commands.note = sentences(script.commands.note, Msg::now_disconnect_first);
}

// Without force a pod would stay until its silent node has ended it.
void replace_stranded_pods(Script& script, const Action& action) {
  if (action.act != Act::replace_pods) return;
  const StrandedPods& stranded = *find_by(script.state.stranded, &StrandedPods::name, action.other);
  script.on_pods({"delete", "--force", "--wait=false"}, stranded.pods, stranded.node);
}

}  // namespace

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
