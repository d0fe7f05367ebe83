// twin_lab: builds a lab topology from a cluster, which is only read.
#pragma once

#include <filesystem>

#include "harness/cluster/cluster.h"
#include "harness/core/result.h"

namespace ernstfall::cli {

// Writes the topology to the cache folder and returns its path. Keeps the previous file if the
// nodes are unreachable.
Result<std::filesystem::path> write_twin(const std::filesystem::path& cluster_file);

// Starts the twin, recreating it if the cluster has changed, and returns it as a cluster with the
// original's guards and `notify`.
Result<Cluster> open_twin(const std::filesystem::path& cluster_file);

}  // namespace ernstfall::cli
