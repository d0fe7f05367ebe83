// files_at_risk: names the real files that a cut without protection may have damaged.
#pragma once

#include <filesystem>
#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/execution/inject/executor.h"
#include "harness/execution/inject/journal_state.h"

namespace ernstfall {

struct RunContext;

// Of one node. The volume is searched before the fault, because a file may vanish, and after it.
struct ExposedFiles {
  std::set<std::string> paths;
  std::int64_t node_time_s = 0;  // when it was first searched
  SteadyTime searched_at = {};
  std::vector<SteadyTime> cuts;
  Text problem;
};

void note_files_at_risk(RunContext& run, const std::string& node, const std::stop_token& stop);
// Once the volume is back: writes RUN/files-at-risk.txt, and the first names into the history.
void record_files_at_risk(RunContext& run);

// Adds to that file. Nobody searched before this cut, so a file that has vanished has no name.
FilesAtRisk list_files_of_late_cut(const NodeSet& nodes, const JournalState& run,
                                   const LateCut& cut, const std::filesystem::path& run_folder);

}  // namespace ernstfall
