// k8s.drain: every pod leaves a node, in good order, and none is put there.
#include <array>

#include "harness/faults/k8s/control.h"

namespace ernstfall::faults::k8s::drain {

constexpr std::chrono::seconds kShortest{5};
constexpr std::chrono::minutes kLongest{15};
constexpr std::chrono::seconds kApiTakes{60};  // what is asked before and after

Result<FaultPlan> plan(const FaultTarget& target, const FaultStep& step) {
  ERNSTFALL_TRY(const ParamValue within, param_of(kFault, step, "within"));
  ERNSTFALL_TRY(const ParamValue emptydir, param_of(kFault, step, "emptydir"));
  const auto wait =
      std::chrono::duration_cast<std::chrono::seconds>(Nanos(static_cast<long>(within.number)));
  if (wait < kShortest || wait > kLongest)
    return fail(Errc::usage, "k8s.drain: within is {}; expected 5s to 15min", within.text);
  ERNSTFALL_TRY(
      FaultPlan plan,
      plan_on_control(kFault, target, step, {embedded::k8s_drain_sh, true},
                      {std::to_string(wait.count()), emptydir.number != 0 ? "yes" : "no"},
                      "drain " + target.node.name, "every pod has left " + target.node.name));
  std::get<ScriptAction>(plan.apply.front()).timeout = wait + kApiTakes;
  return plan;
}

constexpr std::array kParams{ParamSpec{"within", ParamValue::Kind::duration, "2min", false,
                                       "how long it may take: disruption budgets are kept"},
                             ParamSpec{"emptydir", ParamValue::Kind::boolean, "false", false,
                                       "include pods that keep data in an emptyDir, which is lost"},
                             kControl};

const FaultType kFault{
    .name = "k8s.drain",
    .summary = "drain a Kubernetes node",
    .params = kParams,
    .precondition =
        "kubectl (or K3s) with root's kubeconfig on a control node; pods on the node, each with a "
        "controller that replaces it",
    .confirmed_by =
        "the API has no pod on the node but those of DaemonSets, and its kubelet runs none of "
        "those that left",
    .undone_by =
        "uncordoned if the fault cordoned it (an annotation with its mark says so), even after a "
        "reboot; proven by mark and taint, and by as many Ready pods of the same controllers as "
        "before",
    .plan = plan,
    .traits = {FaultTrait::pods_deleted},
};

}  // namespace ernstfall::faults::k8s::drain
