// cut_timing: what a power cut on a copy has in common in a rehearsal and in an upgrade trial.
#pragma once

#include "harness/foundation/core/clock.h"

namespace ernstfall {

// A start after a crash may need a second try, or more time than a clean one.
inline constexpr int kStartsAfterCut = 3;

// How long clients upload before the cut. By chance, so that it meets each phase of a write-back.
inline Nanos time_until_cut() {
  constexpr std::uint32_t kLongerMaxMs = 3000;
  return std::chrono::seconds(2) + std::chrono::milliseconds(random_bits() % kLongerMaxMs);
}

}  // namespace ernstfall
