// pods: the faults that take pods away: which ones, and how it is known that they are gone and
// that their controllers made new ones.
#pragma once

#include <array>

#include "harness/faults/k8s/control.h"

namespace ernstfall::faults::k8s {

inline constexpr ParamSpec kNamespace{"namespace", ParamValue::Kind::text, "default", false,
                                      "the pods' namespace"};
inline constexpr ParamSpec kSelector{"selector", ParamValue::Kind::text, "", true,
                                     "labels of the pods: app=cloud or app=cloud,tier=web"};
inline constexpr ParamSpec kCount{"count", ParamValue::Kind::integer, "1", false,
                                  "how many of them, the first by name; 0: all"};
inline constexpr ParamSpec kAnywhere{"anywhere", ParamValue::Kind::boolean, "false", false,
                                     "also pods that run on other nodes than the one aimed at"};

inline constexpr std::array kPodsParams{kNamespace, kSelector, kCount, kAnywhere, kControl};

// What FaultType says of each of them.
inline constexpr std::string_view kPodsNeed =
    "kubectl (or K3s) with root's key on a control node; as many Ready pods, each with a "
    "controller that makes a new one";
inline constexpr std::string_view kPodsConfirmedBy =
    "their UIDs are gone from the API, and the kubelets of their nodes do not run them any more";
inline constexpr std::string_view kPodsUndoneBy =
    "their controllers; proven by as many Ready pods of the same controllers as before";

// From the parameters `namespace` and `selector`.
Result<PodSelection> pods_of(const FaultType& type, const FaultStep& step);

// With the grace period of the pods, or none at all.
Result<FaultPlan> plan_pods(const FaultType& type, const FaultTarget& target, const FaultStep& step,
                            bool at_once);

}  // namespace ernstfall::faults::k8s
