// path: the hops that a cluster file describes, and their names.
#include "harness/execution/path/path.h"

#include <array>

#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {
namespace {

constexpr std::array<Named<HopKind>, 13> kHopKinds{{
    {HopKind::name, "name", Msg::hop_name},
    {HopKind::entry, "entry", Msg::hop_entry},
    {HopKind::tunnel, "tunnel", Msg::hop_tunnel},
    {HopKind::ingress, "ingress", Msg::hop_ingress},
    {HopKind::service, "service", Msg::hop_service},
    {HopKind::pod, "pod", Msg::hop_pod},
    {HopKind::unit, "unit", Msg::hop_unit},
    {HopKind::container, "container", Msg::hop_container},
    {HopKind::dns, "dns", Msg::hop_dns},
    {HopKind::dependency, "dependency", Msg::hop_dependency},
    {HopKind::admission, "admission", Msg::hop_admission},
    {HopKind::volume, "volume", Msg::hop_volume},
    {HopKind::drbd, "drbd", Msg::hop_drbd},
}};

void add_service_hops(UserPath& path, const Cluster& cluster, const ServiceConfig& service) {
  if (!service.has_client()) {
    if (const std::string host = host_of_url(service.url); !is_ip_address(host))
      path.add({HopKind::name, host});
    if (const Argv entries = nodes_with_role(cluster, "ingress"); !entries.empty())
      path.add({HopKind::entry, join(entries, ", "), entries});
    enter_at(path, cluster, service.resolve_address);
  }
  if (service.pods || (service.units.empty() && !service.containers)) return;
  Hop unit{service.containers ? HopKind::container : HopKind::unit,
           join(service.containers ? service.containers->names : service.units, ", "),
           nodes_with_role(cluster, "service")};
  unit.on_volume = !path.primary.empty() &&
                   (unit.nodes.empty() || std::ranges::any_of(cluster.nodes, [](const Node& node) {
                      return node.has_copy() && node.has_role("service");
                    }));
  if (unit.on_volume) {
    unit.nodes = {path.primary};
    unit.spares = path.standbys;
  }
  path.add(std::move(unit));
}

}  // namespace

NameTable<HopKind> enum_names(HopKind) {
  return kHopKinds;
}

Text Hop::title() const {
  return {words_for(kind).id, {name}};
}

bool Hop::is_only_on(const std::string& node) const {
  return !nodes.empty() && std::ranges::count(nodes, node) == std::ssize(nodes);
}

const Hop* UserPath::find(HopKind kind) const {
  return find_by(hops, &Hop::kind, kind);
}

void UserPath::add(Hop hop) {
  const auto place = std::ranges::upper_bound(hops, hop.kind, {}, &Hop::kind);
  hops.insert(place, std::move(hop));
}

std::string UserPath::in_api(const std::string& node) const {
  return kubernetes.contains(node) ? kubernetes.at(node).in_api : lower_case(node);
}

UserPath path_of(const Cluster& cluster, const std::string& primary) {
  UserPath path;
  path.primary = primary;
  if (cluster.drbd && primary.empty()) path.primary = node_with_role(cluster, "drbd-primary");
  for (const Node& node : cluster.nodes)
    if (cluster.drbd && node.has_copy() && node.name != path.primary)
      path.standbys.push_back(node.name);
  // Roles are optional, and a third member is usually there only for its vote.
  if (cluster.drbd && path.standbys.empty() && !path.primary.empty())
    for (const std::string& node : cluster.drbd->nodes)
      if (node != path.primary && path.standbys.empty()) path.standbys.push_back(node);
  if (cluster.service) add_service_hops(path, cluster, *cluster.service);
  for (const Cluster& view : cluster.each_resource()) {
    if (!view.drbd || path.primary.empty()) continue;
    if (!view.drbd->mount.empty())
      path.add({HopKind::volume, view.drbd->mount, {path.primary}, path.standbys, true, true});
    path.add({HopKind::drbd, view.drbd->resource, {path.primary}, path.standbys, true, true});
  }
  return path;
}

void enter_at(UserPath& path, const Cluster& cluster, const std::string& address) {
  for (const Node& node : cluster.nodes) {
    if (address.empty() || !contains(node.addresses(), address)) continue;
    std::erase_if(path.hops, [](const Hop& hop) { return hop.kind == HopKind::entry; });
    path.add({HopKind::entry, node.name, {node.name}});
  }
}

bool touches_volume(const Cluster& cluster, const std::string& folder) {
  return std::ranges::any_of(cluster.each_resource(), [&folder](const Cluster& view) {
    return view.drbd && !view.drbd->mount.empty() &&
           (is_at_or_below(folder, view.drbd->mount) || is_at_or_below(view.drbd->mount, folder));
  });
}

void json_fields(JsonFields& fields, Hop& hop) {
  fields("kind", hop.kind);
  fields("name", hop.name);
  fields("nodes", hop.nodes);
  fields("spares", hop.spares);
  fields("certain", hop.is_certain);
  fields("on_volume", hop.on_volume);
  fields("workload", hop.workload.name);
  std::string none;
  fields("namespace", hop.has_pods() ? hop.workload.pods.name_space : none);
  std::vector<Obstacle> certain = hop.obstacles;
  std::erase_if(certain, [](const Obstacle& one) { return one.stage == Obstacle::Stage::pull; });
  fields("obstacles", fields.input() != nullptr ? hop.obstacles : certain,
         [](JsonFields& of_obstacle, Obstacle& one) {
           of_obstacle("node", one.node);
           message_field(of_obstacle, "what", one.what);
         });
}

}  // namespace ernstfall
