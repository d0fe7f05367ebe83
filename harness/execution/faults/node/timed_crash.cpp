// timed_crash: the switch wherever it may be relied on, and otherwise a crash that is proven.
#include "harness/execution/faults/node/timed_crash.h"

#include <algorithm>

#include "harness/execution/faults/catalog.h"
#include "harness/execution/faults/node_script.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace timed_crash {
namespace {

NodeProgram program() {
  return {embedded::node_timed_crash_sh, true};
}

bool has_switch(const Node& node) {
  return node.power.kind != PowerConfig::Kind::none;
}

// Nodes in Docker run on Ernstfall's own machine anyway.
bool may_need_help(const FaultRequest& fault) {
  const Cluster* cluster = fault.cluster;
  return cluster == nullptr || !cluster->is_unattended || cluster->disposable ||
         fault.node.is_in_docker() ||
         (cluster->guards.rely_on_power_control && has_switch(fault.node));
}

std::string whole_seconds(Nanos time) {
  return std::to_string(std::chrono::ceil<std::chrono::seconds>(time).count());
}

}  // namespace
}  // namespace timed_crash

ParamSpec way_to_cut_power() {
  return {"by",
          ParamValue::Kind::text,
          "auto",
          false,
          "switch (the power control), crash (a kernel panic that ends by itself), or auto: a "
          "proven crash if there is no switch or nobody watches",
          faults::one_of("auto switch crash")};
}

Status check_may_rely_on_switch(const FaultRequest& fault) {
  if (timed_crash::may_need_help(fault)) return {};
  return fail_at(Errc::refused, fault.node.name,
                 "guard unattended: nobody watches, and after this {} only Ernstfall's own machine "
                 "could bring the node back. Use node.power-off with `by: auto`, or accept the "
                 "risk with `guards.rely_on_power_control: true`",
                 fault.type.name);
}

Result<bool> cuts_by_crash(const FaultRequest& fault) {
  const Node& node = fault.node;
  const std::string& by = fault.param("by").text;
  const bool has_switch = timed_crash::has_switch(node);
  if (by == "crash" || (by == "auto" && !(has_switch && timed_crash::may_need_help(fault)))) {
    if (!node.is_in_docker()) return true;
    return fail_at(Errc::refused, node.name,
                   "{} by a crash would hit the host's kernel, which the container shares",
                   fault.type.name);
  }
  if (!has_switch)
    return fail_at(Errc::refused, node.name,
                   "{} needs a power control for `by: switch`, and this node has none; `by: crash` "
                   "needs none",
                   fault.type.name);
  ERNSTFALL_CHECK(check_may_rely_on_switch(fault));
  return false;
}

FaultPlan plan_timed_crash(const FaultRequest& fault, Nanos down_for) {
  using namespace timed_crash;
  const std::string& node = fault.node.name;
  // With a kernel.panic of 0, the node would never restart.
  const Nanos down = std::chrono::ceil<std::chrono::seconds>(std::max(down_for, Nanos(1)));
  const Nanos late =
      fault.cluster == nullptr ? kRestartGrace : fault.cluster->scaled(kRestartGrace);
  // The first crash of a node has to be asked for by name, because it may not return.
  const bool may_be_first = fault.param("by").text == "crash" && may_need_help(fault);
  FaultPlan plan = plan_scripts(
      fault, program(),
      {whole_seconds(down), whole_seconds(late), may_be_first ? "any" : "proven", node}, "", "");
  plan.intended = Text(Msg::rec_timed_crash, {node, format_duration(down)});
  plan.restarts_after = down;
  plan.confirm = {NodeWentDown{node, fault.boot_id}};
  if (has_switch(fault.node))
    plan.undo.insert(plan.undo.begin(), ReviveAction{node, kRestartGrace});
  plan.undone.insert(plan.undone.begin(), NodeIsBack{node, fault.boot_id, false});
  return plan;
}

ScriptAction judge_return(const FaultPlan& plan, Nanos since_due, bool is_watched) {
  ScriptAction action = std::get<ScriptAction>(plan.apply.front());
  action.name = "judge its return";
  action.script = node_script(timed_crash::program(), "judge_return \"$@\"");
  action.args.push_back(timed_crash::whole_seconds(since_due));
  action.args.emplace_back(is_watched ? "watched" : "unattended");
  return action;
}

}  // namespace ernstfall
