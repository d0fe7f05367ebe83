// runs: many runs, recomputed from their folders, and which of them count.
//
//   folders.h lists -> load.h recomputes one, results.h reads a stored one -> RunSummary, measures.h
#pragma once

#include <filesystem>
#include <optional>
#include <string>
#include <vector>

#include "harness/analysis/archive/folders.h"
#include "harness/analysis/archive/results.h"

namespace ernstfall {

struct StoredRun {
  std::string folder;
  RunReport report;  // if unreadable: only the data from meta.json
  Environment environment;
  std::string problem;   // why it cannot be read; empty: it can
  bool has_page = true;  // report.html
};
StoredRun read_run(const std::filesystem::path& folder, const Catalogue& catalogue,
                   Siblings& siblings);

// Each path is a run folder or a folder of runs and repeats. Unreadable runs are included.
// Errc::usage: a path is neither, a run is named twice, or there are more than `most`.
constexpr std::size_t kMaxRunsPerSide = 500;
Result<std::vector<StoredRun>> read_runs(const std::vector<std::filesystem::path>& paths,
                                         const Catalogue& catalogue,
                                         std::size_t most = kMaxRunsPerSide);

struct LeftOutRun {
  std::string run_id;
  Text why;
  // It ended badly after the fault had begun: what it would have shown is not known.
  bool may_hide = false;
};

// Why a run does not count; nullopt: it does.
std::optional<LeftOutRun> left_out(const StoredRun& run);
// An assessment has its own target, so a run counts whose only open question is whether its outage
// kept to the scenario's limit.
std::optional<LeftOutRun> left_out_of_assessment(const StoredRun& run);

RunSummary summary_of(const StoredRun& run);

}  // namespace ernstfall
