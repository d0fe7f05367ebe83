// kubelet: what the faults share that may cross a limit of the kubelet; see kubelet.sh.
#pragma once

#include "harness/execution/faults/catalog.h"

namespace ernstfall::faults {

inline constexpr ParamSpec kSpareKubelet{kSpareKubeletParam, Kind::boolean, "false", false,
                                         "on a Kubernetes node, count the level from the kubelet's "
                                         "limit, so that it evicts no pod and deletes no image"};

inline Argv with_kubelet_choice(Argv args, const FaultRequest& fault) {
  if (fault.param(kSpareKubelet.name).number != 0) args.emplace_back("spare");
  return args;
}

inline std::string kubelet_choice_words(const FaultRequest& fault) {
  return fault.param(kSpareKubelet.name).number != 0 ? ", counted from any limit of a kubelet" : "";
}

}  // namespace ernstfall::faults
