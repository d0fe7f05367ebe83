// allowed_tests: what a command may run that cuts nobody off unless it is asked to.
#pragma once

#include "harness/commands/launch/scenario_check.h"

namespace ernstfall {

struct NamedFaults {
  std::vector<Scenario> scenarios = {};
  // Those that only the word `nightly` has named. One that cannot run now is left out with a note.
  Argv of_nights = {};
};
// The faults that --scenario has `named`: by name, by file, or as `nightly` for those that
// `nights.scenarios` chooses. `folder` is that of --scenarios. Errc::usage: a name is unknown, or
// its scenario cannot run here.
Result<NamedFaults> named_faults(const Cluster& cluster, const std::string& folder, Argv named);

// None: the shipped one does not fit the cluster, or its owner wants no rehearsal and has not named
// it. Errors as of fitted_rehearsal().
Result<std::optional<Scenario>> allowed_rehearsal(const Cluster& cluster,
                                                  const std::filesystem::path& cluster_file,
                                                  const Argv& named);

}  // namespace ernstfall
