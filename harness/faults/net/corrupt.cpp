// net.corrupt: some packets arrive with a bit flipped.
#include <array>

#include "harness/faults/net/shape.h"

namespace ernstfall::faults::net::corrupt {

// With more, so few answers come back that what comes in could not be seen.
constexpr double kMostPercent = 90;
constexpr double kLeastPercent = 1;  // less could not be told from nothing

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const double share, share_of(kFault, step, kMostPercent, kLeastPercent));
  return plan_shape(kFault, target, step,
                    {.queue = fmt::format("{} corrupt {:g}%", kNetem, share),
                     .words = fmt::format("flip a bit in {:g}% of the", share),
                     .effects = {{.measure = kDamaged, .packets = packets_to_show(share)}}});
}

constexpr std::array kParams{kFrom, kPorts, kDirection, kShare};

const FaultType kFault{
    .name = "net.corrupt",
    .summary = "flip a bit in some of the packets between a node and others",
    .params = kParams,
    .precondition = kCaptureNeeds,
    .confirmed_by = "test packets leave the queue altered",
    .undone_by = kShapeUndoneBy,
    .plan = plan,
};

}  // namespace ernstfall::faults::net::corrupt
