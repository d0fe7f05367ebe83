// measurements: the searches and ramps that a cluster still lacks.
#pragma once

#include "harness/analysis/limits/searches.h"

namespace ernstfall {

struct Measurement {
  Scenario scenario;
  bool suits_twin = false;
  std::string resumes = {};  // the folder of a search that was stopped
};

// After add_searches(). Also names their commands in `report`. `scenarios` fit the cluster, and
// `options` select it on a command line.
std::vector<Measurement> missing_measurements(LimitsReport& report, const Cluster& cluster,
                                              const std::vector<PastSearch>& past,
                                              const std::vector<Scenario>& scenarios,
                                              const Argv& options);

}  // namespace ernstfall
