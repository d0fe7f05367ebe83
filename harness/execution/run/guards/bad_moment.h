// bad_moment: work on a healthy cluster, or a recent start, that a fault must not interrupt. The
// checks only read, and return Errc::postponed with the reason.
#pragma once

#include "harness/execution/run/preflight.h"
#include "harness/execution/run/progress.h"

namespace ernstfall {

inline constexpr Nanos kAskForBetterMomentEvery = std::chrono::seconds(10);

Status check_no_maintenance(const NodeSet& nodes, const std::stop_token& stop);
// Asks only the targets of a step that stops a node or its disk, or fills the disk.
Status check_no_package_manager(const NodeSet& nodes, const PlannedStep& planned,
                                const std::stop_token& stop);
// A provider may refuse to move its address twice in five minutes, which would turn the loss of
// one ingress into a second fault. Asks only before a step that takes an ingress or its paths.
Status check_address_may_move(const NodeSet& nodes, const PlannedStep& planned,
                              const std::stop_token& stop);

// A cut can leave an OpenCloud that has only just started unable to finish any upload.
// Waits until all that the step would crash has been up for `guards.settle_before_cut`. True: it
// had to wait. Errc::postponed if something keeps starting.
Result<bool> let_targets_settle(const NodeSet& nodes, const PlannedStep& planned,
                                Progress& progress, const std::stop_token& stop);

// Writes what the start has left in memory. Only before the baseline: it would hide a later loss.
Status flush_targets(const NodeSet& nodes, const PlannedStep& planned, const std::stop_token& stop);

}  // namespace ernstfall
