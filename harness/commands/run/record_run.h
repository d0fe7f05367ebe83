// record_run: makes one run on a lab, and leaves its verdict and report to `ernstfall report`.
#pragma once

#include "harness/commands/run/one_run.h"
#include "harness/foundation/core/exit_code.h"

namespace ernstfall {

struct RecordRequest : RunRequest {
  std::string scenario;
};
Result<ExitCode> record_run(const RecordRequest& request);

}  // namespace ernstfall
