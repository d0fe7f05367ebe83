// run_scenarios: runs scenarios one after the other and reports each, or resumes a suite.
#pragma once

#include "harness/commands/run/one_run.h"

namespace ernstfall {

struct ScenariosRequest : RunRequest {
  std::vector<std::string> files;  // or names of scenarios
  std::string repeat;
  std::string resume;           // a suite folder
  bool only_rehearses = false;  // the command has promised to cut nobody off
};

Result<ExitCode> run_scenarios(const ScenariosRequest& options);

}  // namespace ernstfall
