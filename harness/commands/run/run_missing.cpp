// run_missing: one run after the other, each of which joins the cluster's past.
#include "harness/commands/run/run_missing.h"

namespace ernstfall {

Result<bool> run_missing(const Cluster& cluster, const RunRequest& request,
                         const MissingRuns& missing, const std::stop_token& stop) {
  while (!stop.stop_requested()) {
    ERNSTFALL_TRY(const Scenario* const scenario, missing.next());
    if (scenario == nullptr) break;
    const Result<MadeRun> made = run_once(cluster, scenario_once(*scenario), request, stop);
    ERNSTFALL_CHECK(missing.take(*scenario, made));
    if (!made) continue;
    if (request.past != nullptr && made->summary) request.past->runs.push_back(*made->summary);
    if (made->loaded.report.verdict == RunVerdict::dirty) return false;
  }
  return true;
}

}  // namespace ernstfall
