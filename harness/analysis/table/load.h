// load: reads a run folder and recomputes its report.
#pragma once

#include <filesystem>

#include "harness/analysis/run/run_report.h"
#include "harness/analysis/table/summary.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/history/history.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

struct LoadedRun {
  RunReport report;
  History history;
  Scenario scenario;  // the resolved one
};

// The run that the scenario's `compare_with` names only shows in a page and its advice.
enum class Sibling { wanted, not_needed };

// Recomputes everything from RUN/history, the resolved RUN/scenario.yaml and RUN/cluster.yaml, and
// open undos in RUN/journal.jsonl. A stored result.json of this run is not read.
Result<LoadedRun> load_run(const std::filesystem::path& run_folder, const Catalogue& catalogue,
                           Sibling sibling = Sibling::wanted);
Result<RunReport> load_report(const std::filesystem::path& run_folder, const Catalogue& catalogue);

}  // namespace ernstfall
