// step_script: the one script that the owner runs for a step. It calls those of the nodes over SSH. Pure.
#pragma once

#include "harness/remedy/steps.h"

namespace ernstfall {

inline constexpr const char* kStepScriptFile = "step.sh";

// `program` is this one, by which the nodes of a lab are reached.
std::string step_script(const Step& step, const Cluster& cluster, const std::string& program);

}  // namespace ernstfall
