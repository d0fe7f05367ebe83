// check_cluster_file: what `check` does, for other commands.
#pragma once

#include "harness/core/exit_code.h"
#include "harness/lang/language.h"
#include "harness/launch/cluster_option.h"

namespace ernstfall::cli {

// The whole command, with its default options.
Result<ExitCode> check_and_print(const ClusterOption& cluster, Language language);

}  // namespace ernstfall::cli
