// record_run: the exit code only says whether the run left the lab clean.
#include "harness/workflows/record_run.h"

#include "harness/launch/console_progress.h"
#include "harness/launch/scenario_check.h"
#include "harness/launch/signals.h"
#include "harness/run/run_folder.h"

namespace ernstfall {

Result<ExitCode> record_run(const RecordRequest& request) {
  ERNSTFALL_TRY(const Scenario any, read_scenario(request.scenario));
  ERNSTFALL_TRY(const Cluster cluster, open_cluster(request.cluster));
  ERNSTFALL_TRY(const Scenario scenario, scenario_for(any, cluster));
  const auto progress = make_console_progress();
  ERNSTFALL_CHECK(run_scenario(cluster, scenario, request.options(cluster, scenario), *progress,
                               stop_on_signals()));
  return find_unhealed_run(request.runs, cluster.name).empty() ? ExitCode::pass : ExitCode::dirty;
}

}  // namespace ernstfall
