// made_up_run: a run that never happened, which a test can change before it becomes a row.
#pragma once

#include <vector>

#include "harness/analysis/table/row.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {

struct MadeUpRun {
  std::string folder;
  RunReport report;
  Environment environment;
  Cluster cluster;
  Scenario scenario;
  std::string problem;  // why it cannot be read; empty: it can
  bool has_page = true;
};

inline Row row_of(const MadeUpRun& run) {
  RunRow row = row_of(run.report, History());
  if (!run.problem.empty()) {
    RunSummary meta;
    meta.run_id = row.run_id;
    meta.cluster = row.cluster;
    meta.scenario = row.scenario;
    meta.started_utc = row.started_utc;
    row = row_with_problem(meta, run.problem);
  }
  row.folder = run.folder;
  row.has_page = run.has_page;
  row.made_with = std::make_shared<MadeWith>(MadeWith{run.environment, run.cluster, run.scenario});
  row.settings = make_settings(run.environment);
  return std::make_shared<const RunRow>(std::move(row));
}

inline Rows rows_of(const std::vector<MadeUpRun>& runs) {
  return pluck(runs, [](const MadeUpRun& run) { return row_of(run); });
}

}  // namespace ernstfall
