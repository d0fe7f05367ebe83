// precompiled_unity: our own headers that most unity groups include. A file-by-file build leaves them
// out, so that it notices a missing include and recompiles little.
#pragma once

#include "harness/analysis/check/lint.h"
#include "harness/analysis/run/run_report.h"
#include "harness/analysis/verdict/run_facts.h"
#include "harness/execution/faults/fault.h"
#include "harness/execution/inject/journal.h"
#include "harness/execution/inject/world.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall::precompiled {

// Never called. Copying and moving a large struct instantiates the templates of all its members.
template <typename T>
Result<T> use_type() {
  std::vector<T> list(1);
  list.push_back(list.front());
  list.push_back(T());
  std::optional<T> value = list.back();
  list = std::vector<T>(list);
  if (!value) return fail(Errc::internal, "unused");
  return std::move(*value);
}
template <typename... Types>
bool use_types() {
  return (use_type<Types>().has_value() && ...);
}
inline bool use_own_types() {
  return use_types<std::string, Argv, Json, Text, Cluster, Scenario, FaultPlan, RunReport,
                   LintReport>();
}

}  // namespace ernstfall::precompiled
