// gate_run: checks a cluster, tries a new version, rehearses, makes the runs that are missing, and
// compares them with those from before the latest change.
#pragma once

#include "harness/analysis/gate/gate.h"
#include "harness/commands/run/upgrade_trial.h"

namespace ernstfall {

struct GateSettings : RunRequest {
  std::vector<std::string> wanted;  // faults, as named_faults() takes them
  std::size_t repeats = 5;
  CompareSettings compare;
  UpgradeOptions upgrade;
  std::vector<std::string> to;  // see parse_upgrade_target()
};

struct GateTests {
  std::optional<PlannedTrial> trial = {};
  std::optional<Scenario> rehearsal = {};
  std::vector<Scenario> faults = {};
  Argv of_nights = {};         // see NamedFaults
  bool is_only_trial = false;  // it is then made whatever the check has found
};

struct GateResult {
  GateReport report;
  std::optional<MadeRun> trial = {};
  std::optional<MadeRun> dirty = {};  // nothing was begun after it, and `report` has no answer
};
Result<GateResult> run_gate(const Cluster& cluster, GateTests tests, const GateSettings& settings,
                            const std::stop_token& stop);

// The whole of `ernstfall gate` and `ernstfall try-upgrade`. Call while the process still has one
// thread.
Result<ExitCode> gate_on_cluster(const GateSettings& settings);
Result<ExitCode> try_upgrade_on_cluster(const GateSettings& settings);

}  // namespace ernstfall
