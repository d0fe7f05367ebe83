// gate_run: checks a cluster, makes the runs that are missing, and compares them with those from before an upgrade.
#pragma once

#include "harness/cli/one_run.h"
#include "reports/analysis/gate/gate.h"

namespace ernstfall::cli {

struct GateSettings : RunRequest {
  std::size_t repeats = 5;
  CompareSettings compare;
};

// None: a run has left the cluster dirty, and nothing was begun after it.
Result<std::optional<GateReport>> run_gate(const Cluster& cluster, std::vector<Scenario> scenarios,
                                           const GateSettings& settings,
                                           const std::stop_token& stop);

}  // namespace ernstfall::cli
