// in_progress: tells a second caller about the run in progress.
#pragma once

#include <string>
#include <string_view>

#include "harness/execution/run/run_folder.h"
#include "harness/foundation/core/result.h"

namespace ernstfall {

inline constexpr std::string_view kAnotherRun = "another run is in progress";

// Records which run holds the lock between this machine's harnesses.
Status note_run(const FileLock& cluster_lock, const std::filesystem::path& run_folder);
// Errc::busy: another harness of this user on this machine is using the cluster. Says which run,
// since when, and how to watch or stop it.
Status check_nobody_runs(const Cluster& cluster);
// The same for a remote run, as reported by the nodes. `owner` is from lock_owner().
Error run_from_elsewhere(const std::string& cluster, const std::string& owner);

}  // namespace ernstfall
