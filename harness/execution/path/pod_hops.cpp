// pod_hops: from the service's pods back to the ingress controller, and on to whatever they need.
#include "harness/execution/path/pod_hops.h"

#include "harness/execution/path/obstacles.h"
#include "harness/execution/path/pod_needs.h"
#include "harness/execution/path/recognise.h"
#include "harness/execution/path/runbook_effects.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/kubernetes/objects.h"
#include "harness/input/kubernetes/selectors.h"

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

bool opens_web_port(const Json& pod) {
  for (const Json* container : all_containers(pod))
    for (const Json& port : json_at(*container, {"ports"}))
      if (json_at(port, {"hostPort"}) == 443 || json_at(port, {"hostPort"}) == 80) return true;
  return false;
}

bool is_cluster_dns(const Json& pod) {
  return selects({"kube-system", "k8s-app=kube-dns"}, pod);
}

class PodPath {
 public:
  PodPath(const Cluster& cluster, const ApiLists& api) : cluster_(cluster), api_(api) {
    std::erase_if(pods_, [](const OwnedPod& one) {
      return one.pod.is_null() || one.owner.name.starts_with("job/") ||
             json_at(one.pod, {"metadata"}).contains("deletionTimestamp");
    });
  }

  UserPath follow(const std::string& primary) {
    path_ = path_of(cluster_, primary);
    if (path_.primary.empty()) path_ = path_of(cluster_, serving_data_node());
    path_.failover = parse_commands(runbook_of(cluster_).steps);
    read_nodes();
    for (const OwnedPod& one : pods_)
      if (serves_users(cluster_, one.pod)) add(HopKind::pod, one, true);
    add_way_in();
    // The list grows meanwhile: a login provider has a database of its own.
    for (std::size_t next = 0; next < found_.size();) add_needs_of(next++);
    // The runbook moves these too, although nothing shows that users need them.
    for (const OwnedPod& one : pods_)
      if (is_in_cluster_file(one) && is_on_volume(one)) add(HopKind::dependency, one, false);
    std::vector<const OwnedPod*> with_volume;
    for (const Found& one : found_)
      if (one.hop.on_volume) with_volume.push_back(one.pod);
    for (Found& one : found_) {
      try_other_nodes(one, one.hop.on_volume ? with_volume : std::vector{one.pod});
      path_.add(one.hop);
    }
    list_other_pods();
    return path_;
  }

 private:
  struct Found {
    Hop hop;
    const OwnedPod* pod = nullptr;
    std::vector<Obstacle> everywhere = {};
  };

  std::string node_of(const OwnedPod& one) const {
    return node_called(cluster_, api_, json_text_at(one.pod, {"spec", "nodeName"}));
  }

  bool is_in_cluster_file(const OwnedPod& one) const {
    return std::ranges::any_of(cluster_.workloads, [&one](const Workload& listed) {
      return is_same_workload(listed, one.owner);
    });
  }

  // A workload that the cluster file lists may reach the volume through a bind mount.
  bool is_on_volume(const OwnedPod& one) const {
    if (!cluster_.drbd || cluster_.drbd->mount.empty()) return false;
    const bool is_listed = node_of(one) == path_.primary && is_in_cluster_file(one);
    return std::ranges::any_of(one.storage.folders, [&](const std::string& folder) {
      return touches_volume(cluster_, folder) ||
             (is_listed && !starts_with_any(folder, {"/etc", "/usr", "/dev"}));
    });
  }

  // The last resort, if neither DRBD nor the cluster file names a Primary.
  std::string serving_data_node() const {
    for (const OwnedPod& one : pods_)
      if (serves_users(cluster_, one.pod) && is_on_volume(one)) return node_of(one);
    return {};
  }

  Argv nodes_of(const Workload& owner) const {
    Argv nodes;
    for (const OwnedPod& one : pods_)
      if (is_same_workload(one.owner, owner) && !node_of(one).empty())
        nodes.push_back(node_of(one));
    return nodes;
  }

  bool is_hop(const OwnedPod& one) const {
    return std::ranges::any_of(found_, [&one](const Found& known) {
      return is_same_workload(known.hop.workload, one.owner);
    });
  }

  void list_other_pods() {
    for (const OwnedPod& one : pods_)
      if (!is_hop(one) && Hop{{}, {}, nodes_of(one.owner)}.is_only_on(node_of(one)))
        add_once(path_.only_on[node_of(one)],
                 one.owner.pods.name_space + "/" + split(one.owner.name, '/').back());
  }

  void read_nodes() {
    bool is_recent = false;
    for (const Json& node : api_.items("nodes")) {
      path_.kubernetes[own_node_name(cluster_, node)] = {
          .in_api = object_name(node),
          .is_cordoned = json_at(node, {"spec", "unschedulable"}) == true,
          .memory_bytes = kubernetes_quantity(json_at(node, {"status", "allocatable", "memory"})),
          .labels = label_selector(json_at(node, {"metadata", "labels"})),
          .has_etcd =
              json_at(node, {"metadata", "labels"}).contains("node-role.kubernetes.io/etcd")};
      is_recent = is_recent || kubelet_version(node) >= "v1.32";
    }
    const Nanos grace = api_.word("node-grace")
                            .and_then(parse_duration)
                            .value_or(std::chrono::seconds(is_recent ? 50 : 40));
    path_.node_grace_ms = duration_value(grace).ms;
    if (const auto took_ms = api_.word("kubectl-ms")) parse_number(*took_ms, path_.kubectl_ms);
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
    hop.nodes = nodes_of(one.owner);
    hop.unrecognised = unrecognised_in(api_, one);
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
    bool any = false;
    for (const OwnedPod& one : pods_)
      if (is_behind_service(one.pod, service)) {
        add(kind, one, is_certain);
        any = true;
      }
    return any;
  }

