// course: when each hop worked, from what the run recorded about nodes, pods and DRBD.
#pragma once

#include "harness/analysis/run/recovery/timeline.h"

namespace ernstfall {

// The fields of kinds::kPath; null for a run without it.
Json recorded_path(const History& history);

// An outage, and the steps that were found in it.
struct OutageSteps {
  TimeNs down_at = 0;
  const RecoverySteps* steps = nullptr;
};
std::vector<HopCourse> courses_of(const RecoveryInput& run,
                                  const std::vector<OutageSteps>& outages);

// Which hop kept users waiting in the outage `run.rto`. `timeline` knows nothing of the path yet.
PathCause cause_of(const RecoveryInput& run, const std::vector<HopCourse>& hops,
                   const Timeline& timeline);

}  // namespace ernstfall
