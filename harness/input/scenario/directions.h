// directions: runbooks while the Primary is not where the cluster file prefers it,
// and while a node is gone. Pure.
#pragma once

#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// Fitted steps, with `kubectl` on a control node that is left. Errc::refused if any other step is
// for a node that is gone.
Result<std::vector<OperatorStep>> steps_without(std::vector<OperatorStep> steps,
                                                const Cluster& cluster, const Argv& gone);

// Errc::refused after a move, if the cluster's runbook names the nodes instead of their roles.
Status check_runbook_turns(const Cluster& cluster);

// The cluster's runbook with its names filled in, from one node with data to another.
Result<Runbook> runbook_between(const Cluster& cluster, const std::string& primary,
                                const std::string& standby);

}  // namespace ernstfall
