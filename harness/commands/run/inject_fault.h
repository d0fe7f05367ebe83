// inject_fault: one fault by the whole protocol, without probes and load.
#pragma once

#include "harness/commands/run/one_fault.h"
#include "harness/commands/run/one_run.h"

namespace ernstfall {

struct InjectRequest : RunRequest {
  FaultOptions fault{.fault = {}, .on = {}, .with = {}, .hold = "10s"};
};

Result<ExitCode> inject_fault(const InjectRequest& options);

}  // namespace ernstfall
