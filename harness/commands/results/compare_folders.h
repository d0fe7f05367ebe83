// compare_folders: is a candidate at least as good as its base?
#pragma once

#include "harness/analysis/compare/sides.h"
#include "harness/commands/output.h"
#include "harness/foundation/core/exit_code.h"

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
