// test_limits: the latest undo or repair within a time.
#include "reports/analysis/run/test_limits.h"

#include <algorithm>

namespace ernstfall {

bool only_kills_pods(const FaultFacts& fault) {
  return fault.traits.has(FaultTrait::pods_deleted) && fault.traits.has(FaultTrait::process_dies) &&
         !fault.undo_moved_pod;
}

std::optional<TimeNs> test_stepped_in(const RunFacts& facts, TimeNs after, TimeNs before) {
  std::optional<TimeNs> latest;
  const auto take = [&](TimeNs at) {
    if (at > after && at < before) latest = std::max(latest.value_or(at), at);
  };
  for (const FaultFacts& fault : facts.faults) {
    const bool ends_alone = fault.traits.has_any({FaultTrait::node_restarts, FaultTrait::rehearsal,
                                                  FaultTrait::passes}) ||
                            only_kills_pods(fault);
    if (fault.undo_begin_at && !ends_alone) take(*fault.undo_begin_at);
  }
  if (!facts.aftermath.repairs.empty()) take(facts.aftermath.repairs.front().begin);
  return latest;
}

}  // namespace ernstfall
