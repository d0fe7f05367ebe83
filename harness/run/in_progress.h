// in_progress: what whoever comes second is told about the run that is going on.
#pragma once

#include <string>
#include <string_view>

#include "harness/core/result.h"
#include "harness/run/run_folder.h"

namespace ernstfall {

inline constexpr std::string_view kAnotherRun = "another run is in progress";

// In the lock that keeps this machine's harnesses apart: which run has it.
Status note_run(const FileLock& cluster_lock, const std::filesystem::path& run_folder);
// Errc::busy: another harness of this machine and user is at work on the cluster. Says which
// run, since when, and how it is watched and ended.
Status check_nobody_runs(const Cluster& cluster);
// The same of a run from elsewhere, which the nodes know: `owner` as lock_owner() made it.
Error run_from_elsewhere(const std::string& cluster, const std::string& owner);

}  // namespace ernstfall
