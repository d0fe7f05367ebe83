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

// runbook_reach.cpp. Refuses a runbook that could not work once the fault is in effect.
// Also moves the failover's `kubectl` to a control node that the faults leave alone.
Status fit_runbook_to_faults(const NodeSet& nodes, const Scenario& scenario, PreflightResult& plan,
                             const std::stop_token& stop);
// The part of it that needs no node. It sets `plan.operator_steps`.
Status fit_failover(const Cluster& cluster, const Scenario& scenario, PreflightResult& plan);
// on_paper.cpp. What the guards would refuse, as far as the two files alone show it.
Status check_guards_on_paper(const Scenario& scenario, const Cluster& cluster);
// found_state.cpp. Reads what the plan's steps would raise into `plan.found`, and fits the steps to it.
// It comes before the fault, because later nobody can tell the owner's pause from the runbook's own.
// Errc::refused if a step resumes something of which that cannot be read.
Status fit_steps_to_found(const NodeSet& nodes, PreflightResult& plan, const std::stop_token& stop);
// stray_pods.cpp. Both give Errc::refused, with what to change.
Status check_failback(const UserPath& path, const Cluster& cluster, const Runbook& runbook);
Status check_no_empty_start(const PlannedStep& planned, const UserPath& path);

// Why a run in progress must end its fault; empty: it may go on.
Text stop_condition(const StopConditions& conditions, const LiveBoard& board, TimeNs now);

}  // namespace ernstfall
