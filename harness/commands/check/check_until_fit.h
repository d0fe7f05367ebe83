// check_until_fit: what `check` does, for every command that needs a fit cluster.
#pragma once

#include "harness/analysis/check/lint.h"
#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/exit_code.h"

namespace ernstfall {

// Reads the facts, for seconds, and judges them. With `for_upgrade`, the verdict says whether the
// cluster may be touched now.
LintReport check_cluster_now(const NodeSet& nodes, const LintChoice& choice,
                             const std::stop_token& stop);
// Asks the nodes, again and again for up to `wait` while something is wrong.
Result<LintReport> check_until_fit(const Cluster& cluster, const LintChoice& choice, Nanos wait,
                                   const std::stop_token& stop, const World& world = real_world());
ExitCode exit_code_for(const LintReport& report);

}  // namespace ernstfall
