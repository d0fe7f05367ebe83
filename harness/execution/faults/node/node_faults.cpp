// node_faults: faults of a whole node: its power, kernel and clock.
#include <algorithm>
#include <cmath>

#include "harness/execution/faults/catalog.h"
#include "harness/execution/faults/node/timed_crash.h"
#include "harness/execution/faults/node_script.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall::faults {
namespace node {
namespace {

// node.clock-drift: a node's clock runs too fast or too slow, like a bad crystal with no time
// service.
Result<FaultPlan> plan_clock_drift(const FaultRequest& fault) {
  const ParamValue& rate = fault.param("rate");
  const ParamValue& direction = fault.param("direction");
  const auto ticks = static_cast<int>(std::lround(rate.number * 100));
  return plan_scripts(
      fault, {embedded::node_clock_drift_sh},
      {std::to_string(direction.text == "slow" ? -ticks : ticks)},
      fmt::format("let the clock of {} run {} too {}", fault.node.name, rate.text, direction.text),
      fmt::format("its clock runs {} too {}", rate.text, direction.text));
}

// node.clock-step: a node's clock jumps, as after a wrong time server or a dead battery. Timers
// that count from now (our dead-man's too) do not notice; a time service may correct it before we
// do.
Result<FaultPlan> plan_clock_step(const FaultRequest& fault) {
  const ParamValue& by = fault.param("by");
  const ParamValue& direction = fault.param("direction");
  const double seconds = by.number / 1e9;
  if (seconds < 5 || seconds > 30.0 * 24 * 3600)
    return fail(Errc::usage, "node.clock-step: by is {}; expected 5s to 30 days", by.text);
  const auto us = static_cast<std::int64_t>(by.number / 1e3);
  return plan_scripts(
      fault, {embedded::node_clock_step_sh}, {std::to_string(direction.text == "back" ? -us : us)},
      fmt::format("step the clock of {} {} by {}", fault.node.name, direction.text, by.text),
      fmt::format("its clock has jumped {} by {}", direction.text, by.text));
}

// node.crash: the kernel goes down from inside, by sysrq: panic (c) or immediate reset (b).
Result<FaultPlan> plan_crash(const FaultRequest& fault) {
  // sysrq c: panic (stays down unless kernel.panic is set); b: reset without sync.
  const Node& node = fault.node;
  const ParamValue& mode = fault.param("mode");
  const bool panic = mode.text == "panic";
  if (panic && node.power.kind == PowerConfig::Kind::none)
    return fail_at(Errc::refused, node.name,
                   "a panic may leave the node down, and nobody can power it on again from here; "
                   "use mode: reset");
  if (panic) ERNSTFALL_CHECK(check_may_rely_on_switch(fault));
  const std::string key = panic ? "c" : "b";
  FaultPlan plan;
  plan.ends_by_itself = !panic;
  plan.intended = Text(panic ? Msg::rec_panic : Msg::rec_reset, {node.name});
  plan.apply = {RemoteAction{
      "crash",
      node.name,
      {"sh", "-c", "echo 1 > /proc/sys/kernel/sysrq; echo " + key + " > /proc/sysrq-trigger"},
      std::chrono::seconds(5),
      1,
      true}};
  plan.confirm = {NodeWentDown{node.name, fault.boot_id}};
  if (node.power.kind != PowerConfig::Kind::none)
    plan.undo = {panic ? ReviveAction{node.name} : ReviveAction{node.name, kRestartGrace}};
  plan.undone = {NodeIsBack{node.name, fault.boot_id, false}};
  return plan;
}

// node.freeze: every service and user process of a node stands still, while its kernel answers
// pings, keeps connections open and replicates. SSH, D-Bus, systemd's own and the network's
// services go on.
Result<FaultPlan> plan_freeze(const FaultRequest& fault) {
  const ParamValue& except = fault.param("except");
  std::string units = except.text;
  std::replace(units.begin(), units.end(), ',', ' ');
  if (!is_alphanumeric(units, "@:_.-\\ "))
    return fail(Errc::usage, "node.freeze: except is \"{}\"; expected units, separated by commas",
                except.text);
  if (fault.node.is_in_docker() && !units.empty())
    return fail(Errc::usage, "node.freeze: except names units, and a container has none");
  return plan_scripts(
      fault, {fault.node.is_in_docker() ? embedded::docker_freeze_sh : embedded::node_freeze_sh},
      {units}, "freeze every service of " + fault.node.name,
      "services and users of " + fault.node.name + " stand still");
}

// node.power-cycle: cuts a node's power and restores it at once; the node returns by itself.
Result<FaultPlan> plan_power_cycle(const FaultRequest& fault) {
  const std::string& node = fault.node.name;
  const ParamValue& off_for = fault.param("off_for");
  ERNSTFALL_TRY(const bool by_crash, cuts_by_crash(fault));
  FaultPlan plan = by_crash ? plan_timed_crash(fault, off_for.duration()) : FaultPlan();
  plan.ends_by_itself = true;
  if (by_crash) return plan;
  plan.intended = Text(Msg::rec_cut_power_for, {node, off_for.text});
  plan.apply = {SwitchPower{node, SwitchPower::Operation::cycle, off_for.duration()}};
  plan.confirm = {NodeWentDown{node, fault.boot_id}};
  // Correct even if the harness died between off and on.
  plan.undo = {SwitchPower{node, SwitchPower::Operation::on, {}}};
  plan.undone = {NodeIsBack{node, fault.boot_id, false}};
  return plan;
}

// node.power-off: cuts a node's power, as when someone pulls the plug; undo is power on.
Result<FaultPlan> plan_power_off(const FaultRequest& fault) {
  const std::string& node = fault.node.name;
  ERNSTFALL_TRY(const bool by_crash, cuts_by_crash(fault));
  if (by_crash) return plan_timed_crash(fault, std::max(fault.step.hold, fault.longest_hold));
  FaultPlan plan;
  plan.intended = Text(Msg::rec_cut_power, {node});
  plan.apply = {SwitchPower{node, SwitchPower::Operation::off, {}}};
  plan.confirm = {PowerIsOff{node}};
  plan.undo = {SwitchPower{node, SwitchPower::Operation::on, {}}};
  plan.undone = {NodeIsBack{node, fault.boot_id, false}};
  return plan;
}

// node.reboot: a node restarts, cleanly as after an update, or at once.
Result<FaultPlan> plan_reboot(const FaultRequest& fault) {
  const Node& node = fault.node;
  const ParamValue& force = fault.param("force");
  const bool at_once = force.number != 0;
  FaultPlan plan;
  plan.ends_by_itself = true;
  plan.intended = Text(at_once ? Msg::rec_reboot_at_once : Msg::rec_reboot, {node.name});
  plan.apply = {RemoteAction{"reboot", node.name,
                             at_once ? Argv{"reboot", "-f"} : Argv{"systemctl", "reboot"},
                             std::chrono::seconds(10), 1, true}};
  plan.confirm = {NodeWentDown{node.name, fault.boot_id}};
  if (!at_once) plan.confirm_max = kOrderlyStopMax;
  if (node.power.kind != PowerConfig::Kind::none)
    plan.undo = {ReviveAction{node.name, kRestartGrace}};
  plan.undone = {NodeIsBack{node.name, fault.boot_id, false}};
  return plan;
}

}  // namespace
}  // namespace node

