// scheduler: while one exists, all threads run on the caller's real thread, in an order that a seed
// chooses. Time jumps ahead whenever all of them wait. Make it the first member of a fixture.
#pragma once

#include <ucontext.h>

#include <list>
#include <random>
#include <vector>

#include "harness/foundation/core/threads.h"

namespace ernstfall::sim {

class Scheduler : public Simulator {
 public:
  // A thread belongs to the process of the thread that started it.
  using Process = int;
  static constexpr Process kOutside = 0;  // the test and the cluster

  explicit Scheduler(std::uint64_t seed = 1);
  ~Scheduler() override;  // threads that are left are never resumed
  Scheduler(const Scheduler&) = delete;
  Scheduler& operator=(const Scheduler&) = delete;
  static Scheduler& get() { return static_cast<Scheduler&>(*current); }

  Process new_process() { return ++last_process_; }
  void start_in(Process process, std::function<void()> work);
  // As SIGKILL does: no destructor runs, and file locks are released.
  void kill(Process process);
  // As SIGSTOP does, with a SIGCONT after `time`.
  void pause(Process process, Nanos time);
  // Without letting anyone run meanwhile.
  void skip(Nanos time) { now_ += time; }

  SteadyTime steady_now() const override { return now_; }
  std::chrono::system_clock::time_point wall_now() const override;
  std::uint32_t random_bits() override { return static_cast<std::uint32_t>(random_()); }
  void start_thread(std::function<void()> work) override;
  void wait(const void* reason, SteadyTime until) override;
  void wake(const void* reason) override;

 private:
  struct Fiber {
    Process process = kOutside;
    std::function<void()> work = {};
    const void* reason = nullptr;
    std::int64_t until_ns = 0;
    void* stack = nullptr;  // nullptr: the caller's own
    ucontext_t context = {};
    void* for_thread_sanitizer = nullptr;
    std::int64_t paused_until_ns = 0;

    std::int64_t ready_ns() const {
      return until_ns > paused_until_ns ? until_ns : paused_until_ns;
    }
  };

  static void enter();
  Fiber& next_fiber();
  void switch_to_next();
  void arrive(void* sanitizer_state);

  std::mt19937_64 random_;
  SteadyTime now_{std::chrono::hours(1)};
  std::list<Fiber> fibers_;
  std::vector<void*> spare_stacks_;
  Fiber* running_ = &fibers_.emplace_back();
  Fiber* ended_ = nullptr;  // its stack is in use until the next one runs
  // For the address sanitizer.
  [[maybe_unused]] const void* own_stack_ = nullptr;
  [[maybe_unused]] std::size_t own_stack_bytes_ = 0;
  Process last_process_ = kOutside;
};

inline void pass(Nanos time) {
  sleep_until(Deadline::after(time), {});
}
// Evenly between the two, in whole microseconds.
inline Nanos between(Nanos least, Nanos most) {
  const double share = random_bits() / 4294967296.0;
  return least + std::chrono::duration_cast<std::chrono::microseconds>((most - least) * share);
}
inline bool one_in(std::uint32_t times) {
  return times != 0 && random_bits() % times == 0;
}

}  // namespace ernstfall::sim
