// resyncs: when DRBD was resyncing, by the nodes' event streams.
#pragma once

#include <vector>

#include "harness/foundation/history/history.h"

namespace ernstfall {

struct ResyncSpan {
  TimeNs begin = 0;
  TimeNs end = 0;  // the largest time if it was not seen to end
};

// One for each node that reported it, and of every resource, since they share the link.
std::vector<ResyncSpan> resyncs_in(const History& history);

}  // namespace ernstfall
