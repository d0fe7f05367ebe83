// simulator: lets a test take over time, chance, threads and waiting. The program has none.
//
// Code reaches these through clock.h and threads.h only, so a whole run can be repeated from a seed
// in simulated time (tests/sim).
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>

namespace ernstfall {

// It runs one thread at a time, and switches only inside wait().
class Simulator {
 public:
  virtual ~Simulator() = default;
  virtual std::chrono::steady_clock::time_point steady_now() const = 0;
  virtual std::chrono::system_clock::time_point wall_now() const = 0;
  virtual std::uint32_t random_bits() = 0;
  virtual void start_thread(std::function<void()> work) = 0;
  // Returns at `until`, or after wake() with the same `reason`.
  virtual void wait(const void* reason, std::chrono::steady_clock::time_point until) = 0;
  virtual void wake(const void* reason) = 0;

  // Set while no other thread runs.
  static inline Simulator* current = nullptr;
};

}  // namespace ernstfall
