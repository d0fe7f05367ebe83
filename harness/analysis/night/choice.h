// choice: which scenarios the owner wants at night, by `nights.scenarios` of the cluster file.
#pragma once

#include <string>
#include <vector>

#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

inline constexpr const char* kNightlyTag = "nightly";

struct NightChoice {
  std::vector<std::string> included;  // names or tags; none: those tagged nightly
  std::vector<std::string> excluded;

  // `in_turn`: there is a budget, so without `included` all scenarios take turns.
  bool takes(const Scenario& scenario, bool in_turn = false) const;
};

NightChoice night_choice(const Cluster& cluster);
bool has_name_or_tag(const Scenario& scenario, const std::string& word);

}  // namespace ernstfall
