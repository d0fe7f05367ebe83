// connections: into the service's test pod, and from each test pod to what its settings name.
#include "harness/execution/rehearsal/way/connections.h"

#include "harness/execution/path/pod_needs.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/kubernetes/objects.h"

namespace ernstfall::way {
namespace {

constexpr std::int64_t kDnsPort = 53;

std::string address_of(const Json& pod) {
  return json_text_at(pod, {"status", "podIP"});
}

class PodConnections {
 public:
  PodConnections(const Cluster& cluster, const ApiLists& api, const std::vector<TestPod>& pods)
      : cluster_(cluster), api_(api), pods_(pods) {}

  std::vector<Connection> plan(const UserPath& path) {
    for (const Hop& hop : path.hops)
      if (hop.kind == HopKind::ingress || hop.kind == HopKind::tunnel)
        for (const Json& pod : running_pods(api_, hop))
          add_ways_in(with_note(hop.name, node_of(pod)), node_of(pod), address_of(pod));
    if (all_.empty())
      for (const Node& node : cluster_.nodes)
        if (node.has_role("ingress")) add_ways_in(node.name, node.name, "");
    for (const TestPod& pod : pods_) add_ways_out(pod);
    return all_;
  }

 private:
  std::string node_of(const Json& pod) const {
    const std::string name = json_text_at(pod, {"spec", "nodeName"});
    return own_node_name(cluster_, name,
                         json_at(api_.item("nodes", "", name), {"status", "addresses"}));
  }

  static const char* kind_for(const TestPod& target) {
    return json_at(target.real, {"spec", "hostNetwork"}) == true ? "knock" : "echo";
  }

  void add_ways_in(const Text& source, const std::string& node, const std::string& from) {
    const TestPod& target = pods_.front();
    for (const std::int64_t port : served_ports(api_, target.real))
      all_.push_back(
          {{Msg::way_from_to, {inner(source), fmt::format("{}:{}", target.hop.name, port)}},
           {{node, from, kind_for(target), address_of(target.object), port}},
           {{node, from, "open", address_of(target.real), port}},
           true});
  }

  // Empty: the node's own.
  std::string resolver_of(const Json& pod) const {
    if (uses_cluster_dns(pod))
      return json_text_at(api_.item("services", "kube-system", "kube-dns"), {"spec", "clusterIP"});
    const Argv own = texts_of(json_at(pod, {"spec", "dnsConfig"}), "nameservers");
    return own.empty() ? "" : own.front();
  }

  void add_way_out(const TestPod& pod, const std::string& name, const char* kind, Endpoint to) {
    for (const Json& alias : json_at(pod.real, {"spec", "hostAliases"}))
      if (contains(texts_of(alias, "hostnames"), to.host)) to.host = text_of(alias, "ip");
    const auto from = [&](const Json& source) {
      return Attempt{node_of(source), address_of(source),   kind, to.host,
                     to.port,         resolver_of(pod.real)};
    };
    const Text what(Msg::way_from_to, {pod.hop.name, name});
    if (!to.host.empty() && !contains(all_, &Connection::what, what))
      all_.push_back({what, {from(pod.object)}, {from(pod.real)}});
  }

  // The real pod of a backend that moves along is asked only if its test pod cannot be reached.
  void add_backend(const TestPod& pod, const Json& service, const Json& port) {
    const std::int64_t number = json_integer_at(port, {"port"}).value_or(0);
    const std::string name = fmt::format("{}:{}", object_name(service), number);
    for (const TestPod& other : pods_) {
      if (!is_behind_service(other.real, service)) continue;
      const std::int64_t target = target_port(other.real, port);
      all_.push_back(
          {{Msg::way_from_to, {pod.hop.name, name}},
           {{node_of(pod.object), address_of(pod.object), kind_for(other), address_of(other.object),
             target}},
           {{node_of(pod.real), address_of(pod.real), "open", address_of(other.real), target}}});
      return;
    }
    std::string host = json_text_at(service, {"spec", "clusterIP"});
    if (!is_ip_address(host))
      host =
          fmt::format("{}.{}.svc.cluster.local", object_name(service), object_namespace(service));
    add_way_out(pod, name, "open", {host, number});
  }

  void add_ways_out(const TestPod& pod) {
    add_way_out(pod, "DNS", "dns", {resolver_of(pod.real), kDnsPort});
    PodNeeds needs = needs_of_pod(api_, {}, pod.real);
    for (const NeededService& need : needs.services)
      for (const Json& port : json_at(*need.service, {"spec", "ports"}))
        if (text_of(port, "protocol") != "UDP") add_backend(pod, *need.service, port);
    if (cluster_.service && pod.hop.kind == HopKind::pod)
      needs.outside.push_back(endpoint_of(cluster_.service->url));
    for (const Endpoint& to : needs.outside)
      add_way_out(pod, fmt::format("{}:{}", to.host, to.port), "open", to);
  }

  const Cluster& cluster_;
  const ApiLists& api_;
  const std::vector<TestPod>& pods_;
  std::vector<Connection> all_;
};

}  // namespace

std::vector<Connection> pod_connections(const Cluster& cluster, const ApiLists& api,
                                        const UserPath& path, const std::vector<TestPod>& pods) {
  return PodConnections(cluster, api, pods).plan(path);
}

std::vector<Connection> node_connections(const Cluster& cluster, const std::string& primary,
                                         const std::string& standby, const Argv& ports) {
  std::vector<Connection> all;
  for (const Node& entry : cluster.nodes) {
    if (!entry.has_role("ingress") || entry.name == primary || entry.name == standby) continue;
    for (const std::string& port : ports) {
      const auto to = [&](const std::string& node, const char* kind) {
        return pluck(cluster.find_node(node)->addresses(), [&](const std::string& address) {
          return Attempt{entry.name, "", kind, address,
                         parse_number<std::int64_t>(port).value_or(0)};
        });
      };
      all.push_back({{Msg::way_from_to, {entry.name, fmt::format("{}:{}", standby, port)}},
                     to(standby, "knock"),
                     to(primary, "open"),
                     true});
    }
  }
  return all;
}

}  // namespace ernstfall::way
