// resource.memory: a process takes memory until a level is reached, and follows it; or until the
// kernel's OOM killer kills. Who that is is decided by where memory runs out: in the control group
// of one service, whose limit is lowered below what it uses, or in the whole node.
#include <array>

#include "harness/faults/catalog.h"
#include "harness/faults/node_script.h"
#include "harness/faults/unit/service.h"

namespace ernstfall::faults::resource::memory {

Result<FaultPlan> plan_out_of_memory(const FaultTarget& target, const FaultStep& step) {
  if (step.params.count("to") != 0)
    return fail(Errc::usage, "resource.memory: give \"to\" or \"until: oom\", not both");
  const std::string& node = target.node.name;
  if (step.params.count("unit") != 0) {
    ERNSTFALL_TRY(const std::string unit, unit::unit_of(kFault, target, step));
    return unit::plan_unit(target, unit, {embedded::resource_oom_unit_sh}, {},
                           "let memory run out in " + unit + " on " + node,
                           "the kernel killed in " + unit + " for want of memory");
  }
  FaultPlan plan =
      plan_scripts(target, {embedded::resource_oom_node_sh}, {}, "let memory run out on " + node,
                   "the kernel killed a process for want of memory");
  std::get<ScriptAction>(plan.apply.front()).timeout = std::chrono::minutes(3);
  // What was killed may be started again by whoever looks after it.
  plan.ends_by_itself = true;
  return plan;
}

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const ParamValue until, param_of(kFault, step, "until"));
  if (until.text == "oom") return plan_out_of_memory(target, step);
  if (until.text != "level")
    return fail(Errc::usage, "resource.memory: until is \"{}\"; expected level or oom", until.text);
  if (step.params.count("unit") != 0)
    return fail(Errc::usage, "resource.memory: unit goes with \"until: oom\" only");
  ERNSTFALL_TRY(const ParamValue to, param_of(kFault, step, "to"));
  if (to.number < 1 || to.number > 98)
    return fail(Errc::usage, "resource.memory: to is \"{}\"; expected 1% to 98%", to.text);
  return plan_scripts(target, {embedded::resource_memory_sh}, {fmt::format("{:.0f}", to.number)},
                      fmt::format("take memory until {} of it are in use", to.text),
                      "memory is scarce");
}

constexpr std::array kParams{
    ParamSpec{"to", ParamValue::Kind::percent, "90%", false,
              "share of MemTotal to keep in use, allowing for other processes"},
    ParamSpec{"until", ParamValue::Kind::text, "level", false,
              "level, or oom: until the kernel's OOM killer kills a process"},
    ParamSpec{
        "unit", ParamValue::Kind::text, "", false,
        "with until: oom, the service in which memory runs out: its limit is lowered to 64 KiB; "
        "without it, the whole node"}};

const FaultType kFault{
    .name = "resource.memory",
    .summary = "take a node's memory up to a level, or until the OOM killer kills",
    .params = kParams,
    .precondition =
        "perl-base on the node; less memory in use than intended; until: oom: no vm.panic_on_oom, "
        "and no user-space OOM killer (systemd-oomd, earlyoom); with unit: an active service that "
        "uses 1 MiB or more",
    .confirmed_by =
        "MemAvailable; until: oom: the kernel's count of OOM kills, excluding the fault's own "
        "process; with unit: the count of the service's slice, and its processes' exit",
    .undone_by =
        "the fault's own unit is stopped, a service's limits are put back, and services that ran "
        "before run again; proven by each of these",
    .plan = plan,
    .needs_own_kernel = true,
    .traits = {FaultTrait::ends_by_itself},
};

}  // namespace ernstfall::faults::resource::memory
