// gate_run: checks a cluster, makes the runs that are missing, and compares them with those from before an upgrade.
#pragma once

#include "harness/analysis/gate/gate.h"
#include "harness/commands/run/upgrade_trial.h"

namespace ernstfall {

struct GateSettings : RunRequest {
  std::vector<std::string> wanted;  // scenarios; empty: those tagged nightly
  std::size_t repeats = 5;
  CompareSettings compare;
  UpgradeOptions upgrade;
  std::vector<std::string> to;  // see parse_upgrade_target()
};

// None: a run has left the cluster dirty, and nothing was begun after it.
Result<std::optional<GateReport>> run_gate(const Cluster& cluster, std::vector<Scenario> scenarios,
                                           const GateSettings& settings,
                                           const std::stop_token& stop);

// The whole of `ernstfall gate`. Call while the process still has one thread.
Result<ExitCode> gate_on_cluster(const GateSettings& settings);

}  // namespace ernstfall
