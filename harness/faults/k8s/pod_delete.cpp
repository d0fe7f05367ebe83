// k8s.pod-delete: pods are asked to end, as by kubectl delete, and their controllers make new ones.
#include "harness/faults/k8s/pods.h"

namespace ernstfall::faults::k8s::pod_delete {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  return plan_pods(kFault, target, step, false);
}

const FaultType kFault{
    .name = "k8s.pod-delete",
    .summary = "delete a node's pods gracefully",
    .params = kPodsParams,
    .precondition = kPodsNeed,
    .confirmed_by = kPodsConfirmedBy,
    .undone_by = kPodsUndoneBy,
    .plan = plan,
    .traits = {FaultTrait::process_dies, FaultTrait::pods_deleted, FaultTrait::ends_by_itself},
};

}  // namespace ernstfall::faults::k8s::pod_delete
