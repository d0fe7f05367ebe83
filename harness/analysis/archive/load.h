// load: reads a run folder and recomputes its report.
#pragma once

#include <filesystem>

#include "harness/analysis/archive/results.h"
#include "harness/analysis/run/run_report.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/history/history.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

struct LoadedRun {
  RunReport report;
  History history;
  Scenario scenario;  // the resolved one
};

// Recomputes everything from RUN/history, the resolved RUN/scenario.yaml and RUN/cluster.yaml, and
// open undos in RUN/journal.jsonl. A stored result.json of this run is not read. Share `siblings`
// when loading many runs.
Result<LoadedRun> load_run(const std::filesystem::path& run_folder, const Catalogue& catalogue,
                           Siblings* siblings = nullptr);
Result<RunReport> load_report(const std::filesystem::path& run_folder, const Catalogue& catalogue,
                              Siblings* siblings = nullptr);

}  // namespace ernstfall
