// clock: waiting with a deadline and a stop token; UTC formatting.
#include "harness/foundation/core/clock.h"

#include <fmt/chrono.h>

#include <algorithm>
#include <cmath>
#include <cstdio>
#include <ctime>
#include <random>

#include "harness/foundation/core/threads.h"

namespace ernstfall {

std::uint32_t random_bits() {
  return Simulator::current != nullptr ? Simulator::current->random_bits() : std::random_device()();
}

Nanos Deadline::remaining() const {
  return std::max(Nanos::zero(), std::chrono::duration_cast<Nanos>(time_ - steady_now()));
}

int Deadline::remaining_ms() const {
  const auto ms = std::chrono::ceil<Millis>(remaining()).count();
  return static_cast<int>(std::min<std::int64_t>(ms, 3'600'000));
}

Deadline Deadline::at_most(Nanos duration) const {
  return Deadline(std::min(time_, steady_now() + duration));
}

bool sleep_until(Deadline deadline, const std::stop_token& stop) {
  Mutex mutex;
  Condition wake;
  std::unique_lock lock(mutex);
  wake.wait_until(lock, stop, deadline.time(), [] { return false; });
  return !stop.stop_requested();
}

std::string format_utc(std::chrono::system_clock::time_point time) {
  const auto ms = std::chrono::duration_cast<Millis>(time.time_since_epoch()).count() % 1000;
  const auto seconds = std::chrono::time_point_cast<std::chrono::seconds>(time);
  return fmt::format("{:%Y-%m-%dT%H:%M:%S}.{:03}Z",
                     fmt::gmtime(std::chrono::system_clock::to_time_t(seconds)), ms);
}

std::string format_utc_compact(std::chrono::system_clock::time_point time) {
  return fmt::format("{:%Y%m%dT%H%M%SZ}", fmt::gmtime(std::chrono::system_clock::to_time_t(time)));
}

std::optional<double> parse_utc(const std::string& text) {
  std::tm utc{};
  double seconds = 0;
  char end = 0;
  // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): the widths rule out overflow
  if (std::sscanf(text.c_str(), "%4d-%2d-%2dT%2d:%2d:%lf%c", &utc.tm_year, &utc.tm_mon,
                  &utc.tm_mday, &utc.tm_hour, &utc.tm_min, &seconds, &end) != 7 ||
      end != 'Z' || std::isnan(seconds) || seconds < 0 || seconds >= 61)
    return std::nullopt;
  utc.tm_year -= 1900;
  utc.tm_mon -= 1;
  return static_cast<double>(::timegm(&utc)) + seconds;
}

}  // namespace ernstfall
