// run_folder: where a run is kept, what it is made of, and who may work on it.
//
//   RUN/{meta.json, scenario.yaml, cluster.yaml, journal.jsonl, history/, nodes/NAME/, lock, ...}
//   runs/latest -> RUN
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "harness/execution/suite/suite_log.h"
#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/result.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// Creates runs_root/<time>-<scenario>[-N] with the resolved files and meta.json, and points
// `latest` at it.
Result<std::filesystem::path> create_run_folder(const std::filesystem::path& runs_root,
                                                const Cluster& cluster, const Scenario& scenario,
                                                std::uint64_t seed, const RunClock& clock);

// A lock released on process death (flock). nullopt: it is already held.
class FileLock {
 public:
  static Result<std::optional<FileLock>> try_lock(const std::filesystem::path& path);
  // Leaves a note in the file for other contenders.
  Status note(std::string_view text) const;

 private:
  explicit FileLock(Fd fd) : fd_(std::move(fd)) {}
  Fd fd_;
};
// Held by the run's own process for as long as it lives.
std::filesystem::path run_lock_path(const std::filesystem::path& run_folder);
// Held by whoever takes a round of the run's recovery.
std::filesystem::path healing_lock_path(const std::filesystem::path& run_folder);
// Held by whoever injects faults into the cluster from this machine. Two clusters may share a name
// ("cluster.yaml" in two folders): the nodes' addresses tell them apart. `what`: an extra lock.
Result<std::filesystem::path> cluster_lock_path(const Cluster& cluster, std::string_view what = {});

// This cluster's older runs under runs_root, or in a suite there, with a pending undo. If runs_root
// is itself a suite, its siblings count too.
std::vector<std::filesystem::path> unhealed_runs(const std::filesystem::path& runs_root,
                                                 const std::string& cluster);
// Those, and the runs whose node may yet be switched off by a late order.
std::vector<std::filesystem::path> runs_to_look_after(const std::filesystem::path& runs_root,
                                                      const std::string& cluster);
// The first unhealed run; empty when there is none.
std::string find_unhealed_run(const std::filesystem::path& runs_root, const std::string& cluster);
// Errc::unreachable, with the command that heals it, if there is one.
Status check_healed(const std::filesystem::path& runs_root, const std::string& cluster);

// For a suite, the run with a pending undo, else its last run.
std::filesystem::path run_to_heal(const std::filesystem::path& folder, const Cluster& cluster);

}  // namespace ernstfall
