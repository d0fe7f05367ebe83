// inner_network: reads what `ip` prints.
#include "harness/analysis/remedy/inner_network.h"

#include "harness/analysis/remedy/variables.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

// "10.8.0.11 dev wg0 src 10.8.0.13 uid 0"
std::optional<std::string> source_of_direct_route(const std::string& route) {
  const std::vector<std::string> words = words_of(std::string(trim(route)));
  const auto source = std::ranges::find(words, "src");
  if (contains(words, "via") || words.end() - source < 2 || !is_ip_address(source[1]))
    return std::nullopt;
  return source[1];
}

}  // namespace

std::optional<std::string> own_address_among(const std::string& addresses,
                                             const std::vector<std::string>& members) {
  for (const std::string& member : members)
    for (const std::string& line : split(addresses, '\n'))
      if (const auto words = words_of(line);
          words.size() > 3 && split(words[3], '/').front() == member && is_ip_address(member))
        return member;
  return std::nullopt;
}

std::map<std::string, std::string> addresses_in_network(
    const std::map<std::string, NodeRoutes>& nodes, const std::vector<std::string>& members) {
  std::map<std::string, std::string> found;
  std::vector<std::string> taken;
  for (const auto& [node, routes] : nodes) {
    std::optional<std::string> address = own_address_among(routes.addresses, members);
    if (!address) address = source_of_direct_route(routes.to_primary);
    // Replication through a local proxy gives every node the same address.
    if (!address || contains(taken, *address)) return {};
    taken.push_back(*address);
    found[node] = *address;
  }
  return found;
}

}  // namespace ernstfall
