// none_fits: the error for "nothing to run", with the reason.
#pragma once

#include <string>
#include <vector>

#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// Errc::usage. `fitting`: the scenarios that fit the cluster, none of which is `wanted`
// ("has the tag \"nightly\""). Without any: the reason of the one that comes nearest.
Error none_fits(const Cluster& cluster, const std::vector<Scenario>& fitting,
                const std::string& scenarios, const std::string& wanted);

// Errc::usage: an outcome is accepted of a scenario that is neither in this folder nor among those
// that came along.
Status check_accepted_scenarios(const Cluster& cluster, const std::string& scenarios);

}  // namespace ernstfall
