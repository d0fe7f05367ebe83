// proof: whether a run is evidence for a scenario on the cluster as it is today. Every command
// that counts earlier runs asks here.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "harness/analysis/archive/results.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

using Versions = std::map<std::string, std::string>;  // "drbd@prod": "8.4.11"

Versions versions_of_run(const RunSummary& run);
// Ignores versions that only one side has: a node may have been down.
std::vector<SettingChange> versions_that_differ(const Versions& before, const Versions& now);
// From the newest run that recorded any.
Versions newest_versions(const std::vector<RunSummary>& past);

// Whether a run that recorded `environment` was made of the scenario as it is now.
class SameScenario {
 public:
  explicit SameScenario(const Scenario& scenario)
      : name_(scenario.name), words_(scenario_environment(scenario_once(scenario))) {}

  bool operator()(const std::string& name, const Environment& environment) const {
    return name == name_ && scenario_part(environment) == words_;
  }

 private:
  std::string name_;
  Environment words_;
};

// Matches a cluster's runs to a scenario. Not counted: inconclusive or aborted runs; changed
// scenario wording or limits; other versions on the nodes.
class Proofs {
 public:
  Proofs(const std::vector<RunSummary>& past, const Versions& today) : past_(past), today_(today) {}

  // The oldest first.
  std::vector<const RunSummary*> of(const Scenario& scenario) const;

 private:
  const std::vector<RunSummary>& past_;
  const Versions& today_;
};

}  // namespace ernstfall
