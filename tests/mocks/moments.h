// moments: points in time that tests of several modules need.
#pragma once

#include <functional>

#include "harness/core/clock.h"
#include "harness/core/result.h"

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

// For an operation that has to run out of time, but only after something has happened. `attempt`
// gets the time allowed and returns whether it happened; on a slow machine it is repeated with
// twice the time. The test then asserts on the last attempt.
inline void with_enough_time(Nanos first, const std::function<bool(Nanos)>& attempt) {
  for (Nanos time = first; !attempt(time) && time < kHangLimit;) time *= 2;
}

// The same for an operation whose error contains `text` once it has got far enough.
inline Status run_until_error_says(std::string_view text, Nanos first,
                                   const std::function<Status(Deadline)>& operation) {
  Status status;
  with_enough_time(first, [&](Nanos time) {
    status = operation(Deadline::after(time));
    return status || status.error().what.find(text) != std::string::npos;
  });
  return status;
}

inline std::int64_t wall_ns() {
  return std::chrono::duration_cast<Nanos>(std::chrono::system_clock::now().time_since_epoch())
      .count();
}

}  // namespace ernstfall::testing_support
