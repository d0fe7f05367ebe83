// check_cluster: finds what is wrong with a cluster before anything breaks. Only reads.
#pragma once

#include "harness/commands/launch/cluster_option.h"
#include "harness/commands/output.h"
#include "harness/foundation/core/exit_code.h"

namespace ernstfall {

struct CheckRequest {
  ClusterOption cluster;
  std::string runs = "runs";
  std::vector<std::string> rules;
  std::string purpose;
  std::vector<std::string> to;
  std::optional<Nanos> wait;
  Output output;
};

Result<ExitCode> check_and_print(const CheckRequest& arguments);

}  // namespace ernstfall
