// environment: what a run was made with: versions, settings of the nodes, cluster file, scenario
// file; and what differs between two sets of runs.
#pragma once

#include <filesystem>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "harness/foundation/core/json_fields.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/lang/text.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// Key -> value. Keys begin with what they belong to:
//   "version: drbd@prod"   "cluster: nodes.prod.address"   "scenario: faults.0.hold"
//   "node: prod drbd-options resource r0.options.on-no-quorum"   "node: prod sysctls vm.swappiness"
//   "inventory: package@prod", whose value is a digest of that group of the run's inventory
using Environment = std::map<std::string, std::string>;

// From cluster.yaml, scenario.yaml, the inventory and the state of the nodes before the fault in
// journal.jsonl; versions come with the report. Errors: a file is missing or damaged.
Result<Environment> read_environment(const std::filesystem::path& run_folder);
void add_versions(Environment& environment, const std::map<std::string, std::string>& versions);
// What a run that began now would record of the cluster. `state` is from state_to_json().
Environment cluster_environment(const Json& state, const std::string& inventory);

inline constexpr std::string_view kVersionKey = "version: ";
inline constexpr std::string_view kNodeKey = "node: ";
inline constexpr std::string_view kInventoryKey = "inventory: ";
// The part that an upgrade changes: versions, inventory and DRBD's options.
Environment installed_part(const Environment& environment);

// The scenario's part of an environment, from a file and from a run. The two are equal if
// every word and limit is the same.
Environment scenario_environment(const Scenario& scenario);
Environment scenario_part(const Environment& environment);

// Equal for two runs of the same test: every part of the scenario but words and limits.
// Empty: nothing of the scenario is known.
std::string test_identity(const Environment& environment);

struct EnvironmentDifference {
  std::string key;
  Text base;  // the values of all runs, joined by " | "; "not recorded" where there is none
  Text candidate;
  // The scenario differs in more than wording or limits.
  bool other_test = false;
};

// Versions first, then the scenario, the cluster file, the nodes. Values that differ between the
// runs of one side are differences as well.
std::vector<EnvironmentDifference> environment_differences(
    const std::vector<const Environment*>& base, const std::vector<const Environment*>& candidate);

// Shared by runs with equal settings.
struct RunSettings {
  Environment values;  // versions, kernel and DRBD options of the nodes, cluster file, scenario
  std::string test;    // equal for two runs of the same test; empty: not known
  std::string primary = {};  // by the run's cluster file; empty if that has no roles
};
using SharedSettings = std::shared_ptr<const RunSettings>;
// Leaves out what changes from run to run by itself: mounts, and which units are up.
SharedSettings make_settings(Environment values);

struct SettingChange {
  std::string what;  // "drbd@prod", "prod sysctl vm.swappiness"
  std::string before;
  std::string now;  // empty: not set, or the default
};
void json_fields(JsonFields& fields, SettingChange& change);
// Changed versions and node options. A value that only one side recorded is not a change.
std::vector<SettingChange> setting_changes(const RunSettings& before, const RunSettings& now);

// Whether a run has recorded the commands that the cluster's runbook has today.
bool has_same_runbook(const Environment& environment, const Cluster& cluster);

}  // namespace ernstfall
