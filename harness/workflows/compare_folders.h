// compare_folders: is a candidate at least as good as its base?
#pragma once

#include "harness/core/exit_code.h"
#include "harness/workflows/output.h"
#include "reports/analysis/compare/sides.h"

namespace ernstfall {

struct CompareRequest {
  std::vector<std::string> sides;  // BASE CANDIDATE
  std::vector<std::string> base;
  std::vector<std::string> candidate;
  CompareSettings settings;
  Output output;
};

Result<ExitCode> compare_folders(CompareRequest arguments);

}  // namespace ernstfall
