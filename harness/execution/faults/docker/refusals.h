// refusals: which faults a node in Docker can have.
#pragma once

#include "harness/execution/faults/fault.h"

namespace ernstfall::faults {

// Errc::refused, with the reason, unless the fault is known to work and to stay inside the container.
Status check_fits_docker(const FaultRequest& fault);

}  // namespace ernstfall::faults
