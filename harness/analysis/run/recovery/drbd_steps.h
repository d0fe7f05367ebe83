// drbd_steps: recovery steps proven by DRBD's own events.
#pragma once

#include "harness/analysis/run/recovery/steps.h"

namespace ernstfall {

// Every copy is current again. Unlike step::kRedundant, it does not wait for Kubernetes' nodes.
FoundStep replicas_whole_again(const StepSearch& search);

}  // namespace ernstfall
