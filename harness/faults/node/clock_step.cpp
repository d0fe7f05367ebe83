// node.clock-step: a node's clock jumps, as after a wrong time server or a dead battery. Timers
// that count from now (our dead-man's too) do not notice; a time service may correct it before we
// do.
#include <array>

#include "harness/core/units.h"
#include "harness/faults/catalog.h"
#include "harness/faults/node_script.h"

namespace ernstfall::faults::node::clock_step {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const ParamValue by, param_of(kFault, step, "by"));
  ERNSTFALL_TRY(const ParamValue direction, param_of(kFault, step, "direction"));
  if (direction.text != "forward" && direction.text != "back")
    return fail(Errc::usage, "node.clock-step: direction is \"{}\"; expected forward or back",
                direction.text);
  const double seconds = by.number / 1e9;
  if (seconds < 5 || seconds > 30.0 * 24 * 3600)
    return fail(Errc::usage, "node.clock-step: by is {}; expected 5s to 30 days", by.text);
  const auto us = static_cast<std::int64_t>(by.number / 1e3);
  return plan_scripts(
      target, {embedded::node_clock_step_sh}, {std::to_string(direction.text == "back" ? -us : us)},
      fmt::format("step the clock of {} {} by {}", target.node.name, direction.text, by.text),
      fmt::format("its clock has jumped {} by {}", direction.text, by.text));
}

constexpr std::array kParams{
    ParamSpec{"by", ParamValue::Kind::duration, "30s", false, "how far, 5s to 30 days"},
    ParamSpec{"direction", ParamValue::Kind::text, "forward", false, "forward or back"}};

const FaultType kFault{
    .name = "node.clock-step",
    .summary = "step a node's clock",
    .params = kParams,
    .precondition = "root and perl on the node (x86-64 or arm64)",
    .confirmed_by =
        "the time of a file written now against one written before, and the uptime between them",
    .undone_by = "stepped back; proven against the raw monotonic clock, within 50 ms",
    .plan = plan,
    .needs_own_kernel = true,
};

}  // namespace ernstfall::faults::node::clock_step
