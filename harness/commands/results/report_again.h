// report_again: renders stored runs again, or judges one again from its history.
#pragma once

#include "harness/commands/output.h"
#include "harness/foundation/core/exit_code.h"

namespace ernstfall {

struct ReportRequest {
  std::vector<std::string> runs = {"runs/latest"};
  std::string folder;  // for an overview
  Output output;       // without a format, the files are written as well
};

Status report_again(const ReportRequest& arguments);

struct RecheckRequest {
  std::string run = "runs/latest";
  bool json = false;
};

// Also says what differs from the stored result.
Result<ExitCode> recheck_run(const RecheckRequest& arguments);

}  // namespace ernstfall
