// stream_monitor: decides from polls whether an events2 stream is still complete.
//
// A hung stream looks like an idle cluster. So each poll's state must match one the stream showed
// since the poll was sent, or shows within a grace period: the poll may see a change first.
// Otherwise the stream has stalled. Pure: no thread, no clock.
#pragma once

#include <deque>
#include <optional>
#include <string>
#include <string_view>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/drbd/events2.h"

namespace ernstfall {

struct StreamStall {
  TimeNs since = 0;  // arrival of the last line that a poll confirmed
  std::string why;
};

class StreamMonitor {
 public:
  StreamMonitor(std::string resource, Nanos grace)
      : resource_(std::move(resource)), grace_(grace.count()) {}

  void opened(TimeNs at);
  void closed();
  // Handles a line. Returns a stall if it reports dropped lines.
  std::optional<StreamStall> line(TimeNs at, std::string_view text);
  // Records a poll's result, with its send and reply times.
  void polled(TimeNs asked, TimeNs answered, const DrbdNodeState& state);
  // Call repeatedly: returns a stall once a grace period passes in silence.
  std::optional<StreamStall> overdue(TimeNs now);

  // The stream is open, and no poll disagrees with it.
  bool is_confirmed() const { return open_ && dump_complete_ && doubts_.empty(); }
  // When overdue() may next report on a poll that disagreed.
  std::optional<TimeNs> unsettled_until() const;

 private:
  struct Shown {  // the stream's state from `at` on
    TimeNs at = 0;
    std::string key;
  };
  struct Doubt {  // a poll that the stream has not shown yet
    TimeNs asked = 0;
    TimeNs until = 0;
    std::string key;
    std::string summary;
  };

  void settle(TimeNs confirmed);

  std::string resource_;
  TimeNs grace_;
  bool open_ = false;
  bool dump_complete_ = false;
  TimeNs opened_at_ = 0;
  TimeNs last_line_at_ = 0;
  TimeNs confirmed_at_ = 0;
  int disagreements_ = 0;
  DrbdNodeState state_;
  std::deque<Shown> shown_;
  std::deque<Doubt> doubts_;
};

}  // namespace ernstfall
