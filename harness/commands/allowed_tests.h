// allowed_tests: what a command may run that cuts nobody off unless it is asked to.
#pragma once

#include "harness/commands/launch/scenario_check.h"

namespace ernstfall {

// The faults that are `named`, by name or file, or else those that `nights.faults` allows. `folder`
// is that of --scenarios. Errc::usage: a name is unknown, or faults are allowed and none fits.
Result<std::vector<Scenario>> allowed_faults(const Cluster& cluster, const std::string& folder,
                                             const Argv& named);
// None: the cluster has no standby, or its owner wants no rehearsal and has not named it.
Result<std::optional<Scenario>> allowed_rehearsal(const Cluster& cluster,
                                                  const std::filesystem::path& cluster_file,
                                                  const Argv& named);

}  // namespace ernstfall
