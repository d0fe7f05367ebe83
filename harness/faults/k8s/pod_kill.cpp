// k8s.pod-kill: pods end at once, without the time that they have to tidy up.
#include "harness/faults/k8s/pods.h"

namespace ernstfall::faults::k8s::pod_kill {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  return plan_pods(kFault, target, step, true);
}

const FaultType kFault{
    .name = "k8s.pod-kill",
    .summary = "delete a node's pods with no grace period",
    .params = kPodsParams,
    .precondition = kPodsNeed,
    .confirmed_by = kPodsConfirmedBy,
    .undone_by = kPodsUndoneBy,
    .plan = plan,
    .traits = {FaultTrait::process_dies, FaultTrait::pods_deleted, FaultTrait::ends_by_itself},
};

}  // namespace ernstfall::faults::k8s::pod_kill
