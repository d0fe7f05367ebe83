// net.throttle: a slow line: packets queue, and those that would wait too long vanish.
#include <array>

#include "harness/faults/net/shape.h"

namespace ernstfall::faults::net::throttle {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const ParamValue rate, param_of(kFault, step, "rate"));
  ERNSTFALL_TRY(const ParamValue queue, param_of(kFault, step, "queue"));
  ERNSTFALL_TRY(const ShapePart slow, slowness(kFault, rate, queue));
  return plan_shape(kFault, target, step,
                    {.queue = slow.queue, .words = slow.words + " the", .effects = {slow.effect}});
}

constexpr std::array kParams{
    kFrom, kPorts, kDirection,
    ParamSpec{"rate", ParamValue::Kind::bitrate, "1Mbit", false, "bits per second, per direction"},
    ParamSpec{"queue", ParamValue::Kind::duration, "200ms", false,
              "how long a packet waits at most"}};

const FaultType kFault{
    .name = "net.throttle",
    .summary = "limit the rate of packets between a node and others",
    .params = kParams,
    .precondition = kShapeNeeds,
    .confirmed_by = "a burst of packets was held back by the queue",
    .undone_by = kShapeUndoneBy,
    .plan = plan,
};

}  // namespace ernstfall::faults::net::throttle
