// one_run: what every command that makes runs needs: a request, a vetted cluster, and one run.
#pragma once

#include <cstdint>
#include <filesystem>
#include <optional>
#include <stop_token>

#include "harness/analysis/check/lint.h"
#include "harness/analysis/table/load.h"
#include "harness/analysis/table/run_table.h"
#include "harness/commands/launch/cluster_option.h"
#include "harness/commands/output.h"
#include "harness/execution/rehearsal/rehearser.h"
#include "harness/execution/run/runner.h"

namespace ernstfall {

struct RunRequest {
  const World* world = &real_world();
  ClusterOption cluster;
  Consent consent;
  std::string runs = "runs";
  std::string scenarios;              // folder; empty: see scenario_folder()
  std::optional<std::uint64_t> seed;  // none: random
  Nanos dead_man = kDeadManDefault;
  bool dry_run = false;
  bool cuts_power_on_copy = false;
  bool is_unattended = false;  // nobody watches the run, as in a nightly run
  RehearsalOptions rehearsal;
  std::optional<Nanos> outage_left;  // of a night's budget
  RunTable* past = nullptr;          // the cluster's; none: it is read when needed
  Output output;
  // The folder of the status page, if `runs` is not. Empty: these runs have none.
  std::optional<std::string> status_folder;

  std::filesystem::path status_page() const;  // empty: there is none
  void refresh_status_page() const;
  void print_status(const std::string& cluster_name) const;  // the first screen of that page
  RunOptions options(const Cluster& on, const Scenario& scenario) const;  // `on` must outlive them
};

// Checks the cluster file, and records in it which destructive faults the user has allowed.
Result<Cluster> vetted(Result<Cluster> cluster, const RunRequest& request);
// The cluster with the roles that DRBD reports; with those of its file unless there is one Primary.
Result<Cluster> with_roles_now(const Cluster& cluster, const RunRequest& request);
// Opens the request's cluster, and does both.
Result<Cluster> open_as_it_stands(const RunRequest& request);
// The commands that a run would send. Only reads the nodes.
Result<std::string> plan_once(const Cluster& cluster, const Scenario& scenario,
                              const RunRequest& request, const std::stop_token& stop);

// The run as it was read back from its folder.
struct MadeRun {
  std::filesystem::path folder;
  LoadedRun loaded;
  Result<RunSummary> summary;  // or why its result could not be stored
  // The result of `check` if the run left the cluster worse off; also written to check.html.
  std::optional<LintReport> found = {};
};
Result<MadeRun> run_once(const Cluster& cluster, const Scenario& scenario,
                         const RunRequest& request, const std::stop_token& stop);

}  // namespace ernstfall
