// pod_hops: from the service's pods back to the ingress controller, and on to whatever they need.
#include "harness/path/pod_hops.h"

#include <array>

#include "harness/core/lists.h"
#include "harness/core/units.h"
#include "harness/kubernetes/objects.h"
#include "harness/kubernetes/selectors.h"
#include "harness/lang/messages.h"
#include "harness/path/obstacles.h"
#include "harness/path/pod_needs.h"
#include "harness/path/runbook_effects.h"

namespace ernstfall {
namespace {

constexpr double kSandboxAndContainerMs = 3000;
constexpr double kInitContainerMs = 2000;

double estimated_start_ms(const Json& pod) {
  double probes_ms = 0;
  for (const Json& container : json_at(pod, {"spec", "containers"}))
    probes_ms = std::max(probes_ms, duration_value(until_ready(container, {})).ms);
  return kSandboxAndContainerMs + probes_ms +
         (kInitContainerMs * static_cast<double>(json_at(pod, {"spec", "initContainers"}).size()));
}

std::string main_image_of(const Json& pod) {
  const Json& containers = json_at(pod, {"spec", "containers"});
  const std::string image = containers.empty() ? "" : text_of(containers.front(), "image");
  return image.substr(0, image.rfind(':'));
}

bool is_ingress_controller(const Json& pod) {
  return std::ranges::any_of(
      std::array{"traefik", "ingress", "ingress-controller", "ingress-nginx/controller", "/envoy",
                 "kong"},
      [image = main_image_of(pod)](const char* name) { return image.ends_with(name); });
}

bool opens_web_port(const Json& pod) {
  for (const Json* container : all_containers(pod))
    for (const Json& port : json_at(*container, {"ports"}))
      if (json_at(port, {"hostPort"}) == 443 || json_at(port, {"hostPort"}) == 80) return true;
  return false;
}

bool uses_cluster_dns(const Json& pod) {
  const std::string policy = json_text_at(pod, {"spec", "dnsPolicy"});
  return policy == "ClusterFirstWithHostNet" ||
         (policy != "Default" && policy != "None" && json_at(pod, {"spec", "hostNetwork"}) != true);
}

bool is_cluster_dns(const Json& pod) {
  return selects({"kube-system", "k8s-app=kube-dns"}, pod);
}

bool is_same_workload(const Workload& a, const Workload& b) {
  return a.name == b.name && a.pods.name_space == b.pods.name_space;
}

class PodPath {
 public:
  PodPath(const Cluster& cluster, const ApiLists& api) : cluster_(cluster), api_(api) {
    std::erase_if(pods_, [](const OwnedPod& one) {
      return one.pod.is_null() || one.owner.name.starts_with("job/") ||
             json_at(one.pod, {"metadata"}).contains("deletionTimestamp");
    });
  }

  UserPath follow() {
    path_ = path_of(cluster_, serving_data_node());
    read_nodes();
    for (const OwnedPod& one : pods_)
      if (serves_users(cluster_, one.pod)) add(HopKind::pod, one, true);
    add_way_in();
    // The list grows meanwhile: a login provider has a database of its own.
    for (std::size_t next = 0; next < found_.size();) add_needs_of(next++);
    std::vector<const OwnedPod*> with_volume;
    for (const Found& one : found_)
      if (one.hop.on_volume) with_volume.push_back(one.pod);
    for (Found& one : found_) {
      try_other_nodes(one, one.hop.on_volume ? with_volume : std::vector{one.pod});
      path_.add(one.hop);
    }
    return path_;
  }

 private:
  struct Found {
    Hop hop;
    const OwnedPod* pod = nullptr;
    std::vector<Obstacle> everywhere = {};
  };

  std::string own_name_of(const std::string& in_api) const {
    return own_node_name(cluster_, in_api,
                         json_at(api_.item("nodes", "", in_api), {"status", "addresses"}));
  }
  std::string node_of(const OwnedPod& one) const {
    return own_name_of(json_text_at(one.pod, {"spec", "nodeName"}));
  }

  // A workload that the cluster file lists may reach the volume through a bind mount.
  bool is_on_volume(const OwnedPod& one) const {
    if (!cluster_.drbd || cluster_.drbd->mount.empty()) return false;
    const Node* node = cluster_.find_node(node_of(one));
    const bool is_listed = node != nullptr && node->has_role("drbd-primary") &&
                           std::ranges::any_of(cluster_.workloads, [&one](const Workload& listed) {
                             return is_same_workload(listed, one.owner);
                           });
    return std::ranges::any_of(one.storage.folders, [&](const std::string& folder) {
      return touches_volume(cluster_, folder) ||
             (is_listed && !starts_with_any(folder, {"/etc", "/usr", "/dev"}));
    });
  }

