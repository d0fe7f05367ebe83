// runbook_reach: refuses a run whose runbook could not work once its fault is in effect.
#pragma once

#include "harness/execution/run/preflight.h"

namespace ernstfall {

// Also moves the failover's `kubectl` to a control node that the faults leave alone.
Status fit_runbook_to_faults(const NodeSet& nodes, const Scenario& scenario, PreflightResult& plan,
                             const std::stop_token& stop);

}  // namespace ernstfall
