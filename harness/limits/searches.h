// searches: the limits that threshold searches have found, and the commands for those that are missing.
#pragma once

#include "harness/limits/limits.h"
#include "harness/scenario/scenario.h"
#include "reports/analysis/archive/results.h"

namespace ernstfall {

struct PastSearch {
  PastThreshold result;
  Scenario scenario;  // fitted to the cluster
};

// `past` has the oldest first. `scenarios` fit the cluster, and `options` select it on a command line.
void add_searches(std::vector<Limit>& limits, const std::vector<PastSearch>& past,
                  const std::vector<Scenario>& scenarios, const Argv& options);

}  // namespace ernstfall
