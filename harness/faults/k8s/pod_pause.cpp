// k8s.pod-pause: a pod hangs. Only a liveness probe makes Kubernetes do anything about it.
#include "harness/faults/k8s/pods.h"

namespace ernstfall::faults::k8s::pod_pause {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const PodSelection pods, pods_of(kFault, step));
  return plan_scripts(target, {embedded::k8s_pod_pause_sh},
                      {target.node.name, pods.name_space, pods.selector},
                      fmt::format("freeze the pods {} of namespace {} on {}", pods.selector,
                                  pods.name_space, target.node.name),
                      "the pods' containers stand still");
}

constexpr std::array kParams{kNamespace, kSelector};

const FaultType kFault{
    .name = "k8s.pod-pause",
    .summary = "freeze pods of a node: they keep their connections and do not answer",
    .params = kParams,
    .precondition = "control groups version 2, kubectl (or K3s) and the kubelet's key on the node",
    .confirmed_by = "the kernel says frozen, and the containers use no CPU for a second",
    .undone_by = "the containers that still exist are thawed; proven by the kernel's state",
    .plan = plan,
    .traits = {FaultTrait::process_hangs},
};

}  // namespace ernstfall::faults::k8s::pod_pause
