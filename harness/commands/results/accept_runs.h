// accept_runs: prints the cluster file's entries that would accept some runs.
#pragma once

#include "harness/foundation/core/result.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {

struct AcceptRequest {
  std::vector<std::string> runs;
  std::string reason;
  std::string until;
};

Status print_acceptances(const AcceptRequest& arguments);

}  // namespace ernstfall
