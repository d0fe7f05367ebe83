// objects: a member that is missing or has another type reads as empty.
#include "harness/kubernetes/objects.h"

#include <algorithm>

#include "harness/cluster/node_names.h"
#include "harness/core/lists.h"
#include "harness/core/units.h"

namespace ernstfall {

using nlohmann::json;

std::string kubernetes_condition(const json& object, std::string_view type) {
  for (const json& condition : json_at(object, {"status", "conditions"}))
    if (json_text_at(condition, {"type"}) == type) return json_text_at(condition, {"status"});
  return "Unknown";
}

std::string own_node_name(const Cluster& cluster, const std::string& name, const json& addresses) {
  if (cluster.find_node(name) != nullptr) return name;
  for (const Node& node : cluster.nodes) {
    const std::vector<std::string> own = node.addresses();
    for (const json& address : addresses)
      if (contains(own, json_text_at(address, {"address"}))) return node.name;
  }
  std::vector<std::string> names = pluck(cluster.nodes, &Node::name);
  const std::string own = own_name(names, name);
  return own.empty() ? name : own;
}

std::vector<std::string> nodes_with_api_key(const Cluster& cluster) {
  std::vector<std::string> control;
  std::vector<std::string> all;
  for (const Node& node : cluster.nodes) {
    all.push_back(node.name);
    if (node.has_role("control")) control.push_back(node.name);
  }
  return control.empty() ? all : control;
}

bool serves_users(const Cluster& cluster, const json& pod) {
  return cluster.serves_from_pods() && selects(*cluster.service->pods, pod);
}

bool selects(const PodSelection& selection, const json& pod) {
  if (json_text_at(pod, {"metadata", "namespace"}) != selection.name_space) return false;
  const std::vector<std::string> wanted = split(selection.selector, ',');
  return std::ranges::all_of(wanted, [&pod](const std::string& one) {
    const std::size_t equals = one.find('=');
    return json_text_at(pod, {"metadata", "labels", one.substr(0, equals).c_str()}) ==
           one.substr(equals + 1);
  });
}

std::optional<std::uint64_t> kubernetes_bytes(const std::string& quantity) {
  const auto bytes = parse_bytes(quantity + "B");
  return bytes ? std::optional(*bytes) : std::nullopt;
}

}  // namespace ernstfall
