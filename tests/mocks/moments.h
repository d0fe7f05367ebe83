// moments: points in time that tests of several modules need.
#pragma once

#include <functional>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"

namespace ernstfall::testing_support {

// Only a test that hangs waits this long.
inline constexpr Nanos kHangLimit = std::chrono::seconds(60);

// For an operation that is expected to finish.
inline Deadline soon() {
  return Deadline::after(kHangLimit);
}

// False when it did not come true within that time.
inline bool eventually(Nanos within, const std::function<bool()>& condition) {
  const Deadline deadline = Deadline::after(within);
  while (!condition()) {
    if (deadline.expired()) return false;
    (void)sleep_until(Deadline::after(std::chrono::milliseconds(2)), {});
  }
  return true;
}
inline bool eventually(const std::function<bool()>& condition) {
  return eventually(kHangLimit, condition);
}

// For an operation on real sockets or programs that has to run out of time, but only after a few
// round trips. Whatever needs neither runs in simulated time (scheduler.h).
inline constexpr Nanos kAFewRoundTrips = std::chrono::seconds(2);

inline std::int64_t wall_ns() {
  return std::chrono::duration_cast<Nanos>(std::chrono::system_clock::now().time_since_epoch())
      .count();
}

}  // namespace ernstfall::testing_support
