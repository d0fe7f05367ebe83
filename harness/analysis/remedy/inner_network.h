// inner_network: each node's address in the network that DRBD or Kubernetes uses. Pure.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ernstfall {

struct NodeRoutes {
  std::string addresses = {};   // what `ip -o address` prints
  std::string to_primary = {};  // `ip -o route get`, for the Primary's address in that network
};

// The first of `members` that `ip -o address` lists.
std::optional<std::string> own_address_among(const std::string& addresses,
                                             const std::vector<std::string>& members);
// Node -> address. A node is in the network if it has one of `members`, or reaches the Primary's
// without a router. Empty unless all are: a cable between the two with data leads to no third node.
std::map<std::string, std::string> addresses_in_network(
    const std::map<std::string, NodeRoutes>& nodes, const std::vector<std::string>& members);

}  // namespace ernstfall
