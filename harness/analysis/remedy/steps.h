// steps: remedies fitted to one cluster: which apply, their scripts for each node, and the cluster
// file afterwards. The owner takes these scripts home, and a twin runs its own. Pure.
#pragma once

#include "harness/analysis/remedy/remedy.h"
#include "harness/analysis/remedy/variables.h"

namespace ernstfall {

inline constexpr std::string_view kScriptHead = "#!/bin/sh\n# A step of `ernstfall plan`.";

inline constexpr const char* kStepScriptFile = "step.sh";
inline constexpr const char* kStepClusterFile = "cluster.yaml";
// In place of an entry's address: wherever DNS leads the service's name.
inline constexpr const char* kEntryByName = "dns";

// Begins the version of a remedy that is not shipped, which `check` cannot compare with anything.
inline constexpr const char* kOwnVersion = "own-";

// Called as `sh FILE apply|undo|check`, as root on its node.
struct StepScript {
  std::string node;
  std::string file;  // "2-prod-member.sh"
  std::string text;
  std::map<std::string, std::string> copies = {};  // in a twin: path -> the node that has the file
  std::map<std::string, std::string> keys =
      {};  // before `apply`: path -> the other node that has made it
  bool installs = false;
  std::vector<std::string> opens = {};
};

struct Step {
  Remedy remedy;                   // with only the parts that apply, and with what those add to it
  std::vector<std::string> lacks;  // variables that the cluster has nothing for; then no scripts
  std::vector<std::string> excluded_by;  // those of `unless` that it has
  std::vector<std::string> unset;        // variables that the owner has yet to set
  std::vector<StepScript> scripts;
  std::optional<StepScript> pause_service;

  bool fits() const { return lacks.empty() && excluded_by.empty(); }
  std::vector<StepScript> all_scripts() const;  // with pause_service
};

Step fit_remedy(const Remedy& whole, const Remedies& remedies, const Variables& variables);

// The one script that the owner runs for a step, which calls those of the nodes over SSH.
// `cluster` is the one before any step of the plan. `program` is this one, which proves the step.
std::string step_script(const Step& step, const Cluster& cluster, const Variables& variables,
                        const std::string& program);

Cluster cluster_after(const Remedy& remedy, Cluster cluster, const Variables& variables);
// Whether the cluster file has the roles that the remedy would add, and any runbook for the usual one.
bool is_in_cluster_file(const Remedy& remedy, const Cluster& cluster, const Variables& variables);

// Those in `only` (empty: all) with what they need, and none of `without`. Errc::usage for an
// unknown name.
Result<std::vector<std::string>> choose_remedies(const Remedies& remedies,
                                                 const std::vector<std::string>& only,
                                                 const std::vector<std::string>& without);

}  // namespace ernstfall
