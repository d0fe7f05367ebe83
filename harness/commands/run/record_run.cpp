// record_run: the exit code only says whether the run left the lab clean.
#include "harness/commands/run/record_run.h"

#include "harness/commands/launch/console_progress.h"
#include "harness/commands/launch/scenario_check.h"
#include "harness/commands/launch/signals.h"
#include "harness/execution/run/run_folder.h"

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
