// told: what the real nodes add to the variables of a plan. Only reads.
#pragma once

#include "harness/inject/executor.h"
#include "harness/path/path.h"
#include "harness/remedy/variables.h"
#include "harness/workflows/plan/plan.h"

namespace ernstfall {

// Fails if the Primary does not answer.
Result<ToldByNodes> ask_for_variables(const PlanSubject& subject, const NodeSet& nodes,
                                      const UserPath& path, const std::stop_token& stop);

}  // namespace ernstfall
