// record_run: makes one run on a lab, and leaves its verdict and report to `ernstfall report`.
#pragma once

#include "harness/core/exit_code.h"
#include "harness/workflows/one_run.h"

namespace ernstfall {

struct RecordRequest : RunRequest {
  std::string scenario;
};
Result<ExitCode> record_run(const RecordRequest& request);

}  // namespace ernstfall
