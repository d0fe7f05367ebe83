// validate_files: says what is wrong in cluster, scenario and topology files. Reaches no node.
#pragma once

#include "harness/commands/launch/cluster_option.h"
#include "harness/foundation/core/exit_code.h"

namespace ernstfall {

struct ValidateRequest {
  std::vector<std::string> files;
  ClusterOption cluster;
  std::string as;
  bool json = false;
};

Result<ExitCode> validate_files(const ValidateRequest& options);

}  // namespace ernstfall
