// pod_hops: follows the user's path through Kubernetes. Pure.
#pragma once

#include "harness/execution/path/path.h"
#include "harness/input/kubernetes/api_lists.h"

namespace ernstfall {

// An error if a list that the path rests on could not be read. `primary` is as for path_of().
Result<UserPath> path_through_pods(const Cluster& cluster, const ApiLists& api,
                                   const std::string& primary = {});
// Takes in which of the pods' required folders a node without the volume lacks.
void note_missing_folders(UserPath& path, const Cluster& cluster, const std::string& node,
                          const Argv& missing);

}  // namespace ernstfall
