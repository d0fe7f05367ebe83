// pod_faults: faults of Kubernetes pods.
#include <algorithm>
#include <array>

#include "harness/execution/faults/k8s/control.h"

namespace ernstfall::faults {
namespace k8s {
namespace {

constexpr ParamSpec kNamespace{"namespace", Kind::text, "default", false, "the pods' namespace"};
constexpr ParamSpec kSelector{"selector", Kind::text, "", true,
                              "labels of the pods: app=cloud or app=cloud,tier=web"};
constexpr ParamSpec kCount{"count",
                           Kind::integer,
                           "1",
                           false,
                           "how many of them, the first by name; 0: all",
                           between("0", "1000")};
constexpr ParamSpec kAnywhere{"anywhere", Kind::boolean, "false", false,
                              "include pods on other nodes"};

constexpr std::array kPodsParams{kNamespace, kSelector, kCount, kAnywhere, kControl};

// FaultType texts for these faults.
constexpr std::string_view kPodsNeed =
    "kubectl (or K3s) with root's kubeconfig on a control node; enough Ready pods, each with a "
    "controller that replaces it";
constexpr std::string_view kPodsConfirmedBy =
    "their UIDs are gone from the API, and the kubelets of their nodes do not run them any more";
constexpr std::string_view kPodsUndoneBy =
    "their controllers, and a new pod that cannot start on another node is sent back; proven by as "
    "many Ready pods of the same controllers as before";

bool made_of(const std::string& text, std::string_view signs) {
  return !text.empty() && text.front() != '-' && is_alphanumeric(text, signs);
}

// From the parameters `namespace` and `selector`.
Result<PodSelection> pods_of(const FaultRequest& fault) {
  const ParamValue& space = fault.param("namespace");
  const ParamValue& selector = fault.param("selector");
  if (!made_of(space.text, "-"))
    return fail(Errc::usage, "{}: namespace is \"{}\"; expected a name", fault.type.name,
                space.text);
  if (!made_of(selector.text, "-_./=!,() "))
    return fail(Errc::usage, "{}: selector is \"{}\"; expected labels, as app=cloud",
                fault.type.name, selector.text);
  return PodSelection{.name_space = space.text, .selector = selector.text};
}

// With the grace period of the pods, or the shortest. With 0 the API forgets a pod at once, and its
// kubelet lets it run for its own grace period, beside the pod that replaces it.
Result<FaultPlan> plan_pods(bool at_once, const FaultRequest& fault) {
  ERNSTFALL_TRY(const PodSelection pods, pods_of(fault));
  const ParamValue& count = fault.param("count");
  const ParamValue& anywhere = fault.param("anywhere");
  const bool all = count.number == 0;
  ERNSTFALL_TRY(
      FaultPlan plan,
      plan_on_control(
          fault,
          {.text = embedded::k8s_pods_sh, .survives_reboot = true, .undo_max = kSteeringTakes},
          {pods.name_space, pods.selector, fmt::format("{:.0f}", count.number),
           anywhere.number != 0 ? "yes" : "no", at_once ? "1" : "own"},
          fmt::format("{} {} pods {} of namespace {}{}", at_once ? "kill" : "delete",
                      all ? std::string("all") : count.text, pods.selector, pods.name_space,
                      anywhere.number != 0 ? "" : " on " + fault.node.name),
          "the pods are gone"));
  plan.ends_by_itself = true;
  return plan;
}

// k8s.pod-pause: a pod hangs. Only a liveness probe makes Kubernetes do anything about it.
Result<FaultPlan> plan_pod_pause(const FaultRequest& fault) {
  ERNSTFALL_TRY(const PodSelection pods, pods_of(fault));
  return plan_scripts(
      fault,
      {fault.node.is_in_docker() ? embedded::docker_pod_pause_sh : embedded::k8s_pod_pause_sh},
      {fault.node.name, pods.name_space, pods.selector},
      fmt::format("freeze the pods {} of namespace {} on {}", pods.selector, pods.name_space,
                  fault.node.name),
      "the pods' containers stand still");
}

}  // namespace
}  // namespace k8s

std::vector<FaultType> pod_faults() {
  using namespace k8s;
  return {
      {.name = "k8s.pod-delete",
       .summary = "delete a node's pods gracefully; a Deployment starts the next meanwhile",
       .params = {kPodsParams.begin(), kPodsParams.end()},
       .precondition = kPodsNeed,
       .confirmed_by = kPodsConfirmedBy,
       .undone_by = kPodsUndoneBy,
       .plan = std::bind_front(plan_pods, false),
       .works_in_docker = true,
       .traits = {FaultTrait::process_dies, FaultTrait::pods_deleted, FaultTrait::ends_by_itself}},

      {.name = "k8s.pod-kill",
       .summary = "delete a node's pods with a grace period of one second, then kill them",
       .params = {kPodsParams.begin(), kPodsParams.end()},
       .precondition = kPodsNeed,
       .confirmed_by = kPodsConfirmedBy,
       .undone_by = kPodsUndoneBy,
       .plan = std::bind_front(plan_pods, true),
       .works_in_docker = true,
       .traits = {FaultTrait::process_dies, FaultTrait::pods_deleted, FaultTrait::ends_by_itself}},

      {.name = "k8s.pod-pause",
       .summary = "freeze a node's pods: they keep their connections and do not answer",
       .params = {kNamespace, kSelector},
       .precondition = "cgroup v2, kubectl (or K3s) and the kubelet's key on the node",
       .confirmed_by = "the kernel says frozen, and the containers use no CPU for a second",
       .undone_by = "the containers that still exist are thawed; proven by the kernel's state",
       .plan = plan_pod_pause,
       .works_in_docker = true,
       .traits = {FaultTrait::process_hangs}},
  };
}

}  // namespace ernstfall::faults
