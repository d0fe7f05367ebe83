// run_parts: the baseline, and the time in which each fault held.
#include "harness/analysis/verdict/run_parts.h"

#include <algorithm>

namespace ernstfall {

RunPart baseline_part(const RunFacts& facts, Nanos baseline, TimeNs period_ns) {
  const TimeNs effect = facts.effect_at().value_or(facts.watched_until);
  const TimeNs until = std::min(facts.baseline_until.value_or(effect), effect);
  const TimeNs at_least = static_cast<TimeNs>(2 * kFewestAnswers) * period_ns;
  return {facts.baseline_since.value_or(until - std::max<TimeNs>(baseline.count(), at_least)),
          until};
}

std::vector<RunPart> fault_parts(const RunFacts& facts) {
  std::vector<RunPart> parts;
  for (const FaultFacts& fault : facts.faults)
    if (fault.held()) {
      const auto end = fault.undo_begin_at ? fault.undo_begin_at : fault.undone_at;
      parts.push_back({*fault.confirmed_at, end.value_or(facts.watched_until)});
    }
  return parts;
}

TimeNs recovery_until(const RunFacts& facts) {
  return std::min(facts.first_restore_at().value_or(facts.watched_until),
                  facts.judged_until().value_or(facts.watched_until));
}

}  // namespace ernstfall
