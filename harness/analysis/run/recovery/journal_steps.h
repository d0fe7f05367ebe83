// journal_steps: what the nodes' journals prove beside the steps of a recovery.
#pragma once

#include "harness/analysis/run/recovery/steps.h"

namespace ernstfall {

// The step `mounted` is the last mount before users were back, which may be that of a failback.
std::optional<TimeNs> first_mount_after(const RecoveryInput& input, TimeNs after);

}  // namespace ernstfall
