// k3d: nodes are named after their containers, and users arrive at a published port.
#include "harness/analysis/init/draft.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/config/yaml_decoder.h"

namespace ernstfall {
namespace {

// A URL that the user gave is kept, unless it lacks the port.
Status enter_by_published_port(const std::vector<K3dContainer>& containers, const std::string& name,
                               Draft& draft, ServiceConfig& service) {
  const int web_port = service.url.starts_with("https:") ? 443 : 80;
  const std::size_t host_end = service.url.find("//") + 2 + host_of_url(service.url).size();
  const bool has_port = service.url.compare(host_end, 1, ":") == 0;
  const auto entry = std::ranges::find_if(
      containers, [web_port](const K3dContainer& one) { return one.ports.contains(web_port); });
  if (entry == containers.end()) {
    if (has_port) return {};
    return fail(
        Errc::usage,
        "k3d cluster {0} does not publish port {1}, so the service cannot be reached; first: "
        "k3d cluster edit {0} --port-add 127.0.0.1:{2}:{1}@loadbalancer",
        name, web_port, 8000 + web_port);
  }
  const PublishedPort& published = entry->ports.at(web_port);
  if (!has_port) service.url.insert(host_end, fmt::format(":{}", published.port));
  // An Ingress that was copied from production has a name that DNS leads to production.
  service.resolve_address = published.address;
  if (Node* node = find_by(draft.cluster.nodes, &Node::address, entry->name))
    node->roles.emplace_back("ingress");
  return {};
}

void draft_k3d_volume(const SurveyedNode& control, ServiceConfig& service) {
  const Route* route = route_to(control.routes, service.url);
  if (route != nullptr && route->storage.folders.size() == 1)
    service.volume = route->storage.folders.front();
}

}  // namespace

Result<std::vector<SshAccess>> k3d_nodes(const K3dClusters& clusters, const std::string& name) {
  if (!clusters.contains(name))
    return fail(
        Errc::usage, "--k3d: Docker has no k3d cluster \"{}\"{}", elide(name, 80),
        clusters.empty()
            ? "; first: k3d cluster create"
            : yaml::suggestion(name, pluck(clusters, [](const auto& pair) { return pair.first; })));
  std::vector<SshAccess> nodes;
  for (const K3dContainer& one : clusters.at(name)) {
    if (!one.is_node()) continue;
    if (!one.is_running)
      return fail(Errc::unreachable, "{} is not running; first: k3d cluster start {}", one.name,
                  name);
    nodes.push_back(docker_node(one.name, one.name).ssh);
  }
  if (nodes.empty()) return fail(Errc::usage, "--k3d: cluster {} has no nodes", name);
  return nodes;
}

Result<Draft> draft_k3d(std::vector<SurveyedNode> nodes, const K3dClusters& clusters,
                        const std::string& name, const DraftChoice& choice) {
  const std::string prefix = "k3d-" + name + "-";
  for (SurveyedNode& node : nodes) {
    if (node.node.starts_with(prefix)) node.node.erase(0, prefix.size());
    node.routes = read_routes(node, choice.url.empty() ? "localhost" : host_of_url(choice.url));
  }
  ERNSTFALL_TRY(Draft draft, draft_cluster(nodes, choice));
  draft.users_reach.clear();
  const bool has_agents = !std::ranges::all_of(nodes, &SurveyedNode::is_control);
  for (Node& node : draft.cluster.nodes)
    if (!has_agents || !node.has_role("control")) node.roles.emplace_back("service");
  if (nodes.size() == 1)
    draft.notes["nodes"] =
        "with one node nothing can take over; add agents: k3d node create more --replicas 2 "
        "--cluster " +
        name;
  auto& service = draft.cluster.service;
  if (!service)
    return fail(Errc::usage,
                "k3d cluster {} has no Ingress; deploy your service first, or give --url", name);
  if (service->has_client()) return draft;
  for (const SurveyedNode& node : nodes) draft_k3d_volume(node, *service);
  ERNSTFALL_CHECK(enter_by_published_port(clusters.at(name), name, draft, *service));
  return draft;
}

}  // namespace ernstfall
