// restraint: a service that does not keep up is asked less and less often.
//
// Requests queue up while the service hangs, and users wait for that backlog afterwards: at full
// rates, the probes stretched a 32 s outage to 43 s. So the pause between requests grows with the
// square root of the time without an answer. That keeps both the backlog and the delay in noticing
// the recovery small.
#pragma once

#include <mutex>
#include <optional>
#include <set>

#include "harness/core/clock.h"
#include "harness/http/engine.h"

namespace ernstfall {

// How many questions of one probe or load can wait for an answer, in each slot one. One ends a little
// after its timeout, and a slot is fired a little late: a few more than `at_most` for that.
std::size_t most_in_flight(Nanos timeout, double rate_hz, std::size_t at_most);

// For one probe or load that sends a request every `period`. Thread-safe.
class Restraint {
 public:
  Restraint(Nanos period, Nanos timeout) : period_(period), timeout_(timeout) {}

  // False: this slot passes without a question.
  bool may_ask(TimeNs slot);
  // How the question of that slot ended.
  void take(TimeNs slot, const HttpResponse& last);
  // It was never sent.
  void forget(TimeNs slot);

 private:
  const Nanos period_;
  const Nanos timeout_;  // never a longer pause than this
  std::mutex mutex_;
  std::optional<TimeNs> asked_;  // last
  std::set<TimeNs> owed_;        // slots whose question the service may still have to work off
  std::optional<Nanos> work_;    // shortest time to an answer
};

}  // namespace ernstfall
