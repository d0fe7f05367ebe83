// objects: a member that is missing or has another type reads as empty.
#include "harness/input/kubernetes/objects.h"

#include <algorithm>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/input/cluster/node_names.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {

using nlohmann::json;

std::string kubernetes_condition(const json& object, std::string_view type) {
  for (const json& condition : json_at(object, {"status", "conditions"}))
    if (json_text_at(condition, {"type"}) == type) return json_text_at(condition, {"status"});
  return "Unknown";
}

bool is_ready(const json& node_or_pod) {
  return kubernetes_condition(node_or_pod, "Ready") == "True";
}

bool is_control_node(const json& node) {
  const json& labels = json_at(node, {"metadata", "labels"});
  return labels.contains("node-role.kubernetes.io/control-plane") ||
         labels.contains("node-role.kubernetes.io/master");
}

std::string kubelet_version(const json& node) {
  return json_text_at(node, {"status", "nodeInfo", "kubeletVersion"});
}

bool has_ended(const json& pod) {
  return starts_with_any(json_text_at(pod, {"status", "phase"}), {"Succeeded", "Failed"});
}

std::string gone_by(const json& pod) {
  return json_text_at(pod, {"metadata", "deletionTimestamp"});
}

std::string own_node_name(const Cluster& cluster, const json& node) {
  return own_node_name(cluster, json_text_at(node, {"metadata", "name"}),
                       json_at(node, {"status", "addresses"}));
}

std::string own_node_name(const Cluster& cluster, const std::string& name, const json& addresses) {
  if (cluster.find_node(name) != nullptr) return name;
  if (const Node* node = find_by(cluster.nodes, &Node::address, name);
      node != nullptr && node->is_in_docker())
    return node->name;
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
  const Argv control = nodes_with_role(cluster, "control");
  return control.empty() ? pluck(cluster.nodes, &Node::name) : control;
}

bool serves_users(const Cluster& cluster, const json& pod) {
  return cluster.serves_from_pods() && selects(*cluster.service->pods, pod);
}

std::vector<const json*> failing_containers(const json& pod) {
  std::vector<const json*> failing;
  for (const char* list : {"initContainerStatuses", "containerStatuses"})
    for (const json& status : json_at(pod, {"status", list}))
      if (json_at(status, {"ready"}) != true && json_integer_at(status, {"restartCount"}) > 0)
        failing.push_back(&status);
  return failing;
}

const json& last_end_of(const json& status) {
  const json& now = json_at(status, {"state", "terminated"});
  return now.is_object() ? now : json_at(status, {"lastState", "terminated"});
}

std::string id_of_last_end(const json& status) {
  const std::string url = json_text_at(last_end_of(status), {"containerID"});
  return url.substr(url.rfind('/') + 1);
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

// A pod's ReplicaSet is called as its Deployment, with a hash behind it.
std::string controller_of(const Json& pod) {
  for (const Json& owner : json_at(pod, {"metadata", "ownerReferences"})) {
    const std::string kind = json_text_at(owner, {"kind"});
    const std::string name = json_text_at(owner, {"name"});
    if (kind == "ReplicaSet") return "deployment/" + name.substr(0, name.rfind('-'));
    if (kind == "StatefulSet") return "statefulset/" + name;
    if (kind == "DaemonSet") return "daemonset/" + name;
  }
  return {};
}

// The shortest time, for one taint is enough.
std::optional<double> stays_for(const Json& pod) {
  std::optional<double> stays;
  for (const Json& toleration : json_at(pod, {"spec", "tolerations"})) {
    if (json_text_at(toleration, {"key"}) != "node.kubernetes.io/unreachable") continue;
    const Json& seconds = json_at(toleration, {"tolerationSeconds"});
    if (seconds.is_number()) stays = std::min(stays.value_or(1e9), seconds.get<double>());
  }
  return stays;
}

bool uses_cluster_dns(const Json& pod) {
  const std::string policy = json_text_at(pod, {"spec", "dnsPolicy"});
  return policy == "ClusterFirstWithHostNet" ||
         (policy != "Default" && policy != "None" && json_at(pod, {"spec", "hostNetwork"}) != true);
}

bool follows_volume_label(const json& pod) {
  return json_text_at(pod, {"spec", "nodeSelector", "volume"}) == "cloud";
}

std::vector<const json*> all_containers(const json& pod) {
  std::vector<const json*> all;
  for (const char* list : {"initContainers", "containers"})
    for (const json& container : json_at(pod, {"spec", list})) all.push_back(&container);
  return all;
}

bool is_mounted_in(const json& pod_spec, const json& volume) {
  for (const char* list : {"initContainers", "containers"})
    for (const json& container : json_at(pod_spec, {list}))
      for (const json& mount : json_at(container, {"volumeMounts"}))
        if (text_of(mount, "name") == text_of(volume, "name")) return true;
  return false;
}

Nanos until_ready(const Json& container, Nanos serving) {
  constexpr std::int64_t kUsualProbeSeconds = 10;
  for (const char* name : {"startupProbe", "readinessProbe"}) {
    const Json& probe = json_at(container, {name});
    if (probe.is_null()) continue;
    const Nanos delay =
        std::chrono::seconds(json_integer_at(probe, {"initialDelaySeconds"}).value_or(0));
    const Nanos period = std::chrono::seconds(
        json_integer_at(probe, {"periodSeconds"}).value_or(kUsualProbeSeconds));
    serving = std::max(serving, delay) + period / 2;
  }
  return serving;
}

std::string full_image_name(std::string name) {
  if (name.starts_with("sha256:")) return name;
  const std::size_t at = name.find('@');
  const std::string digest = at == std::string::npos ? "" : name.substr(at);
  name.resize(name.size() - digest.size());
  std::string registry = name.substr(0, name.find('/'));
  if (registry != name && (registry.find_first_of(".:") != std::string::npos ||
                           registry == "localhost" || registry != lower_case(registry)))
    name.erase(0, registry.size() + 1);
  else
    registry = "docker.io";
  if (registry == "index.docker.io") registry = "docker.io";
  if (registry == "docker.io" && name.find('/') == std::string::npos) name.insert(0, "library/");
  // With a digest, the tag does not count.
  const std::size_t tag = name.find(':');
  if (!digest.empty()) return registry + "/" + name.substr(0, tag) + digest;
  return registry + "/" + name + (tag == std::string::npos ? ":latest" : "");
}

std::optional<std::uint64_t> kubernetes_bytes(const std::string& quantity) {
  const auto bytes = parse_bytes(quantity + "B");
  return bytes ? std::optional(*bytes) : std::nullopt;
}

}  // namespace ernstfall
