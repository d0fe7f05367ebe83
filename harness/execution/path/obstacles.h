// obstacles: whether a copy of a running pod could be created, scheduled and started on another node.
#pragma once

#include "harness/execution/path/path.h"
#include "harness/input/kubernetes/pod_owners.h"

namespace ernstfall {

// `new_pod` is its successor. `together` are the pods that have to move with it, itself included.
std::vector<Obstacle> obstacles_on(const ApiLists& api, const OwnedPod& pod, const Json& new_pod,
                                   const Json& node, const std::vector<const OwnedPod*>& together);

}  // namespace ernstfall
