// proof: whether a run is evidence for a scenario on the cluster as it is today. `night` and
// `assess` both use this, so they count each other's runs.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "harness/scenario/scenario.h"
#include "reports/analysis/archive/results.h"

namespace ernstfall {

using Versions = std::map<std::string, std::string>;  // "drbd@prod": "8.4.11"

Versions versions_of_run(const RunSummary& run);
// Ignores versions that only one side has: a node may have been down.
std::vector<SettingChange> versions_that_differ(const Versions& before, const Versions& now);
// From the newest run that recorded any.
Versions newest_versions(const std::vector<RunSummary>& past);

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
