// suite_run: a scenario with `repeat` or `threshold`, run after run, with its reports.
#pragma once

#include <filesystem>
#include <stop_token>

#include "harness/commands/run/one_run.h"
#include "harness/foundation/core/exit_code.h"

namespace ernstfall {

// Its price, and the commands of its first run. Only reads the nodes.
Result<std::string> plan_suite(const Cluster& cluster, const Scenario& written,
                               const RunRequest& request, const std::stop_token& stop);
// Makes a new suite folder under request.runs. Every run gets the same seed: it is one test, repeated.
Result<ExitCode> start_suite(const Cluster& cluster, const Scenario& written,
                             const RunRequest& request, const std::stop_token& stop);
// Goes on in a suite folder, with its own scenario and seed.
Result<ExitCode> resume_suite(const std::filesystem::path& folder, const Cluster& cluster,
                              const RunRequest& request, const std::stop_token& stop);

// Whether resuming the search in this folder would make another run.
bool has_trials_left(const std::filesystem::path& folder);
// The scenario as the suite folder keeps it, with its own name.
Result<Scenario> scenario_of_suite(const std::filesystem::path& folder);

}  // namespace ernstfall
