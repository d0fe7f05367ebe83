// cause: which hop kept users waiting, with its evidence and what to do about it.
#pragma once

#include "harness/analysis/run/recovery/timeline.h"

namespace ernstfall {

// For the outage `run.rto`. `timeline` is the one that knows nothing of the path yet.
PathCause cause_of(const RecoveryInput& run, const std::vector<HopCourse>& hops,
                   const Timeline& timeline);

}  // namespace ernstfall
