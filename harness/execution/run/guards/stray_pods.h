// stray_pods: refuses what would leave a pod on a node without its volume.
#pragma once

#include "harness/execution/run/preflight.h"

namespace ernstfall {

// Both give Errc::refused, with what to change.
Status check_failback(const UserPath& path, const Cluster& cluster, const Runbook& runbook);
Status check_no_empty_start(const PlannedStep& planned, const UserPath& path);

}  // namespace ernstfall
