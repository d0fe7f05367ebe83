// pod_fields: which parts of a pod's specification a trial does not try. Pure.
#pragma once

#include "harness/foundation/core/json.h"
#include "harness/foundation/core/text.h"

namespace ernstfall::trial {

// Paths such as "lifecycle" or "resources.limits.cpu". What only the scheduler or the node has to
// accept is left out while the running pod has the same, and so proves it.
Argv untried_fields(const nlohmann::json& pod, const nlohmann::json& running);

}  // namespace ernstfall::trial
