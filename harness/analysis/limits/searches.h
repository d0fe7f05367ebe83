// searches: the limits that threshold searches have found.
#pragma once

#include "harness/analysis/limits/limits.h"
#include "harness/analysis/table/past_threshold.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

struct PastSearch {
  PastThreshold result;
  Scenario scenario;  // fitted to the cluster, or to its twin
  bool is_from_twin = false;
};

bool is_search_for(const Scenario& scenario, const Limit& row);
bool is_search_for(const PastSearch& search, const Limit& row);
bool spares_kubelet(const Scenario& search,
                    const Limit& row);  // its levels count from the kubelet's limit
FileKind largest_kind(const Scenario& search);
// A twin has the cluster's volume and line, but not its machines.
bool carries_over_from_twin(Resource resource);

// Of each kind of file, the last finished search in `past` counts.
void add_searches(std::vector<Limit>& limits, const std::vector<PastSearch>& past);

}  // namespace ernstfall
