// stored_cluster: the cluster file in the folder of a run or a suite, where steps are masked.
//
// `heal` and `run --resume` need the steps whole, whatever has become of the owner's files. So a
// file with masks has a private twin with mode 600, for as long as a step may still have to run.
#pragma once

#include "harness/input/cluster/cluster.h"

namespace ernstfall {

inline constexpr unsigned kPrivateMode = 0600;

// "private-cluster.yaml" for "cluster.yaml".
std::filesystem::path private_twin(const std::filesystem::path& file);
void remove_private_twins(const std::filesystem::path& folder);

Cluster with_masked_steps(Cluster cluster);
Status store_cluster(const std::filesystem::path& folder, const Cluster& cluster);
// With masks if the private twin is gone or damaged, because faults can be undone without it.
Result<Cluster> load_whole_cluster(const std::filesystem::path& folder);

}  // namespace ernstfall
