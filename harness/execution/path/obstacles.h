// obstacles: whether a copy of a running pod could be created, scheduled and started on a node.
#pragma once

#include "harness/execution/path/path.h"
#include "harness/input/kubernetes/pod_owners.h"

namespace ernstfall {

bool lists_image(const Json& node, const std::string& image);
// The digests under which a node lists an image; none for one that was imported.
Argv digests_on(const Json& node, const std::string& image);

// `new_pod` is its successor. `together` are the pods that have to move with it, itself included.
std::vector<Obstacle> obstacles_on(const ApiLists& api, const OwnedPod& pod, const Json& new_pod,
                                   const Json& node, const std::vector<const OwnedPod*>& together);

}  // namespace ernstfall
