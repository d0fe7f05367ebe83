// fresh_start: keeps a cut away from a service that has only just started. OpenCloud can be left
// unable to finish any upload by that.
#pragma once

#include "harness/execution/run/preflight.h"
#include "harness/execution/run/progress.h"

namespace ernstfall {

// Waits until all that the step would crash has been up for `guards.settle_before_cut`. True: it
// had to wait. Errc::postponed if something keeps starting.
Result<bool> let_targets_settle(const NodeSet& nodes, const PlannedStep& planned,
                                Progress& progress, const std::stop_token& stop);

// Writes what the start has left in memory. Only before the baseline: it would hide a later loss.
Status flush_targets(const NodeSet& nodes, const PlannedStep& planned, const std::stop_token& stop);

}  // namespace ernstfall
