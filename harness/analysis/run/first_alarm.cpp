// first_alarm: when the alarm count first exceeds its pre-fault level.
#include <algorithm>

#include "harness/analysis/run/stages.h"

namespace ernstfall {

std::optional<AlarmResult> first_alarm(const RunFacts& facts) {
  const auto effect = facts.effect_at();
  if (!effect || facts.alarms.empty()) return std::nullopt;
  AlarmResult result;
  result.watched_ms = std::max(0.0, to_ms(facts.alarms.back().at - *effect));
  std::optional<std::int64_t> there;
  for (const AlarmFact& fact : facts.alarms) {
    const bool after = fact.at > *effect;
    if (!fact.alarms) {
      if (after || !there) result.problem = fact.why;  // one may have come, and gone
      continue;
    }
    if (after && there && *fact.alarms > *there) {
      result.problem.clear();
      result.after_ms =
          Bounds{std::max(0.0, to_ms(fact.since - *effect)), to_ms(fact.at - *effect)};
      return result;
    }
    if (!after) result.problem.clear();
    there = fact.alarms;
  }
  return result;
}

}  // namespace ernstfall
