// one_fault: options to a step.
#include "harness/commands/run/one_fault.h"

namespace ernstfall {

Result<nlohmann::ordered_json> fault_of(const FaultOptions& options) {
  nlohmann::ordered_json fault{
      {"fault", options.fault}, {"on", options.on}, {"hold", options.hold}};
  for (const std::string& pair : options.with) {
    const std::size_t equals = pair.find('=');
    if (equals == std::string::npos || equals == 0)
      return fail(Errc::usage, "--with {}: expected NAME=VALUE", pair);
    fault["with"][pair.substr(0, equals)] = pair.substr(equals + 1);
  }
  return fault;
}

}  // namespace ernstfall