std::vector<FaultType> node_faults() {
  using namespace node;
  return {
      {.name = "node.clock-drift",
       .summary = "speed up or slow down a node's clock",
       .params = {{"rate", Kind::percent, "1%", false, "how much, 0.05% to 10%",
                   between("0.05%", "10%")},
                  {"direction", Kind::text, "fast", false, "fast or slow", one_of("fast slow")}},
       .precondition = "root and perl on the node (x86-64 or arm64); no chrony or ntpd that sets "
                       "the rate itself",
       .confirmed_by = "the clock's rate, measured against the raw clock for 3 s",
       .undone_by = "the original rate is restored and the accumulated offset removed; the "
                    "monotonic clock keeps its lead",
       .plan = plan_clock_drift,
       .needs_own_kernel = true},

      {.name = "node.clock-step",
       .summary = "step a node's clock",
       .params = {{"by", Kind::duration, "30s", false, "how far, 5s to 30 days"},
                  {"direction", Kind::text, "forward", false, "forward or back",
                   one_of("forward back")}},
       .precondition = "root and perl on the node (x86-64 or arm64)",
       .confirmed_by =
           "the time of a file written now against one written before, and the uptime between them",
       .undone_by = "stepped back; proven against the raw monotonic clock, within 50 ms",
       .plan = plan_clock_step,
       .needs_own_kernel = true},

      {.name = "node.crash",
       .summary = "crash a node's kernel from inside",
       .params = {{"mode", Kind::text, "panic", false,
                   "panic (sysrq c: the node halts unless kernel.panic is set) or reset (sysrq b: "
                   "reboots at once, nothing is written to the disks)",
                   one_of("panic reset")}},
       .precondition = "root on the node; a power control for mode: panic",
       .confirmed_by = "a new boot id; until the node is back, by no sign of life on its SSH port",
       .undone_by =
           "power-cycled when it does not come back by itself; proven by SSH with a new boot id",
       .plan = plan_crash,
       .needs_own_kernel = true,
       .takes = Takes::node,
       .node_fate = NodeFate::restarts,
       .traits = {FaultTrait::node_dies, FaultTrait::peer_silent, FaultTrait::ends_by_itself}},

      {.name = "node.freeze",
       .summary = "freeze all of a node's processes except SSH, systemd, D-Bus and networking",
       .params = {{"except", Kind::text, "", false,
                   "units to leave running, separated by commas: k3s.service"}},
       .precondition = "cgroup v2 on the node",
       .confirmed_by = "the kernel reports every group as frozen, and none uses CPU for a second",
       .undone_by = "the same groups are thawed; proven by the kernel's state",
       .plan = plan_freeze,
       .works_in_docker = true,
       .takes = Takes::node,
       .node_fate = NodeFate::away,
       .traits = {FaultTrait::node_hangs}},

      {.name = "node.power-cycle",
       .summary = "cut a node's power and restore it after a moment",
       .params = {{"off_for", Kind::duration, "2s", false, "how long the node is without power"},
                  way_to_cut_power()},
       .precondition = "a power control, or root on a node that is no container",
       .confirmed_by = "a new boot id; until the node is back, by no sign of life on its SSH port",
       .undone_by =
           "power on if it is off; proven by SSH with a new boot id and a finished start-up",
       .plan = plan_power_cycle,
       .works_in_docker = true,
       .needs_power_control = true,
       .takes = Takes::node,
       .node_fate = NodeFate::restarts,
       .traits = {FaultTrait::node_restarts, FaultTrait::peer_silent, FaultTrait::power_cut,
                  FaultTrait::ends_by_itself}},

      {.name = "node.power-off",
       .summary = "cut a node's power and keep it off for the hold time",
       .in_plain_words = "a node loses its power",
       .params = {way_to_cut_power()},
       .precondition = "a power control, or root on a node that is no container",
       .confirmed_by = "the node does not answer, and a power control that was used says off",
       .undone_by = "power on, or a crash ends by itself; proven by SSH with a new boot id and a "
                    "finished start-up",
       .plan = plan_power_off,
       .works_in_docker = true,
       .needs_power_control = true,
       .takes = Takes::node,
       .node_fate = NodeFate::off,
       .traits = {FaultTrait::node_dies, FaultTrait::peer_silent, FaultTrait::power_cut}},

      {.name = "node.reboot",
       .summary = "reboot a node from inside",
       .params = {{"force", Kind::boolean, "false", false,
                   "at once: nothing is stopped, files are flushed"}},
       .precondition = "root on the node; it must boot unattended",
       .confirmed_by = "a new boot id; until the node is back, by no sign of life on its SSH port",
       .undone_by =
           "it returns by itself; power-cycled when it does not; proven by SSH with a new boot id",
       .plan = plan_reboot,
       .takes = Takes::node,
       .node_fate = NodeFate::restarts,
       .traits = {FaultTrait::node_restarts, FaultTrait::ends_by_itself}},
  };
}

}  // namespace ernstfall::faults
