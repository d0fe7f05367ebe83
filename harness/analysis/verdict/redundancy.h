// redundancy: whether every copy of the data was whole all the time. Pure.
#pragma once

#include "harness/analysis/verdict/drbd_timeline.h"

namespace ernstfall {

// True if every node with the resource reported without a gap from `from` to `until`, always with
// all copies UpToDate, connected and in sync. False if unknown.
bool redundancy_was_kept(const DrbdTimeline& timeline, const Cluster& cluster, TimeNs from,
                         TimeNs until);

}  // namespace ernstfall
