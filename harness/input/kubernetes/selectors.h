// selectors: Kubernetes' rules for matching labels, nodes and taints.
#pragma once

#include "harness/foundation/core/json.h"

namespace ernstfall {

// A LabelSelector; one that is missing or empty matches everything.
bool matches_labels(const Json& selector, const Json& object);
// A NodeSelector, as in a required node affinity; one that is missing matches every node.
bool matches_node(const Json& selector, const Json& node);
bool tolerates(const Json& pod, const Json& taint);
// "500m" is 0.5 and "1Ki" is 1024; 0 if it is no quantity.
double kubernetes_quantity(const Json& value);

}  // namespace ernstfall
