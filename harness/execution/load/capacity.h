// capacity: doubles the clients until the service falls behind or fails: first downloads, then uploads.
//
// Each client waits for its answer, so the service never has more to do than one request of each.
#pragma once

#include <map>

#include "harness/execution/load/user_files.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

using ReadAllCounters = std::function<std::map<std::string, std::string>()>;  // by node

// Records the fields of kinds::kCapacityStep.
void raise_load(UserFiles& files, const CapacityRamp& ramp, const MountedVolume& volume,
                const ReadAllCounters& counters, const RecordFields& record,
                const std::stop_token& stop);

}  // namespace ernstfall
