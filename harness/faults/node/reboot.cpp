// node.reboot: a node restarts, in good order as after an update, or at once.
#include <array>

#include "harness/faults/catalog.h"
#include "harness/lang/messages.h"

namespace ernstfall::faults::node::reboot {

// A stop in good order takes its time, and so does a start: power comes into it only much later.
constexpr Nanos kGrace = std::chrono::minutes(2);

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  const Node& node = target.node;
  ERNSTFALL_TRY(const ParamValue force, param_of(kFault, step, "force"));
  const bool at_once = force.number != 0;
  FaultPlan plan;
  plan.ends_by_itself = true;
  plan.intended = Text(at_once ? Msg::rec_reboot_at_once : Msg::rec_reboot, {node.name});
  plan.apply = {RemoteAction{"reboot", node.name,
                             at_once ? Argv{"reboot", "-f"} : Argv{"systemctl", "reboot"},
                             std::chrono::seconds(10), 1, true}};
  plan.confirm = {NodeWentDown{node.name, target.boot_id}};
  if (node.power.kind != PowerConfig::Kind::none) plan.undo = {ReviveAction{node.name, kGrace}};
  plan.undone = {NodeIsBack{node.name, target.boot_id, false}};
  return plan;
}

constexpr std::array kParams{ParamSpec{"force", ParamValue::Kind::boolean, "false", false,
                                       "at once: nothing is stopped, files are flushed"}};

const FaultType kFault{
    .name = "node.reboot",
    .summary = "reboot a node from inside",
    .params = kParams,
    .precondition = "root on the node; it starts again without anybody's help",
    .confirmed_by = "the node stopped answering or has another boot id",
    .undone_by =
        "it returns by itself; power-cycled when it does not; proven by SSH with a new boot id",
    .plan = plan,
    .takes = Takes::node,
    .node_fate = NodeFate::restarts,
    .traits = {FaultTrait::node_restarts, FaultTrait::ends_by_itself},
};

}  // namespace ernstfall::faults::node::reboot
