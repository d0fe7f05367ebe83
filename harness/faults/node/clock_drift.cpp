// node.clock-drift: a node's clock runs too fast or too slow, as a bad quartz without a time
// service.
#include <array>
#include <cmath>

#include "harness/faults/catalog.h"
#include "harness/faults/node_script.h"

namespace ernstfall::faults::node::clock_drift {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const ParamValue rate, param_of(kFault, step, "rate"));
  ERNSTFALL_TRY(const ParamValue direction, param_of(kFault, step, "direction"));
  const std::string_view way = direction.text;
  if (way != "fast" && way != "slow")
    return fail(Errc::usage, "node.clock-drift: direction is \"{}\"; expected fast or slow",
                direction.text);
  if (rate.number < 0.05 || rate.number > 10)
    return fail(Errc::usage, "node.clock-drift: rate is {}; expected 0.05% to 10%", rate.text);
  const auto ticks = static_cast<int>(std::lround(rate.number * 100));
  return plan_scripts(
      target, {embedded::node_clock_drift_sh}, {std::to_string(way == "slow" ? -ticks : ticks)},
      fmt::format("let the clock of {} run {} too {}", target.node.name, rate.text, direction.text),
      fmt::format("its clock runs {} too {}", rate.text, direction.text));
}

constexpr std::array kParams{
    ParamSpec{"rate", ParamValue::Kind::percent, "1%", false, "how much, 0.05% to 10%"},
    ParamSpec{"direction", ParamValue::Kind::text, "fast", false, "fast or slow"}};

const FaultType kFault{
    .name = "node.clock-drift",
    .summary = "speed up or slow down a node's clock",
    .params = kParams,
    .precondition =
        "root and perl on the node (x86-64 or arm64); no chrony or ntpd that sets the rate itself",
    .confirmed_by = "the clock's rate, measured against the raw clock for 3 s",
    .undone_by =
        "the original rate is restored and the accumulated offset removed; the monotonic clock "
        "keeps its lead",
    .plan = plan,
    .needs_own_kernel = true,
};

}  // namespace ernstfall::faults::node::clock_drift
