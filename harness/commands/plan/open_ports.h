// open_ports: which TCP ports of a cluster's nodes answer this machine.
#pragma once

#include <set>

#include "harness/execution/inject/executor.h"

namespace ernstfall {

using OpenPorts = std::set<std::pair<std::uint16_t, std::string>>;  // port and address

// No scan: it tries `service_port`, and those that the node itself names.
Result<OpenPorts> open_ports(const NodeSet& nodes, const Node& node, std::uint16_t service_port,
                             const std::stop_token& stop);

}  // namespace ernstfall
