// check_cluster_file: what `check` does, for other commands.
#pragma once

#include "harness/cli/base/cluster_option.h"
#include "harness/core/exit_code.h"
#include "harness/lint/lint.h"

namespace ernstfall::cli {

// Asks the nodes, again and again for up to `wait` while something is wrong.
Result<LintReport> check_until_fit(const Cluster& cluster, const LintChoice& choice, Nanos wait,
                                   const std::stop_token& stop, const World& world = real_world());
// The whole command, with its default options.
Result<ExitCode> check_and_print(const ClusterOption& cluster, Language language);

}  // namespace ernstfall::cli
