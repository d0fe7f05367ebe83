// night_run: one night on a real cluster: the runs that are due, one after the other.
#pragma once

#include <stop_token>
#include <vector>

#include "harness/analysis/night/night.h"
#include "harness/analysis/table/impact_estimate.h"
#include "harness/commands/run/one_run.h"

namespace ernstfall {

struct NightSettings : RunRequest {
  NightSettings() { is_unattended = true; }

  std::string metrics;  // folder of the node exporter; empty: nothing is written
  NightBudget budget;
  NightsConfig::Faults faults = NightsConfig::Faults::nightly;
  bool on_twin = false;
  std::string invocation;  // by which its watcher knows it; empty: it has none
};

// Until the hours end in which the cluster allows runs; none: they never end.
Result<std::optional<Nanos>> open_for(const Cluster& cluster);
// The cluster's runs and nights, in the order in which they really came.
Result<RunTable> past_of_night(const Cluster& cluster, const NightSettings& settings,
                               bool only_reads);
std::vector<NightTurn> with_resyncs(std::vector<NightTurn> turns, const Cluster& cluster,
                                    const std::vector<RunSummary>& past);
// Prints what would run now and what it would cost. Only reads files.
Status print_night_plan(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                        const NightSettings& settings);

// Ends early when stopped, when a run leaves something on a node, and when the cluster is not fit
// for a test, which is a result and no error. Errors, of which the owner is told too: this machine
// has failed; Errc::busy: another one is in progress on this cluster.
Result<NightReport> run_night(const Cluster& cluster, const std::vector<Scenario>& scenarios,
                              const NightSettings& settings, const std::stop_token& stop);

// The whole of `ernstfall night`. Call while the process still has one thread.
Result<ExitCode> night_on_cluster(NightSettings settings);

}  // namespace ernstfall
