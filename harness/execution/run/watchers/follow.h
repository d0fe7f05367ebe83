// follow: reads a node command's output line by line throughout a run, and restarts it after a lost
// connection. The history records when the stream was open.
#pragma once

#include <functional>
#include <stop_token>
#include <string>
#include <string_view>

#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/history/history.h"

namespace ernstfall {

struct Followed {
  std::string_view opened;  // event kinds for stream opened and stream closed: {"why":..}
  std::string_view closed;
  // `again`: this is a reconnect, so something may have been missed.
  std::function<RemoteCommand(bool again)> command = {};
  // Kind and text of the event to record for a line, if any.
  std::function<std::optional<Event>(const std::string& line)> take = {};
  std::function<std::string()> enough = [] { return std::string(); };  // stop reason; empty: none
};

// Defines `source` and follows the command on its node in a new thread, which ends early when the
// node cannot run the command or `enough` says so.
Status follow(Threads& threads, const NodeSet& nodes, HistoryWriter& history, const Source& source,
              Followed what);

}  // namespace ernstfall
