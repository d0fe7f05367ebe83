// k8s.cordon: no new pod is put on a node; those that are there stay.
#include <array>

#include "harness/faults/k8s/control.h"

namespace ernstfall::faults::k8s::cordon {

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  // What the API keeps outlives a reboot.
  return plan_on_control(kFault, target, step, {embedded::k8s_cordon_sh, true}, {},
                         "cordon " + target.node.name, "no new pod is put on " + target.node.name);
}

constexpr std::array kParams{kControl};

const FaultType kFault{
    .name = "k8s.cordon",
    .summary = "cordon a Kubernetes node",
    .params = kParams,
    .precondition =
        "kubectl (or K3s) with root's kubeconfig on a control node; the node is not cordoned",
    .confirmed_by = "the node is unschedulable, and the control plane has tainted it for that",
    .undone_by =
        "uncordoned if it has the fault's mark, an annotation set in the request that cordoned it, "
        "even after a reboot; proven by mark and taint",
    .plan = plan,
};

}  // namespace ernstfall::faults::k8s::cordon
