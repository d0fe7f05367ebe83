// own_addresses: of all that nodes have on their interfaces, the addresses by which they reach each other. Faults of the
// network cut a node off from these; a bridge of its containers, its own DNS or an address that moves is none of them.
// Pure: no I/O.
#pragma once

#include "harness/analysis/init/survey.h"

namespace ernstfall {

// One list per node, in the same order.
std::vector<std::vector<std::string>> own_addresses(const std::vector<SurveyedNode>& nodes);

}  // namespace ernstfall
