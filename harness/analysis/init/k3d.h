// k3d: what `init` does differently for a k3d cluster. Pure.
#pragma once

#include "harness/analysis/init/draft.h"
#include "harness/foundation/process/docker.h"

namespace ernstfall {

// Errc::usage if there is no such cluster; Errc::unreachable if a node is stopped.
Result<std::vector<SshAccess>> k3d_nodes(const K3dClusters& clusters, const std::string& name);
// In place of draft_cluster().
Result<Draft> draft_k3d(std::vector<SurveyedNode> nodes, const K3dClusters& clusters,
                        const std::string& name, const DraftChoice& choice);

}  // namespace ernstfall
