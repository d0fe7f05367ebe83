// guards: what a run may not do, checked before anything is touched, and what ends it while it
// runs.
//
//   max-nodes        more nodes at the same time than the cluster file allows
//   all-copies       every copy of the replicated data out of reach at the same time
//   last-quorum      so many nodes of a DRBD with quorum that the rest is no majority
//   last-good-copy   a copy of any DRBD resource is to be taken, and no other one is UpToDate now
//   window           outside the hours that the cluster file allows
// Those of a single fault (protected node, no way to power on again, destructive) are in
// plan_fault(), and harness_dependencies.h guards the harness itself.
#pragma once

#include <ctime>
#include <string>
#include <vector>

#include "harness/execution/run/preflight.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/execution/run/traffic/live_board.h"

namespace ernstfall {

// Errc::refused, with the rule's name. `planned` holds all steps of the scenario: steps in two
// lanes that may overlap count as concurrent.
Status check_blast_radius(const std::vector<PlannedStep>& planned, const Cluster& cluster);
// Errc::refused: both need the same resource on a node, e.g. a queue for the same packets.
Status check_beside(const PlannedStep& step, const PlannedStep& held);
Status check_window(const Cluster& cluster, const std::tm& local);
Status check_window_now(const Cluster& cluster);
// Whether check_last_copy() has anything to look at.
bool endangers_copies(const PlannedStep& step);
// Checks a step that is about to begin against the current state.
Status check_last_copy(const PlannedStep& step, const ClusterFacts& state, const Cluster& cluster);

// Why a run in progress must end its fault; empty: it may go on.
Text stop_condition(const StopConditions& conditions, const LiveBoard& board, TimeNs now);

}  // namespace ernstfall
