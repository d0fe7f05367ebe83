// survey: what `assess` finds out about a cluster without cutting anybody off.
#pragma once

#include "harness/analysis/assess/node_cost.h"
#include "harness/commands/run/one_run.h"

namespace ernstfall {

// Checks the cluster, and rehearses with a power cut on the copy where that is allowed. A rehearsal that
// cannot begin is no error: the survey says why. Its run goes to `request.runs`.
Result<Survey> survey_cluster(const Cluster& cluster, const RunRequest& request, const Argv& named,
                              const std::stop_token& stop);

}  // namespace ernstfall
