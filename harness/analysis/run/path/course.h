// course: when each hop worked, from what the run recorded about nodes, pods and DRBD.
#pragma once

#include "harness/analysis/run/recovery/steps.h"
#include "harness/analysis/run/run_report.h"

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

}  // namespace ernstfall
