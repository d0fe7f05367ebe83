// node.power-cycle: cuts a node's power and gives it back at once; the node returns by itself.
#include <array>

#include "harness/faults/catalog.h"
#include "harness/lang/messages.h"

namespace ernstfall::faults::node::power_cycle {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  const std::string& node = target.node.name;
  ERNSTFALL_TRY(const ParamValue off_for, param_of(kFault, step, "off_for"));
  FaultPlan plan;
  plan.ends_by_itself = true;
  plan.intended = Text(Msg::rec_cut_power_for, {node, off_for.text});
  plan.apply = {SwitchPower{node, SwitchPower::Operation::cycle,
                            Nanos(static_cast<std::int64_t>(off_for.number))}};
  plan.confirm = {NodeWentDown{node, target.boot_id}};
  // Right also when the harness died between off and on.
  plan.undo = {SwitchPower{node, SwitchPower::Operation::on, {}}};
  plan.undone = {NodeIsBack{node, target.boot_id, false}};
  return plan;
}

constexpr std::array kParams{ParamSpec{"off_for", ParamValue::Kind::duration, "2s", false,
                                       "how long the node is without power"}};

const FaultType kFault{
    .name = "node.power-cycle",
    .summary = "cut a node's power and give it back after a moment",
    .params = kParams,
    .precondition = "the node has a power control",
    .confirmed_by = "the node stopped answering or has another boot id",
    .undone_by = "power on if it is off; proven by SSH with a new boot id and a finished start-up",
    .plan = plan,
    .needs_power_control = true,
    .takes = Takes::node,
    .node_fate = NodeFate::restarts,
    .traits = {FaultTrait::node_restarts, FaultTrait::peer_silent, FaultTrait::power_cut,
               FaultTrait::ends_by_itself},
};

}  // namespace ernstfall::faults::node::power_cycle
