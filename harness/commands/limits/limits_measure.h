// limits_measure: `limits`, which with `--measure` first runs the searches and ramps that are missing.
#pragma once

#include "harness/commands/run/one_run.h"

namespace ernstfall {

struct LimitsRequest : RunRequest {
  bool measure = false;
  bool in_place = false;  // a lab always is
  Argv only;              // names of scenarios; empty: all that are missing
};
Result<ExitCode> show_limits(const LimitsRequest& request);
// States the price first. Ends after a stop or a dirty run, and the same call resumes.
Result<ExitCode> measure_limits(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                                const LimitsRequest& request, const std::stop_token& stop);

}  // namespace ernstfall
