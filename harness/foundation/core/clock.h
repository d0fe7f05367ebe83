// clock: the one monotonic axis of a run, and deadlines on it.
#pragma once

#include <chrono>
#include <cstdint>
#include <ctime>
#include <optional>
#include <stop_token>
#include <string>

#include "harness/foundation/core/simulator.h"

namespace ernstfall {

using Nanos = std::chrono::nanoseconds;
using Millis = std::chrono::milliseconds;
using SteadyTime = std::chrono::steady_clock::time_point;

inline SteadyTime steady_now() {
  return Simulator::current != nullptr ? Simulator::current->steady_now()
                                       : std::chrono::steady_clock::now();
}
inline std::chrono::system_clock::time_point wall_now() {
  return Simulator::current != nullptr ? Simulator::current->wall_now()
                                       : std::chrono::system_clock::now();
}
inline std::time_t unix_now_s() {
  return std::chrono::system_clock::to_time_t(wall_now());
}
// For marks and seeds, not for secrets.
std::uint32_t random_bits();

// Nanoseconds since the base of a run. Every record of a history carries this and nothing else;
// wall-clock time exists once per run, for display.
using TimeNs = std::int64_t;

constexpr TimeNs kNsPerMs = 1'000'000;
constexpr TimeNs kNsPerSecond = 1'000'000'000;

constexpr double to_ms(TimeNs ns) {
  return static_cast<double>(ns) / 1e6;
}
constexpr double to_seconds(TimeNs ns) {
  return static_cast<double>(ns) / 1e9;
}

// Ties the axis to this process's steady clock and to the wall clock, both read at one moment.
struct RunClock {
  SteadyTime base = steady_now();
  std::chrono::system_clock::time_point wall_base = wall_now();

  TimeNs at(SteadyTime time) const {
    return std::chrono::duration_cast<Nanos>(time - base).count();
  }
  TimeNs now() const { return at(steady_now()); }
  SteadyTime steady(TimeNs time) const { return base + Nanos(time); }
};

// A point in time after which waiting ends. Everything that waits takes one, and a stop token.
class Deadline {
 public:
  static Deadline after(Nanos duration) { return Deadline(steady_now() + duration); }
  static Deadline at(SteadyTime time) { return Deadline(time); }

  SteadyTime time() const { return time_; }
  bool expired() const { return steady_now() >= time_; }
  // Never negative.
  Nanos remaining() const;
  int remaining_ms() const;  // rounded up, for poll(2)
  // The earlier of this and `duration` from now.
  Deadline at_most(Nanos duration) const;

 private:
  explicit Deadline(SteadyTime time) : time_(time) {}
  SteadyTime time_;
};

// Sleeps until `deadline` or until `stop` is requested; true when the deadline was reached.
bool sleep_until(Deadline deadline, const std::stop_token& stop);

// Asks `is_done` every `period`. False: the deadline or the stop came first.
template <typename Done>
bool poll_until(Deadline deadline, Nanos period, const std::stop_token& stop, const Done& is_done) {
  while (!is_done())
    if (deadline.expired() || !sleep_until(deadline.at_most(period), stop)) return false;
  return true;
}

// How many nights it is from a run that long ago until tonight's, both included. They do not begin at
// the same minute.
constexpr std::uint64_t nights_spanned(double age_ms) {
  constexpr std::uint64_t kDayMs = 86'400'000;
  return (static_cast<std::uint64_t>(age_ms) + kDayMs / 2) / kDayMs + 1;
}

// "2026-11-23T03:12:05.123Z"
std::string format_utc(std::chrono::system_clock::time_point time);
// "20261123T031205Z", for folder names
std::string format_utc_compact(std::chrono::system_clock::time_point time);
// Seconds since 1970 of "2026-11-23T03:12:05.123Z"; none: it is no such text.
std::optional<double> parse_utc(const std::string& text);

}  // namespace ernstfall
