// restart_guard: no run restarts a node that `check` expects not to come back whole.
#pragma once

#include "harness/execution/run/preflight.h"

namespace ernstfall {

// Errc::refused with the findings. One that the cluster file ignores forbids nothing.
Status check_restarts(const NodeSet& nodes, const Scenario& scenario, const PreflightResult& plan,
                      bool is_unattended, const std::stop_token& stop);

}  // namespace ernstfall
