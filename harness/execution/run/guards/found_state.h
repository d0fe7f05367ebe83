// found_state: a run ends with whatever the owner had suspended, scaled or cordoned left so.
#pragma once

#include "harness/execution/run/preflight.h"

namespace ernstfall {

// Reads the objects that the plan's steps would raise into `plan.found`, and fits the steps to them.
// It comes before the fault, because later nobody can tell the owner's pause from the runbook's own.
// Errc::refused if a step resumes something of which that cannot be read.
Status fit_steps_to_found(const NodeSet& nodes, PreflightResult& plan, const std::stop_token& stop);

}  // namespace ernstfall
