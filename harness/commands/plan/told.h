// told: what the real nodes add to the variables of a plan. Only reads.
#pragma once

#include "harness/analysis/remedy/variables.h"
#include "harness/commands/plan/plan.h"
#include "harness/execution/inject/executor.h"
#include "harness/execution/path/path.h"

namespace ernstfall {

// Fails if the Primary does not answer.
Result<ToldByNodes> ask_for_variables(const PlanSubject& subject, const NodeSet& nodes,
                                      const UserPath& path, const std::stop_token& stop);

}  // namespace ernstfall
