// qmp: sends a command to a running virtual machine's monitor.
#pragma once

#include <filesystem>
#include <functional>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/core/json_fwd.h"
#include "harness/foundation/core/result.h"

namespace ernstfall {

// Waits for the socket as long as `alive` returns true. A null `request` only waits for the monitor.
// A human monitor command has no status, so any output of it is an Error.
Status ask_monitor(const std::filesystem::path& socket, const std::function<bool()>& alive,
                   const nlohmann::json& request, Deadline deadline, const std::stop_token& stop);

}  // namespace ernstfall
