// test_limits: the undo or repair within a time.
#include "harness/analysis/verdict/test_limits.h"

#include <algorithm>

namespace ernstfall {

bool ends_without_undo(const FaultFacts& fault) {
  // A controller replaces killed pods, whenever the undo comes.
  const bool only_kills_pods = fault.traits.has(FaultTrait::pods_deleted) &&
                               fault.traits.has(FaultTrait::process_dies) && !fault.undo_moved_pod;
  return only_kills_pods || fault.traits.has_any({FaultTrait::node_restarts, FaultTrait::rehearsal,
                                                  FaultTrait::passes});
}

const FaultFacts* undone_between(const RunFacts& facts, TimeNs after, TimeNs before) {
  const FaultFacts* latest = nullptr;
  for (const FaultFacts& fault : facts.faults)
    if (fault.undo_begin_at > after && fault.undo_begin_at < before && !ends_without_undo(fault) &&
        (latest == nullptr || fault.undo_begin_at > latest->undo_begin_at))
      latest = &fault;
  return latest;
}

std::optional<TimeNs> repaired_between(const RunFacts& facts, TimeNs after, TimeNs before) {
  for (const OperatorFacts& step : facts.aftermath.repairs)
    if (step.begin < before && step.end.value_or(before) > after)
      return std::max(step.begin, after);
  return std::nullopt;
}

std::optional<TimeNs> test_stepped_in(const RunFacts& facts, TimeNs after, TimeNs before) {
  if (const auto repair = repaired_between(facts, after, before)) return repair;
  const FaultFacts* const undone = undone_between(facts, after, before);
  return undone == nullptr ? std::nullopt : undone->undo_begin_at;
}

}  // namespace ernstfall
