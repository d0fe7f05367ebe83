// preflight: all reads and checks that happen before anything is touched.
#pragma once

#include <filesystem>
#include <map>
#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/execution/facts/inventory.h"
#include "harness/execution/faults/fault.h"
#include "harness/execution/inject/executor.h"
#include "harness/execution/path/path.h"
#include "harness/execution/run/guards/harness_dependencies.h"
#include "harness/execution/run/soak.h"
#include "harness/execution/run/state/cluster_state.h"
#include "harness/execution/suite/price.h"
#include "harness/execution/suite/sweep.h"
#include "harness/input/kubernetes/as_found.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// A fault of the scenario, planned for its targets.
struct PlannedStep {
  FaultStep step;
  std::vector<FaultPlan> plans;  // one per target
  // What each plan depends on.
  struct Target {
    std::string node;
    std::string boot_id;
    ControlPath control;
    DockerAddresses docker_addresses = {};
    Nanos longest_hold = {};
    bool operator==(const Target&) const = default;
  };
  std::vector<Target> planned_for = {};
  std::vector<std::string> price_notes = {};  // what only the nodes could tell
  bool crosses_kubelet_limit = false;
  bool keeps_replicating = false;  // although on other disks it would not
  Nanos longest_hold = {};         // set where the run may hold it for longer than written
};

// One entry of a soak's schedule, and why it would be skipped if it began now.
struct PlannedEntry {
  SoakEntry entry;
  std::string refused;  // empty: it is allowed
};

struct PreflightResult {
  std::vector<PlannedStep> faults;  // soak only: each scheduled fault and target once
  std::vector<PlannedEntry> soak;
  // Of a `for_each`: the steps that a guard or a precondition refuses, and why.
  std::vector<std::pair<FaultStep, std::string>> refused_steps;
  std::vector<ClusterTimeout> timeouts;  // only for a series
  std::uint64_t seed = 0;
  std::vector<RemoteAction> operator_steps;
  std::vector<RemoteAction> restore_steps;
  std::vector<RemoteAction> repair_steps;  // as they would run now
  FoundLevels found;                       // see fit_steps_to_found()
  Argv left_paused;
  Standpoint standpoint;
  Price price;
  Survival survival;
  UserPath path;                                // without hops if it could not be read
  std::vector<std::string> canaries;            // in words: where each block canary will write
  ClusterFacts state;                           // before anything was touched
  std::map<std::string, std::string> versions;  // "kernel@prod", "drbd@prod", "k3s@prod" ...
  Inventory inventory;
  std::map<std::string, std::string> settings;  // see recovery_settings.h

  std::set<std::string> kubernetes_nodes() const;
  // The nodes that report a version of `what`.
  std::set<std::string> nodes_with(std::string_view what) const;
};

// Reads the targets' current state, plans the step for each and checks preconditions. Errors as for
// preflight(). The seed decides which nodes "one" and "majority" select.
Result<PlannedStep> plan_step(const NodeSet& nodes, const FaultStep& step, std::uint64_t seed,
                              const std::stop_token& stop);

// Rechecks targets and preconditions just before a step begins. Its plans stay, unless a target has
// moved or restarted, or is reached by another path.
Status update_plan(const NodeSet& nodes, PlannedStep& planned, std::uint64_t seed,
                   const std::stop_token& stop);

// Errc::refused or usage if the files request something forbidden; Errc::unreachable if the cluster
// is unfit for a test now (node down, replica behind, leftover mark from an earlier run, no local
// space).
Result<PreflightResult> preflight(const NodeSet& nodes, const Scenario& scenario,
                                  const std::filesystem::path& runs_root, std::uint64_t seed,
                                  const std::stop_token& stop);

// What a crash of each Primary in `state` would have to resync.
std::vector<CrashCost> crash_costs(const ClusterFacts& state);

// What a run would do, command by command, for --dry-run.
std::string describe_plan(const PreflightResult& result, const Scenario& scenario, Nanos dead_man);

}  // namespace ernstfall
