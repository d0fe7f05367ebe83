// objects: reads nodes and pods of the Kubernetes API, and matches them with the cluster file.
// Pure: no I/O.
#pragma once

#include "harness/foundation/core/json.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// "True", "False" or "Unknown".
std::string kubernetes_condition(const nlohmann::json& object, std::string_view type);
bool is_ready(const nlohmann::json& node_or_pod);
bool is_control_node(const nlohmann::json& node);
std::string kubelet_version(const nlohmann::json& node);  // "v1.31.4+k3s1"
bool has_ended(const nlohmann::json& pod);
// By when a pod that was told to end should be gone: "2026-12-19T02:00:00Z"; empty for any other.
std::string gone_by(const nlohmann::json& pod);
// Kubernetes may call a node by another name than its owner does; `addresses` are the API's.
std::string own_node_name(const Cluster& cluster, const std::string& name,
                          const nlohmann::json& addresses);
std::string own_node_name(const Cluster& cluster, const nlohmann::json& node);
// The nodes that may hold API credentials: the control nodes, or all if none has that role.
std::vector<std::string> nodes_with_api_key(const Cluster& cluster);
bool selects(const PodSelection& selection, const nlohmann::json& pod);
// Whether a pod is one of those that answer users.
bool serves_users(const Cluster& cluster, const nlohmann::json& pod);
// The statuses of its containers that are not ready and have ended at least once.
std::vector<const nlohmann::json*> failing_containers(const nlohmann::json& pod);
// How the newest instance of such a container has ended, and the runtime's id for it.
const nlohmann::json& last_end_of(const nlohmann::json& status);
std::string id_of_last_end(const nlohmann::json& status);
// "deployment/cloud"; empty if it has none that can be named.
std::string controller_of(const nlohmann::json& pod);
// Seconds that a pod stays on a node that is NotReady; none: for ever.
std::optional<double> stays_for(const nlohmann::json& pod);
// Whether the step pod-follows-volume moves it.
bool follows_volume_label(const nlohmann::json& pod);
bool uses_cluster_dns(const nlohmann::json& pod);
std::vector<const nlohmann::json*> all_containers(const nlohmann::json& pod);
// The kubelet skips a volume that no container mounts, even if its source does not exist.
bool is_mounted_in(const nlohmann::json& pod_spec, const nlohmann::json& volume);
// When, on average, the probes notice a container that serves this long after its start.
Nanos until_ready(const nlohmann::json& container, Nanos serving);

// As containerd lists it: "opencloudeu/opencloud" is "docker.io/opencloudeu/opencloud:latest".
std::string full_image_name(std::string name);
std::optional<std::uint64_t> kubernetes_bytes(
    const std::string& quantity);  // "512Mi", "1G", "1024"

}  // namespace ernstfall