  // After a failover the cluster file's roles are out of date.
  std::string serving_data_node() const {
    for (const OwnedPod& one : pods_)
      if (serves_users(cluster_, one.pod) && is_on_volume(one) &&
          kubernetes_condition(one.pod, "Ready") == "True")
        return node_of(one);
    return {};
  }

  void read_nodes() {
    bool is_recent = false;
    for (const Json& node : api_.items("nodes")) {
      path_.kubernetes[own_name_of(object_name(node))] = {
          .in_api = object_name(node),
          .is_cordoned = json_at(node, {"spec", "unschedulable"}) == true,
          .memory_bytes = kubernetes_quantity(json_at(node, {"status", "allocatable", "memory"}))};
      is_recent =
          is_recent || json_text_at(node, {"status", "nodeInfo", "kubeletVersion"}) >= "v1.32";
    }
    const Nanos grace = parse_duration(trim(api_.answers().text("node-grace").value_or("")))
                            .value_or(std::chrono::seconds(is_recent ? 50 : 40));
    path_.node_grace_ms = duration_value(grace).ms;
    parse_number(trim(api_.answers().text("kubectl-ms").value_or("")), path_.kubectl_ms);
    for (const OwnedPod& one : pods_)
      if (opens_web_port(one.pod) && path_.kubernetes.contains(node_of(one)))
        path_.kubernetes[node_of(one)].takes_users = true;
  }

  bool is_dns_of_node(const OwnedPod& one) const {
    return is_cluster_dns(one.pod) && one.owner.name.starts_with("daemonset/") &&
           json_text_at(api_.item("services", "kube-system", "kube-dns"),
                        {"spec", "internalTrafficPolicy"}) == "Local";
  }

  // Where each node has its own DNS, a further pod adds nothing to the path.
  void add_dns(bool is_certain) {
    const auto of_node = [this](const OwnedPod& one) { return is_dns_of_node(one); };
    const bool is_local = std::ranges::any_of(pods_, of_node);
    for (const OwnedPod& one : pods_)
      if (is_local ? of_node(one) : is_cluster_dns(one.pod)) add(HopKind::dns, one, is_certain);
  }

  void add(HopKind kind, const OwnedPod& one, bool is_certain) {
    for (Found& known : found_)
      if (is_same_workload(known.hop.workload, one.owner)) {
        known.hop.is_certain = known.hop.is_certain || is_certain;
        return;
      }
    Hop hop{kind, split(one.owner.name, '/').back()};
    for (const char* product : {"Traefik", "CoreDNS"})
      if (hop.name == lower_case(product)) hop.name = product;
    for (const OwnedPod& sibling : pods_)
      if (is_same_workload(sibling.owner, one.owner) && !node_of(sibling).empty())
        hop.nodes.push_back(node_of(sibling));
    hop.is_certain = is_certain;
    hop.on_volume = is_on_volume(one);
    hop.workload = one.owner;
    if (hop.workload.name.starts_with("deployment/"))
      if (const auto stays_s = stays_for(one.pod)) hop.stays_ms = 1000 * *stays_s;
    hop.labels = label_selector(json_at(one.pod, {"metadata", "labels"}));
    hop.follows_volume = follows_volume_label(one.pod);
    for (const Json& volume : json_at(one.pod, {"spec", "volumes"}))
      hop.has_claims = hop.has_claims || volume.contains("persistentVolumeClaim");
    hop.is_node_local = kind == HopKind::ingress ? opens_web_port(one.pod)
                                                 : kind == HopKind::dns && is_dns_of_node(one);
    hop.start_ms = estimated_start_ms(one.pod);
    hop.required_folders = one.storage.required;
    found_.push_back({std::move(hop), &one});
  }

  // False if the Service has no pod.
  bool add_pods_of(const Json& service, HopKind kind, bool is_certain) {
    const PodSelection selection{object_namespace(service),
                                 label_selector(json_at(service, {"spec", "selector"}))};
    bool any = false;
    for (const OwnedPod& one : pods_)
      if (!selection.selector.empty() && selects(selection, one.pod)) {
        add(kind, one, is_certain);
        any = true;
      }
    return any;
  }

  void add_way_in() {
    if (!cluster_.service || cluster_.service->has_client()) return;
    const std::string& url = cluster_.service->url;
    const std::vector<Route> routes =
        cluster_.is_in_docker() ? read_routes(api_, host_of_url(url)) : routes_;
    const Route* route = route_to(routes, url);
    if (route != nullptr) path_.add({HopKind::service, route->service});
    const auto is_of_class = [route](const OwnedPod& one) {
      return route != nullptr && is_ingress_controller(one.pod) &&
             (one.owner.name + main_image_of(one.pod)).find(route->ingress_class) !=
                 std::string::npos;
    };
    const bool class_tells = std::ranges::any_of(pods_, is_of_class);
    for (const OwnedPod& one : pods_)
      if (class_tells ? is_of_class(one) : is_ingress_controller(one.pod))
        add(HopKind::ingress, one, route != nullptr);
  }

