// new_addresses: by a node's own interfaces if it answers, and otherwise by Kubernetes.
#include <algorithm>

#include "harness/analysis/check/outage_state.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/node_names.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall {
namespace new_address {
namespace {

Argv internal_addresses(const Json& node) {
  Argv found;
  for (const Json& one : json_at(node, {"status", "addresses"}))
    if (json_text_at(one, {"type"}) == "InternalIP")
      found.push_back(json_text_at(one, {"address"}));
  return found;
}

// Where a node that answers differs too, Kubernetes merely uses another network.
std::vector<outage::NewAddress> by_kubernetes(const ClusterFacts& facts, const K8sFacts& api) {
  std::vector<outage::NewAddress> found;
  for (const Json& listed : api.items("nodes")) {
    const Node* const node = facts.cluster.find_node(own_node_name(facts.cluster, listed));
    const Argv now = internal_addresses(listed);
    if (node == nullptr || now.empty() || !is_ip_address(node->address) ||
        std::ranges::any_of(now,
                            [node](const auto& one) { return contains(node->addresses(), one); }))
      continue;
    const NodeFacts* const host = facts.find(node->name);
    if (host == nullptr || !host->is_silent()) return {};
    if (!contains(facts.switched_off, node->name) && !facts.is_locked_out_of(node->name))
      found.push_back({node->name, join(now, ", "), node->address});
  }
  return found;
}

// `on prod { address ipv4 192.0.2.11:7789; }`; empty if the files say it in another way.
std::string address_in_files(const DrbdFacts& drbd) {
  const auto own_word = drbd.word("name");
  const std::string host = own_word ? *own_word : drbd.node;
  for (const DrbdOption& option : drbd.config.value_or(DrbdOptions()).all) {
    const Argv block = words_of(replace_all(option.block(), "\"", ""));
    if (option.key != "address" || block.empty() || block.front() != "on" ||
        own_name(block, host).empty() || option.value.empty())
      continue;
    const std::string place = words_of(option.value).back();
    return replace_all(replace_all(place.substr(0, place.rfind(':')), "[", ""), "]", "");
  }
  return {};
}

std::optional<outage::NewAddress> by_own_word(const DrbdFacts& drbd) {
  const std::string wanted = address_in_files(drbd);
  // add_member() notes that as a gap.
  if (!drbd.lines("addresses")) return std::nullopt;
  Argv own = *drbd.lines("addresses");
  const bool is_connected =
      drbd.state && std::ranges::any_of(drbd.state->connections, [](const auto& one) {
        return one.second.connection == "Connected";
      });
  if (is_connected || !is_ip_address(wanted) || wanted == "0.0.0.0" || wanted == "::" ||
      contains(own, wanted))
    return std::nullopt;
  const bool is_version_6 = wanted.find(':') != std::string::npos;
  std::erase_if(own, [is_version_6](const std::string& one) {
    return (one.find(':') != std::string::npos) != is_version_6 || one == "127.0.0.1" ||
           one == "::1" || one.starts_with("fe80:");
  });
  if (own.empty()) return std::nullopt;
  return outage::NewAddress{drbd.node, join(own, ", "), wanted, true};
}

}  // namespace
}  // namespace new_address

std::vector<outage::NewAddress> new_addresses(const ClusterFacts& facts) {
  std::vector<outage::NewAddress> found;
  if (const K8sFacts* api = facts.k8s_that_answers())
    found = new_address::by_kubernetes(facts, *api);
  for (const DrbdFacts& drbd : facts.drbd)
    if (const auto address = new_address::by_own_word(drbd)) found.push_back(*address);
  return found;
}

}  // namespace ernstfall
