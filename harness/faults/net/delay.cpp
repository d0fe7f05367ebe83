// net.delay: packets arrive later, each way that is named.
#include <array>

#include "harness/faults/net/shape.h"

namespace ernstfall::faults::net::delay {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const ParamValue delay, param_of(kFault, step, "delay"));
  ERNSTFALL_TRY(const ParamValue jitter, param_of(kFault, step, "jitter"));
  ERNSTFALL_TRY(const ShapePart late, lateness(kFault, delay, jitter));
  return plan_shape(kFault, target, step,
                    {.queue = fmt::format("{} {}", kNetem, late.queue),
                     .words = late.words,
                     .effects = {late.effect}});
}

constexpr std::array kParams{kFrom, kPorts, kDirection,
                             ParamSpec{"delay", ParamValue::Kind::duration, "100ms", false,
                                       "added to each packet, in each direction"},
                             ParamSpec{"jitter", ParamValue::Kind::duration, "0ms", false,
                                       "largest random variation; reorders packets"}};

const FaultType kFault{
    .name = "net.delay",
    .summary = "delay packets between a node and others",
    .params = kParams,
    .precondition = kShapeNeeds,
    .confirmed_by = "round trips take longer by at least 80% of what was asked",
    .undone_by = kShapeUndoneBy,
    .plan = plan,
};

}  // namespace ernstfall::faults::net::delay