  void add_way_in() {
    if (!cluster_.service || cluster_.service->has_client()) return;
    const std::string& url = cluster_.service->url;
    const std::vector<Route> routes = read_routes(api_, host_of_url(url));
    const Route* route = route_to(routes, url);
    if (route != nullptr) path_.add({HopKind::service, route->service});
    for (const OwnedPod& one : pods_) {
      if (is_controller_for(api_, one, route)) add(HopKind::ingress, one, route != nullptr);
      if (is_tunnel(one.pod)) add(HopKind::tunnel, one, false);
    }
    note_unknown_ways(route);
  }

  void note_unknown_ways(const Route* route) {
    const auto has = [this](HopKind kind) {
      return contains(
          found_, [](const Found& one) { return one.hop.kind; }, kind);
    };
    const auto note = [this](const Text& what) { add_once(path_.unrecognised, what); };
    if (route != nullptr && !has(HopKind::ingress))
      note(with_note(Msg::unknown_ingress, route->ingress_class));
    for (const Found& one : found_) {
      if (one.hop.kind != (route != nullptr ? HopKind::ingress : HopKind::pod)) continue;
      if (!has(HopKind::tunnel))
        if (const Text way = unknown_way_to(api_, *one.pod); !way.empty()) note(way);
      // Only something that carries requests has a reason to name the ingress controller.
      for (const OwnedPod& other : pods_)
        if (route != nullptr && !is_hop(other) && !other.owner.name.starts_with("daemonset/svclb-"))
          for (const NeededService& need : needs_of_pod(api_, {}, other.pod).services)
            if (need.is_certain && is_behind_service(one.pod->pod, *need.service))
              note({Msg::unknown_tunnel, {other.owner.name}});
    }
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
        hop.obstacles.push_back({Obstacle::Stage::scheduling, Msg::obstacle_no_member, standby});
    for (const auto& [name, node] : path_.kubernetes) {
      if (contains(hop.nodes, name)) continue;
      if (!hop.follows_volume && !contains(obstacles_to(one, name, together, false),
                                           &Obstacle::stage, Obstacle::Stage::scheduling)) {
        hop.schedulable.push_back(name);
        if (hop.on_volume) hop.starts_empty.push_back(name);
      }
      if (!hop.on_volume || contains(path_.standbys, name))
        take_obstacles(
            hop, name,
            obstacles_to(one, name, together, hop.on_volume || contains(hop.nodes, path_.primary)));
    }
  }

  std::vector<Obstacle> obstacles_to(const Found& one, const std::string& name,
                                     const std::vector<const OwnedPod*>& together,
                                     bool after_failover) const {
    Json node = api_.item("nodes", "", path_.in_api(name));
    Json pod = one.pod->pod;
    pod["spec"]["nodeName"] = json_at(template_of(api_, one.hop.workload), {"spec", "nodeName"});
    if (after_failover) {
      node = node_after_failover(path_, name, node);
      pod["spec"] = spec_after_failover(path_, one.hop, pod["spec"]);
    }
    std::vector<Obstacle> found = obstacles_on(api_, *one.pod, pod, node, together);
    found.insert(found.end(), one.everywhere.begin(), one.everywhere.end());
    return found;
  }

  static void take_obstacles(Hop& hop, const std::string& node, std::vector<Obstacle> found) {
    for (const Obstacle& obstacle : found)
      if (obstacle.what.id == Msg::obstacle_other_image)
        hop.unrecognised.push_back(labelled(node, obstacle.what));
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

Result<UserPath> path_through_pods(const Cluster& cluster, const ApiLists& api,
                                   const std::string& primary) {
  for (const char* section :
       {"nodes", "pods", "services", "ingresses", "deployments", "claims", "persistent-volumes"})
    ERNSTFALL_CHECK(api.check_list(section));
  UserPath path = PodPath(cluster, api).follow(primary);
  path.lists = std::make_shared<NodeFacts>(api);
  for (const char* section :
       {"statefulsets", "config-maps", "secret-names", "namespaces", "quotas", "service-accounts",
        "priority-classes", "validating-webhooks", "mutating-webhooks"})
    if (!api.text(section)) path.unread.emplace_back(section);
  // A cluster may well have none of these.
  for (const char* section : {"node-grace", "kubectl-ms", "cronjobs", "ingress-classes", "gateways",
                              "http-routes", "traefik-routes", "traefik-2-routes"})
    if (is_unknown(api.text(section))) path.unread.emplace_back(section);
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
        hop.obstacles.push_back({Obstacle::Stage::start, {Msg::obstacle_folder, {folder}}, node});
    }
  }
}

}  // namespace ernstfall
