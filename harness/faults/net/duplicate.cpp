// net.duplicate: some packets arrive twice.
#include <array>

#include "harness/faults/net/shape.h"

namespace ernstfall::faults::net::duplicate {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const double share, share_of(kFault, step));
  return plan_shape(kFault, target, step,
                    {.queue = fmt::format("{} duplicate {:g}%", kNetem, share),
                     .words = fmt::format("duplicate {:g}% of the", share),
                     .effects = {{.measure = kDoubled, .packets = packets_to_show(share)}}});
}

constexpr std::array kParams{kFrom, kPorts, kDirection, kShare};

const FaultType kFault{
    .name = "net.duplicate",
    .summary = "duplicate some packets between a node and others",
    .params = kParams,
    .precondition = kShapeNeeds,
    .confirmed_by = "more packets leave the queue than entered it",
    .undone_by = kShapeUndoneBy,
    .plan = plan,
};

}  // namespace ernstfall::faults::net::duplicate
