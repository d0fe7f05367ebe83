// steer_pods: brings the service's pods to the node that has their volume. Its cordons are journalled and
// have a dead-man, like a fault.
#pragma once

#include "harness/execution/run/recovery/runbook_steps.h"

namespace ernstfall {

// Replaces pods that cannot start where the scheduler has put them. False if there was nothing to do.
bool bring_pods_to_volume(NodeSet& nodes, Journal& journal, const StepReport& report,
                          const std::stop_token& stop);
// Runs `work`, during which new pods start only beside the volume, if that node takes pods.
Status with_pods_steered(NodeSet& nodes, Journal& journal, const std::function<Status()>& work,
                         const std::stop_token& stop);

}  // namespace ernstfall
