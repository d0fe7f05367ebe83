// container: container operations beyond those in machine.h.
#pragma once

#include <stop_token>
#include <string>

#include "harness/foundation/core/result.h"

namespace ernstfall {

// An error gives the reason and the command that fixes it.
Status containers_work(const std::stop_token& stop);
// Removes the control groups of stopped machines.
void remove_container_groups(const std::string& lab);

}  // namespace ernstfall
