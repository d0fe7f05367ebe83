// scenario_check: finds scenarios and checks, from files alone, whether they can run on a cluster.
// Every command that runs or judges scenarios uses it.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// In search order: scenarios_beside(cluster_file), ./scenarios, then the shipped ones.
std::vector<std::filesystem::path> scenario_files(const std::filesystem::path& cluster_file = {});
// Resolves a path or a name such as "kill-prod". Errc::usage suggests the nearest name.
Result<std::filesystem::path> find_scenario(const std::string& text,
                                            const std::filesystem::path& cluster_file = {});
// Loads a scenario and runs the checks that need no cluster.
Result<Scenario> read_scenario(const std::string& path_or_name,
                               const std::filesystem::path& cluster_file = {});

// `cluster` nullptr: only what holds for every cluster.
Status check_scenario(const Scenario& scenario, const Cluster* cluster);
// With the cluster's own names in it, and checked.
Result<Scenario> scenario_for(const Scenario& scenario, const Cluster& cluster);

// A scenario that the cluster cannot run, and why.
struct Misfit {
  Scenario scenario;
  Error why;
};
// Each reason once, without the place in the file.
std::string reasons_of(const Misfit& misfit);
// A cluster's own scenario folder: home/scenarios next to home.yaml. Empty if it does not exist.
std::filesystem::path scenarios_beside(const std::filesystem::path& cluster_file);

// As given, else the one beside the cluster file, else ./scenarios, else those that came with the program.
std::filesystem::path scenario_folder(const Cluster& cluster, const std::filesystem::path& given);
std::vector<std::filesystem::path> yaml_files(const std::filesystem::path& folder);  // in order

// The files from which a command chooses its scenarios.
struct ScenarioFiles {
  std::filesystem::path folder;  // see scenario_folder()
  std::vector<std::filesystem::path> files;
  std::vector<std::filesystem::path> hidden;  // shipped ones that the owner's folder keeps out
  std::string copied;                         // a shipped fault scenario that this folder replaces
};
// A given folder stands alone. So does the owner's if it has a fault, because it may be a selection,
// unless `nights.scenarios` makes one. Otherwise it lies over the shipped scenarios.
Result<ScenarioFiles> scenario_files_of(const Cluster& owner, const std::filesystem::path& given);

// Every one of them that fits the cluster, with the cluster's names. One that is wrong for every
// cluster is an error.
Result<std::vector<Scenario>> load_scenarios(const Cluster& cluster,
                                             const std::vector<std::filesystem::path>& files,
                                             std::vector<Misfit>* misfits = nullptr);
// Does both.
Result<std::vector<Scenario>> load_scenarios_for(const Cluster& cluster,
                                                 const std::filesystem::path& given,
                                                 std::vector<Misfit>* misfits = nullptr);

// Takes out those that upload, if the cluster file has no login. Only for lists: a run may still try,
// since a service can be open to everybody, and ends at its baseline if it is not.
void set_aside_without_login(const Cluster& cluster, std::vector<Scenario>& scenarios,
                             std::vector<Misfit>& misfits);

}  // namespace ernstfall
