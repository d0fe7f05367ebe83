// group_sync: flushes a history to the disk soon after something important was appended, many
// records with one flush.
#pragma once

#include "harness/foundation/core/threads.h"
#include "harness/foundation/history/history.h"

namespace ernstfall {

class GroupSync {
 public:
  // A record is on the disk at most this, and the time of one flush, after request(). A flush for
  // each record would make a slow disk the pace of the load.
  static constexpr Nanos kWindow = std::chrono::milliseconds(100);

  explicit GroupSync(HistoryWriter& history) : history_(history) {}

  Status start();
  void request();  // never waits for the disk
  // Flushes what was requested and ends. The first error of any flush.
  Status stop();

 private:
  void run(const std::stop_token& stop);

  HistoryWriter& history_;
  Mutex mutex_;
  Condition wake_;
  bool wanted_ = false;
  Status flushed_;  // only of the thread, until it has ended
  Thread thread_;
};

}  // namespace ernstfall
