// parallel: one thread per item, for work that mostly waits for nodes.
#pragma once

#include <type_traits>
#include <vector>

#include "harness/foundation/core/result.h"
#include "harness/foundation/core/threads.h"

namespace ernstfall {

// Calls `work` for all items at once and waits. Returns the results, if any, in the items' order.
template <typename Items, typename Work>
auto in_parallel(Items& items, const Work& work) {
  using Value = decltype(work(*items.begin()));
  static_assert(!std::is_same_v<Value, bool>, "threads cannot share a std::vector<bool>");
  if constexpr (std::is_void_v<Value>) {
    std::vector<Thread> threads;
    for (auto& item : items) threads.emplace_back([&] { work(item); });
  } else {
    std::vector<Value> results(items.size());
    std::vector<Thread> threads;
    for (auto& item : items)
      threads.emplace_back([&, i = threads.size()] { results[i] = work(item); });
    threads.clear();
    return results;
  }
}

// The same for work that can fail: returns the first error, in the items' order.
template <typename Items, typename Work>
Status at_once(Items& items, const Work& work) {
  for (const Status& result : in_parallel(items, work)) ERNSTFALL_CHECK(result);
  return {};
}

// Background threads that are all told to stop before the first one is waited for.
class Threads {
 public:
  ~Threads() { stop(); }

  template <typename Work>
  void start(Work work) {
    threads_.emplace_back(std::move(work));
  }
  void stop() {
    for (Thread& thread : threads_) thread.request_stop();
    threads_.clear();
  }

 private:
  std::vector<Thread> threads_;
};

}  // namespace ernstfall
