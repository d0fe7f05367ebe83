// objects: reads nodes and pods of the Kubernetes API, and matches them with the cluster file.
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
// The nodes that may hold API credentials: the control nodes, or all if none has that role.
std::vector<std::string> nodes_with_api_key(const Cluster& cluster);
bool selects(const PodSelection& selection, const nlohmann::json& pod);
// Whether a pod is one of those that answer users.
bool serves_users(const Cluster& cluster, const nlohmann::json& pod);

std::optional<std::uint64_t> kubernetes_bytes(
    const std::string& quantity);  // "512Mi", "1G", "1024"

}  // namespace ernstfall
