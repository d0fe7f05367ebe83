// run_missing: the one loop in which `night`, `gate`, `assess` and `plan` make the runs they lack.
#pragma once

#include <functional>

#include "harness/commands/run/one_run.h"

namespace ernstfall {

struct MissingRuns {
  // Asked before each run, which is made with the cluster and request as they are after that.
  // nullptr: nothing is missing.
  std::function<Result<const Scenario*>()> next;
  // Gets each run, or why it did not begin, before `request.past` has it. An error ends the loop.
  std::function<Status(const Scenario&, const Result<MadeRun>&)> take;
};

// Nothing begins after a stop, or after a run that left the cluster dirty: then it returns false.
Result<bool> run_missing(const Cluster& cluster, const RunRequest& request,
                         const MissingRuns& missing, const std::stop_token& stop);

}  // namespace ernstfall
