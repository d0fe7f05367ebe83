// follow: reads what a command on a node prints, line by line, for as long as a run lasts, and
// starts it again when the connection was lost. When it could be heard is in the history.
#pragma once

#include <functional>
#include <stop_token>
#include <string>
#include <string_view>

#include "harness/core/parallel.h"
#include "harness/history/history.h"
#include "harness/inject/executor.h"

namespace ernstfall {

struct Followed {
  std::string_view opened;  // kinds of events: heard from here on, and no longer: {"why":..}
  std::string_view closed;
  // `again`: it was heard before, and something may have been missed.
  std::function<RemoteCommand(bool again)> command = {};
  // Kind and text of the event to record for a line, if any.
  std::function<std::optional<Event>(const std::string& line)> take = {};
  std::function<std::string()> enough = [] { return std::string(); };  // why to end; empty: go on
};

// Defines `source` and follows the command on its node in a new thread, which ends early when the node
// cannot run the command or has said enough.
Status follow(Threads& threads, const NodeSet& nodes, HistoryWriter& history, const Source& source,
              Followed what);

}  // namespace ernstfall
