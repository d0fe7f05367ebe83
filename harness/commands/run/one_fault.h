// one_fault: a fault as it is named on a command line.
#pragma once

#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "harness/foundation/core/result.h"

namespace ernstfall {

struct FaultOptions {
  std::string fault;
  std::string on;
  std::vector<std::string> with;  // NAME=VALUE
  std::string hold;
};

// As it stands in a scenario file, which is where names, parameters and units are checked. Errc::usage
// for a parameter without a value.
Result<nlohmann::ordered_json> fault_of(const FaultOptions& options);

}  // namespace ernstfall
