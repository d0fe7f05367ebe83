// restraint: backs off from a service that does not keep up.
//
// Requests queue up while the service hangs, and users wait for that backlog afterwards: at full
// rates, the probes stretched a 32 s outage to 43 s. So the pause between requests grows with the
// square root of the time without an answer. That keeps both the backlog and the delay in noticing
// the recovery small.
//
// It also slows down for good at a rate limit, and while a password that worked is refused.
#pragma once

#include <optional>
#include <set>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/threads.h"
#include "harness/foundation/http/engine.h"

namespace ernstfall {

// Such as OpenCloud's whenever it hashes the password, in 64 MiB of memory.
inline constexpr Nanos kCostlyRequest = std::chrono::milliseconds(120);

// How many requests of one probe or load can be in flight, at one per slot. Allows a few more than
// `at_most`, because timeouts and slots both fire slightly late.
std::size_t most_in_flight(Nanos timeout, double rate_hz, std::size_t at_most);

// For one probe or load that sends a request every `period`. Thread-safe.
class Restraint {
 public:
  Restraint(Nanos period, Nanos timeout) : period_(period), timeout_(timeout) {}

  // False: send no request in this slot. `longest_pause` does not shorten that of a rate limit.
  bool may_ask(TimeNs slot, std::optional<Nanos> longest_pause = {});
  // Records that slot's result.
  void take(TimeNs slot, const HttpResponse& last);
  // It was never sent.
  void forget(TimeNs slot);

 private:
  void take_welcome(TimeNs slot, const HttpResponse& last);

  const Nanos period_;
  const Nanos timeout_;  // maximum pause
  Mutex mutex_;
  std::optional<TimeNs> asked_;  // last
  std::set<TimeNs> owed_;        // slots whose request the service may still have queued
  std::optional<Nanos> work_;    // shortest time to an answer
  Nanos pace_{};                 // the pause that a rate limit demands
  TimeNs not_before_ = 0;
  std::optional<TimeNs> unwelcome_since_;  // every answer since then was 401, or turned us away
  bool is_failing_ = false;
};

// Counts the requests that await their answer. Thread-safe.
class OpenRequests {
 public:
  explicit OpenRequests(std::size_t most) : most_(most) {}

  bool begin() {  // false: there are too many already
    const std::lock_guard lock(mutex_);
    if (open_ == most_) return false;
    ++open_;
    return true;
  }
  void end() {
    const std::lock_guard lock(mutex_);
    --open_;
    ended_.notify_all();
  }
  bool wait_for_all(SteadyTime until = SteadyTime::max()) {
    std::unique_lock lock(mutex_);
    return ended_.wait_until(lock, until, [this] { return open_ == 0; });
  }

 private:
  const std::size_t most_;
  Mutex mutex_;
  Condition ended_;
  std::size_t open_ = 0;
};

}  // namespace ernstfall
