// step_facts: what a node has recorded about the steps of `plan`, and whether that is still so.
#pragma once

#include "harness/foundation/core/answers.h"

namespace ernstfall {

struct StepFinding {
  enum class Kind { outdated, changed, broken, unknown };
  Kind kind = Kind::unknown;
  std::string step;
  std::string detail;  // the file, or the reason
};

// From the section `steps`, whose lines are "STEP SCRIPT version|changed|broken|unknown DETAIL".
// Versions are held against those of the shipped remedies.
Result<std::vector<StepFinding>> step_findings(const Answers& answers);

}  // namespace ernstfall
