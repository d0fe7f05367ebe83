// list_scenarios: all scenarios, and which of them a cluster can run at what cost.
#pragma once

#include <filesystem>

#include "harness/commands/cli/command.h"
#include "harness/commands/launch/cluster_option.h"

namespace ernstfall::cli {

// A file that is wrong is named on stderr, and the others are listed.
Status list_scenarios(bool json, Context& context);
// Errc::usage when none fits.
Status list_scenarios_for(const ClusterOption& cluster, const std::filesystem::path& runs,
                          bool json);

}  // namespace ernstfall::cli