  void add_needs_of(std::size_t index) {
    const HopKind kind = found_[index].hop.kind;
    if (kind != HopKind::pod && kind != HopKind::dependency) return;
    const Json& pod = found_[index].pod->pod;
    const bool is_certain = found_[index].hop.is_certain;
    const PodNeeds needs = needs_of_pod(api_, routes_, pod);
    if (uses_cluster_dns(pod)) add_dns(is_certain && needs.looks_up_names);
    for (const NeededService& need : needs.services)
      add_pods_of(*need.service, HopKind::dependency, is_certain && need.is_certain);
    for (const Json& hook : webhooks_for(api_, pod))
      if (!add_pods_of(api_.item("services", text_of(hook, "namespace"), text_of(hook, "name")),
                       HopKind::admission, is_certain))
        found_[index].everywhere.push_back(
            {Obstacle::Stage::creation, {Msg::obstacle_webhook, {text_of(hook, "name")}}});
  }

  void try_other_nodes(Found& one, const std::vector<const OwnedPod*>& together) const {
    Hop& hop = one.hop;
    if (hop.workload.name.starts_with("daemonset/")) return;
    for (const std::string& standby : path_.standbys)
      if (hop.on_volume && !path_.kubernetes.contains(standby))
        hop.obstacles.push_back(
            {Obstacle::Stage::scheduling, Msg::obstacle_no_member, {}, standby});
    for (const auto& [name, node] : path_.kubernetes) {
      if (contains(hop.nodes, name)) continue;
      Json with_volume = api_.item("nodes", "", node.in_api);
      if (hop.follows_volume) with_volume["metadata"]["labels"]["volume"] = "cloud";
      std::vector<Obstacle> found = obstacles_on(api_, *one.pod, with_volume, together);
      found.insert(found.end(), one.everywhere.begin(), one.everywhere.end());
      take_obstacles(hop, name, std::move(found));
    }
  }

  void take_obstacles(Hop& hop, const std::string& node, std::vector<Obstacle> found) const {
    if (!hop.follows_volume && !contains(found, &Obstacle::stage, Obstacle::Stage::scheduling)) {
      hop.schedulable.push_back(node);
      if (hop.on_volume) hop.starts_empty.push_back(node);
    }
    if (hop.on_volume && !contains(path_.standbys, node)) return;
    std::erase_if(found, [this](const Obstacle& obstacle) {
      return failover_mentions(cluster_, obstacle.cure);
    });
    if (std::ranges::count(found, Obstacle::Stage::pull, &Obstacle::stage) == std::ssize(found))
      hop.spares.push_back(node);
    for (Obstacle& obstacle : found) hop.obstacles.emplace_back(std::move(obstacle)).node = node;
  }

  const Cluster& cluster_;
  const ApiLists& api_;
  const std::vector<Route> routes_ = read_routes(api_);
  std::vector<OwnedPod> pods_ = read_pod_owners(api_);
  std::vector<Found> found_;
  UserPath path_;
};

}  // namespace

Result<UserPath> path_through_pods(const Cluster& cluster, const ApiLists& api) {
  for (const char* section :
       {"nodes", "pods", "services", "ingresses", "deployments", "claims", "persistent-volumes"}) {
    ERNSTFALL_CHECK(api.answers().text(section));
    if (!api.items(section).is_array())
      return fail(Errc::protocol, "the API's list of {} cannot be read", section);
  }
  UserPath path = PodPath(cluster, api).follow();
  for (const char* section :
       {"statefulsets", "config-maps", "secret-names", "namespaces", "quotas", "service-accounts",
        "priority-classes", "validating-webhooks", "mutating-webhooks"})
    if (!api.answers().text(section)) path.unread.emplace_back(section);
  return path;
}

void note_missing_folders(UserPath& path, const Cluster& cluster, const std::string& node,
                          const Argv& missing) {
  const auto is_replicated = [&cluster](const std::string& folder) {
    return touches_volume(cluster, folder);
  };
  for (Hop& hop : path.hops) {
    // Behind a bind mount, any of its folders may come with the volume.
    const bool is_hidden =
        hop.on_volume && std::ranges::none_of(hop.required_folders, is_replicated);
    for (const std::string& folder : hop.required_folders) {
      if (!contains(missing, folder)) continue;
      std::erase(hop.starts_empty, node);
      if (!is_hidden && !is_replicated(folder) && std::erase(hop.spares, node) > 0)
        hop.obstacles.push_back(
            {Obstacle::Stage::start, {Msg::obstacle_folder, {folder}}, {}, node});
    }
  }
}

}  // namespace ernstfall
