// recognise: the programs on a user's path whose behaviour we know, and the names of the rest. Pure.
#pragma once

#include "harness/foundation/lang/text.h"
#include "harness/input/kubernetes/pod_owners.h"
#include "harness/input/kubernetes/routes.h"

namespace ernstfall {

// Without a route, any ingress controller counts.
bool is_controller_for(const ApiLists& api, const OwnedPod& one, const Route* route);
bool is_tunnel(const Json& pod);
// Its controller, scheduler and storage drivers, unless they are Kubernetes' own.
std::vector<Text> unrecognised_in(const ApiLists& api, const OwnedPod& one);
// Empty if users reach the pod at the address of a node.
Text unknown_way_to(const ApiLists& api, const OwnedPod& one);

}  // namespace ernstfall
