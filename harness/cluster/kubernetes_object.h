// kubernetes_object: what the API of Kubernetes says of a node or a pod, in the words of the cluster file.
// Pure: no I/O.
#pragma once

#include "harness/cluster/cluster.h"
#include "harness/core/json.h"

namespace ernstfall {

// "True", "False" or "Unknown".
std::string kubernetes_condition(const nlohmann::json& object, std::string_view type);
// Kubernetes may call a node by another name than its owner does; `addresses` are the API's.
std::string own_node_name(const Cluster& cluster, const std::string& name,
                          const nlohmann::json& addresses);
// Who may have a key for the API: the control nodes, or any where none is named so.
std::vector<std::string> nodes_with_api_key(const Cluster& cluster);
// Whether a pod is one of those that answer users.
bool serves_users(const Cluster& cluster, const nlohmann::json& pod);

}  // namespace ernstfall
