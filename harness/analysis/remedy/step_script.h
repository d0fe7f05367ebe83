// step_script: the one script that the owner runs for a step. It calls those of the nodes over SSH. Pure.
#pragma once

#include "harness/analysis/remedy/steps.h"

namespace ernstfall {

inline constexpr const char* kStepScriptFile = "step.sh";

inline constexpr const char* kStepClusterFile = "cluster.yaml";
// In place of an entry's address: wherever DNS leads the service's name.
inline constexpr const char* kEntryByName = "dns";

// `cluster` is the one before any step of the plan. `program` is this one, which proves the step.
std::string step_script(const Step& step, const Cluster& cluster, const Variables& variables,
                        const std::string& program);

}  // namespace ernstfall
