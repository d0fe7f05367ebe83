// mounts: whether the service's own mounts lie on DRBD, on every node that may hold the volume.
// Nothing is asked unless the cluster file names the mount point, and what runs the service.
#pragma once

#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/history/history.h"

namespace ernstfall {

Status watch_mounts(Threads& threads, const NodeSet& nodes, HistoryWriter& history);
// One look now: the fields of kinds::kMounts for each node that answers.
std::vector<nlohmann::json> look_at_mounts(const NodeSet& nodes, const std::stop_token& stop);
// Where the service runs off its volume now; empty if no node says so.
Text off_volume_now(const NodeSet& nodes, const std::stop_token& stop);

}  // namespace ernstfall
