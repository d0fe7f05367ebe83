// repair_steps: a repair that ends halfway leaves nothing suspended that it has suspended.
#pragma once

#include "harness/execution/run/recovery/first_aid.h"
#include "harness/execution/run/recovery/runbook_steps.h"

namespace ernstfall {

// Like take_steps(), but first journals the steps that resume something, as an undo. Users may be
// served again while Argo CD is still suspended, and then no second repair would resume it.
Status take_repair(const NodeSet& nodes, Journal& journal, const std::vector<RemoteAction>& steps,
                   const StepReport& report, const std::stop_token& stop);

// The same for the advice's safe steps. If they bring the service to the standby, the run owes the
// cluster file's failback from then on.
Status take_first_aid(const NodeSet& nodes, Journal& journal, const FirstAid& aid,
                      const StepReport& report, const std::stop_token& stop);

}  // namespace ernstfall
