// net.reorder: some packets overtake others.
#include <array>

#include "harness/faults/net/shape.h"

namespace ernstfall::faults::net::reorder {

constexpr double kMostPercent = 99;
constexpr double kLeastPercent = 1;  // less could not be told from nothing
constexpr double kLeastNs = 5e6;     // more than it takes to send some packets at once
constexpr double kMostNs = 2e9;      // the confirmation has to wait for it

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const double share, share_of(kFault, step, kMostPercent, kLeastPercent));
  ERNSTFALL_TRY(const ParamValue delay, param_of(kFault, step, "delay"));
  if (delay.number < kLeastNs || delay.number > kMostNs)
    return fail(Errc::usage, "net.reorder: delay is {}; expected 5ms to 2s", delay.text);
  const double delay_us = delay.number / 1e3;
  return plan_shape(
      kFault, target, step,
      // netem sends that share at once, and the others late.
      {.queue = fmt::format("{} delay {:.0f}us reorder {:g}%", kNetem, delay_us, share),
       .words = fmt::format("delay by {}, but let pass at once {:g}% of the", delay.text, share),
       .effects = {{.measure = kOvertaken,
                    .packets = packets_to_show(share),
                    .patience_s = 2 + static_cast<int>(delay_us / 400'000)}}});
}

constexpr std::array kParams{kFrom, kPorts, kDirection, kShare,
                             ParamSpec{"delay", ParamValue::Kind::duration, "50ms", false,
                                       "how long overtaken packets are held"}};

const FaultType kFault{
    .name = "net.reorder",
    .summary = "reorder some packets between a node and others",
    .params = kParams,
    .precondition = kCaptureNeeds,
    .confirmed_by = "test packets leave the queue out of order",
    .undone_by = kShapeUndoneBy,
    .plan = plan,
};

}  // namespace ernstfall::faults::net::reorder
