// new_scenario: writes a commented scenario file for a cluster.
#pragma once

#include "harness/commands/launch/cluster_option.h"
#include "harness/commands/run/one_fault.h"

namespace ernstfall {

struct NewScenario {
  ClusterOption cluster;
  FaultOptions fault;
  std::string title;
  std::string allowed;  // for how long users may be cut off
  std::string output;
};

// On a terminal it asks for what is missing.
Status write_new_scenario(NewScenario wanted);

}  // namespace ernstfall
