// threads: each operation once for real threads, and once for a simulation.
#include "harness/foundation/core/threads.h"

#include <utility>

namespace ernstfall {

void Mutex::lock_simulated() {
  ++claims_;
  while (held_) Simulator::current->wait(this, SteadyTime::max());
  held_ = true;
}

void Mutex::unlock_simulated() {
  held_ = false;
  if (--claims_ > 0) Simulator::current->wake(this);
}

void Condition::notify_all() {
  Simulator::current != nullptr ? Simulator::current->wake(this) : real_.notify_all();
}

bool Condition::wait_until(Lock& lock, const std::stop_token& stop, SteadyTime until,
                           const Done& done) {
  Simulator* const simulator = Simulator::current;
  if (simulator == nullptr)
    return until == SteadyTime::max() ? real_.wait(lock, stop, done)
                                      : real_.wait_until(lock, stop, until, done);
  const std::stop_callback on_stop(stop, [this] { notify_all(); });
  while (!done()) {
    if (stop.stop_requested()) return false;
    lock.unlock();
    // Also if the time is over, so that a loop of such waits lets the others run.
    simulator->wait(this, until);
    lock.lock();
    if (steady_now() >= until) return done();
  }
  return true;
}

void Thread::start(std::function<void(const std::stop_token&)> work) {
  stop_ = std::stop_source();
  if (Simulator::current == nullptr) {
    real_ = std::thread(std::move(work), stop_.get_token());
    return;
  }
  ended_ = std::make_shared<bool>(false);
  Simulator::current->start_thread(
      [own = std::move(work), stop = stop_.get_token(), ended = ended_]() mutable {
        std::exchange(own, {})(stop);  // what it has captured ends before join() returns
        *ended = true;
        Simulator::current->wake(ended.get());
      });
}

void Thread::join() {
  if (real_.joinable()) real_.join();
  while (ended_ && !*ended_) Simulator::current->wait(ended_.get(), SteadyTime::max());
  ended_.reset();
}

void Thread::stop() {
  request_stop();
  join();
}

Result<Thread> start_thread(std::string_view purpose,
                            std::function<void(const std::stop_token&)> work) {
  try {
    return Thread(std::move(work));
  } catch (const std::system_error& error) {
    return fail(Errc::io, "no thread {}: {}", purpose, error.what());
  }
}

Thread& Thread::operator=(Thread&& other) noexcept {
  if (this == &other) return *this;
  stop();
  stop_ = std::move(other.stop_);
  real_ = std::move(other.real_);
  ended_ = std::move(other.ended_);
  return *this;
}

}  // namespace ernstfall
