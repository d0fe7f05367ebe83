// write_order: only the last blocks may be lost. If a block is missing while one issued after its
// acknowledgement is present, the replica is in a state that never existed.
#include "harness/analysis/verdict/canary.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace write_order {
namespace {

// As the node's own script names it.
Text state_text(const std::string& found_as) {
  for (const Msg id : {Msg::canary_empty, Msg::canary_torn, Msg::canary_gone, Msg::found_wrong})
    if (Text(id) == found_as) return id;
  return found_as;
}

CheckResult out_of_order(const std::vector<OrderViolation>& violations) {
  const OrderViolation& first = violations.front();
  CheckResult result = fail_because({first.other_stretch ? Msg::wo_broken_later : Msg::wo_broken,
                                     {std::to_string(first.lost.seq), std::to_string(first.present),
                                      CountValue{violations.size()}}});
  for (const OrderViolation& one : violations) {
    if (result.evidence.size() >= CheckResult::kMaxEvidence) break;
    const Text block(Msg::wo_block,
                     {std::to_string(one.lost.seq), inner(state_text(one.lost.found_as)),
                      one.lost.node, std::to_string(one.present)});
    result.evidence.push_back({one.lost.acknowledged_at, "canary.block", block});
  }
  return result;
}

CheckResult judge(const CheckContext& context) {
  const CanaryMeasurement canary = measure_canary(context.history, context.facts);
  if (!canary.out_of_order.empty()) return out_of_order(canary.out_of_order);
  if (const Text why = canary_unknown(canary, context.facts); !why.empty())
    return unknown_because(why);
  return pass_because(canary.lost.empty()
                          ? Text(Msg::wo_intact, {CountValue{canary.acknowledged}})
                          : Text(Msg::wo_end_lost, {CountValue{canary.lost.size()}}));
}

}  // namespace
}  // namespace write_order

const CheckType kWriteOrder{
    .name = "write-order",
    .summary = "no acknowledged block is lost while one issued after it is there",
    .applies = has_canary,
    .judge = write_order::judge,
    .invariant = Invariant::data,
};

}  // namespace ernstfall
