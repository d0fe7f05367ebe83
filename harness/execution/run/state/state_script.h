// state_script: state.sh's output for a node.
#pragma once

#include <map>
#include <string>

#include "harness/execution/run/state/cluster_state.h"

namespace ernstfall {

// Replaces the state of a unit that is not active yet in section "units".
constexpr std::string_view kStartingUnit = "starting";
// Begins the section "kubernetes" if the API hangs or refuses; " in time" or ": REASON" follows.
constexpr std::string_view kSilentApi = "the API does not answer";
constexpr const char* kIfOnlySlow =
    "; if the node is only slow, raise time_scale in the cluster file";

std::string_view depth_name(StateDepth depth);

// Section -> its lines: "mounts", "units", "marks" (whatever is ours), "sysctls" ... Without
// counters, times or what the kernel sizes anew at each boot, so that an unchanged node gives the
// same lines.
std::map<std::string, std::string> state_sections(const std::string& answer);

}  // namespace ernstfall
