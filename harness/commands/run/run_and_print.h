// run_and_print: one scenario, be it a run, a suite or a dry run, with its report on the console.
#pragma once

#include "harness/commands/run/one_run.h"

namespace ernstfall {

Result<ExitCode> run_and_print(const Cluster& cluster, const Scenario& scenario,
                               const RunRequest& request, const std::stop_token& stop);
// With what `check` has found after it, and how to heal it.
ExitCode print_run(const MadeRun& made, const Output& output);
// The worse of two outcomes: 3 > 1 > 2 > 0; an error that kept a run from starting beats a pass.
ExitCode worse(ExitCode a, ExitCode b);

}  // namespace ernstfall
