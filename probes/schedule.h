// schedule: one thread that fires many tasks, each at start + k*period, late by microseconds.
//
// Open loop: the time of a slot never depends on how an earlier one went. A slot that comes up more
// than a period late is handed to `missed` instead of being fired, so that a stall of this machine
// is never followed by a burst of requests, and never looks like an outage.
#pragma once

#include <functional>
#include <vector>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/core/threads.h"

namespace ernstfall {

struct ScheduledTask {
  Nanos period{};
  std::function<void(TimeNs slot)> fire;  // must not block: every other task waits for it
  std::function<void(TimeNs slot, TimeNs noticed)> missed;
};

// The first slot of every task is now. The thread's stop() returns after the last fire().
Result<Thread> start_schedule(const RunClock& clock, std::vector<ScheduledTask> tasks);

}  // namespace ernstfall
