// node.power-off: cuts a node's power, as when someone pulls the plug; undo is power on.
#include "harness/faults/catalog.h"
#include "harness/lang/messages.h"

namespace ernstfall::faults::node::power_off {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep&) {
  const std::string& node = target.node.name;
  FaultPlan plan;
  plan.intended = Text(Msg::rec_cut_power, {node});
  plan.apply = {SwitchPower{node, SwitchPower::Operation::off, {}}};
  plan.confirm = {PowerIsOff{node}};
  plan.undo = {SwitchPower{node, SwitchPower::Operation::on, {}}};
  plan.undone = {NodeIsBack{node, target.boot_id, false}};
  return plan;
}

const FaultType kFault{
    .name = "node.power-off",
    .summary = "cut a node's power and keep it off for the hold time",
    .in_plain_words = "a node loses its power",
    .precondition = "the node has a power control that can switch it on again",
    .confirmed_by = "the power control says off, and the node does not answer",
    .undone_by = "power on; proven by SSH with a new boot id and a finished start-up",
    .plan = plan,
    .needs_power_control = true,
    .takes = Takes::node,
    .node_fate = NodeFate::off,
    .traits = {FaultTrait::node_dies, FaultTrait::peer_silent, FaultTrait::power_cut},
};

}  // namespace ernstfall::faults::node::power_off
