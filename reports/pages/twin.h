// twin: how a lab differs from the cluster it copies.
#pragma once

#include <map>

#include "harness/input/cluster/cluster.h"
#include "reports/document.h"

namespace ernstfall {

// `versions`: those of the lab's nodes.
Section twin_section(const TwinOf& twin, const std::map<std::string, std::string>& versions);

}  // namespace ernstfall
