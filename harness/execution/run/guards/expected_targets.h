// expected_targets: a fault never hits another machine than the user expects. Pure.
#pragma once

#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// For a fitted scenario. Errc::unreachable if the move has turned one of its faults against another
// machine, unless the user has named today's Primary.
Status check_expected_targets(const Scenario& scenario, const Cluster& cluster,
                              const std::string& named_primary);

}  // namespace ernstfall
