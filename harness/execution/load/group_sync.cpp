// group_sync: a thread that sleeps until a flush is wanted, and never flushes faster than its
// window.
#include "harness/execution/load/group_sync.h"

namespace ernstfall {

Status GroupSync::start() {
  ERNSTFALL_TRY(thread_,
                start_thread("to flush the history", std::bind_front(&GroupSync::run, this)));
  return {};
}

void GroupSync::request() {
  {
    const std::lock_guard lock(mutex_);
    if (wanted_) return;
    wanted_ = true;
  }
  wake_.notify_all();
}

Status GroupSync::stop() {
  thread_.stop();
  return flushed_;
}

void GroupSync::run(const std::stop_token& stop) {
  std::unique_lock lock(mutex_);
  while (wake_.wait(lock, stop, [this] { return wanted_; })) {
    // Before the flush: what is appended while it runs asks for the next one.
    wanted_ = false;
    lock.unlock();
    const Deadline window = Deadline::after(kWindow);
    if (const Status flushed = history_.sync(); flushed_) flushed_ = flushed;
    sleep_until(window, stop);
    lock.lock();
  }
}

}  // namespace ernstfall
