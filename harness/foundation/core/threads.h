// threads: the standard library's mutex, condition variable, thread and future, in forms that a
// Simulator can take over.
#pragma once

#include <atomic>
#include <condition_variable>
#include <exception>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <stop_token>
#include <thread>
#include <type_traits>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/result.h"

namespace ernstfall {

class Mutex {
 public:
  void lock() { Simulator::current != nullptr ? lock_simulated() : real_.lock(); }
  void unlock() { Simulator::current != nullptr ? unlock_simulated() : real_.unlock(); }

 private:
  void lock_simulated();
  void unlock_simulated();

  std::mutex real_;
  int claims_ = 0;  // in a simulation: by the holder, and by all who wait
  bool held_ = false;
};

// Every wait returns what `done` says at its end.
class Condition {
 public:
  using Lock = std::unique_lock<Mutex>;
  using Done = std::function<bool()>;

  void notify_all();
  bool wait_until(Lock& lock, const std::stop_token& stop, SteadyTime until, const Done& done);
  bool wait_until(Lock& lock, SteadyTime until, const Done& done) {
    return wait_until(lock, {}, until, done);
  }
  bool wait(Lock& lock, const std::stop_token& stop, const Done& done) {
    return wait_until(lock, stop, SteadyTime::max(), done);
  }
  void wait(Lock& lock, const Done& done) { wait(lock, {}, done); }

 private:
  std::condition_variable_any real_;
};

// Like std::jthread: `work` may take a stop token, and the destructor stops and joins.
class Thread {
 public:
  Thread() = default;
  template <typename Work>
  requires std::is_invocable_v<Work, std::stop_token> || std::is_invocable_v<Work>
  explicit Thread(Work work) {
    // Shared, because std::function wants to copy it.
    start([own = std::make_shared<Work>(std::move(work))](const std::stop_token& stop) {
      if constexpr (std::is_invocable_v<Work, std::stop_token>)
        (*own)(stop);
      else
        (*own)();
    });
  }
  Thread(Thread&&) noexcept = default;
  Thread& operator=(Thread&& other) noexcept;
  ~Thread() { stop(); }

  bool joinable() const { return real_.joinable() || ended_ != nullptr; }
  void request_stop() { stop_.request_stop(); }
  void join();
  void stop();  // both

 private:
  void start(std::function<void(const std::stop_token&)> work);

  std::stop_source stop_{std::nostopstate};
  std::thread real_;
  std::shared_ptr<bool> ended_;  // in a simulation
};

// For a thread that may be one too many for this machine. `purpose`: "for the schedule".
Result<Thread> start_thread(std::string_view purpose,
                            std::function<void(const std::stop_token&)> work);

// A value that another thread works out. The destructor waits for it.
template <typename Value>
class Task {
 public:
  template <typename Work>
  explicit Task(Work work)
      : thread_([this, own = std::move(work)] {
          try {
            value_.emplace(own());
          } catch (...) {
            thrown_ = std::current_exception();
          }
          ready_ = true;
        }) {}

  bool is_ready() const { return ready_; }
  // Waits. Call it once.
  Value get() {
    thread_.join();
    if (!value_) std::rethrow_exception(thrown_);
    return std::move(*value_);
  }

 private:
  std::optional<Value> value_;
  std::exception_ptr thrown_;
  std::atomic<bool> ready_ = false;
  Thread thread_;  // last: it uses everything above
};
template <typename Work>
Task(Work) -> Task<std::invoke_result_t<Work>>;

}  // namespace ernstfall
