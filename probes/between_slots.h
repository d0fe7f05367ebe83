// between_slots: the source of the requests that a probe sends between its slots, while a slow service
// is down. They bound the outage, and stay out of error rates and latencies.
#pragma once

#include <string_view>

#include "harness/foundation/history/history.h"

namespace ernstfall {

inline constexpr std::string_view kBetweenSlots = "between-slots";

inline Source between_slots_source(const Source& probe) {
  return {0, probe.name + ".between", std::string(kBetweenSlots), "", 0, probe.timeout_ns};
}

// Null if the probe has none.
inline const Source* find_between_slots(const History& history, const Source& probe) {
  const Source* const source = history.find_source(between_slots_source(probe).name);
  return source != nullptr && source->kind == kBetweenSlots ? source : nullptr;
}

}  // namespace ernstfall
