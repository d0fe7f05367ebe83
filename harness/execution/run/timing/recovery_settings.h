// recovery_settings: reads the node settings that determine recovery time: start and restart limits
// of the scenario's units, and Kubernetes' timeouts. DRBD's options are already in the nodes'
// initial state.
#pragma once

#include <map>
#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/execution/inject/executor.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// The unit that a fault names or, if it hits processes, those of the service.
Argv units_hit(const FaultStep& step, const Cluster& cluster);
// Node -> units that the scenario's faults and steps name there.
std::map<std::string, std::set<std::string>> units_of(const Cluster& cluster,
                                                      const Scenario& scenario);
// Lines "unit NAME KEY=VALUE" and "kubernetes FLAG=VALUE" as keys of kinds::kSettings.
void take_settings(const std::string& node, const std::string& out,
                   std::map<std::string, std::string>& settings);
// Queries each relevant node once, before watching starts. Best effort: an unreported setting takes
// its default and is labelled as such.
std::map<std::string, std::string> read_settings(const NodeSet& nodes, const Scenario& scenario,
                                                 const std::set<std::string>& kubernetes,
                                                 Deadline deadline, const std::stop_token& stop);

}  // namespace ernstfall
