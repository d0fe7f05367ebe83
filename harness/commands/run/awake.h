// awake: keeps this machine from going to sleep or shutting down while a fault may be in effect.
#pragma once

#include <memory>

#include "harness/foundation/process/process.h"

namespace ernstfall {

// Until it is destroyed, or this process is gone. nullptr: this machine does not run systemd, or
// refuses the lock, which prints a warning.
std::unique_ptr<LocalProcess> stay_awake();

}  // namespace ernstfall
