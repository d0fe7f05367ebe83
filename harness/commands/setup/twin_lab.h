// twin_lab: builds a lab topology from a cluster, which is only read.
#pragma once

#include <filesystem>
#include <nlohmann/json_fwd.hpp>

#include "harness/analysis/remedy/variables.h"
#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/process/process.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// Runs this program in a child process: SSH needs threads, but entering a lab's namespace allows
// only one.
enum class Traced { no, yes };  // into the file of --trace
Result<ProcessResult> run_own(Argv arguments, Nanos at_most, Traced traced);
// How a process that will enter a twin's network learns about the real nodes.
Result<nlohmann::json> ask_dry_run(Argv arguments);

// Starts a lab, anew if it was made from another topology, and enters its network. Its
// `time_scale` is at least that of `like`, the cluster that it copies.
Result<Cluster> start_twin(const std::string& lab, const std::filesystem::path& topology,
                           const Cluster& like);

std::optional<double> round_trip_to_standby_ms(const NodeSet& nodes, const Variables& variables,
                                               const std::stop_token& stop);
// Of the disk below DRBD.
std::optional<std::uint64_t> volume_bytes(const NodeSet& nodes, const Variables& variables,
                                          const std::stop_token& stop);

// Reads the nodes, and prints the topology of their twin.
Status print_twin(const std::filesystem::path& cluster_file);
// Writes the topology to the cache folder and returns its path. Keeps the previous file if the
// nodes are unreachable.
Result<std::filesystem::path> write_twin(const std::filesystem::path& cluster_file);

// Starts the twin, recreating it if the cluster has changed, and returns it as a cluster with the
// original's guards and `notify`.
Result<Cluster> open_twin(const std::filesystem::path& cluster_file);

}  // namespace ernstfall
