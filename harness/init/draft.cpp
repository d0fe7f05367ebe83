// draft: who does what, concluded from who runs what.
#include "harness/init/draft.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>

#include "harness/core/lists.h"
#include "harness/init/own_addresses.h"

namespace ernstfall {
namespace {

std::string first_label(const std::string& name) {
  return is_ip_address(name) ? name : name.substr(0, name.find('.'));
}

// As people say it: "atlas" for atlas.home.example, unless another node would be called so as well.
std::vector<SurveyedNode> with_short_names(std::vector<SurveyedNode> nodes) {
  std::multiset<std::string> labels;
  for (const SurveyedNode& node : nodes) labels.insert(first_label(node.name));
  for (SurveyedNode& node : nodes)
    if (labels.count(first_label(node.name)) == 1) node.name = first_label(node.name);
  return nodes;
}

Result<std::vector<Node>> draft_nodes(const std::vector<SurveyedNode>& surveyed) {
  std::vector<Node> nodes;
  const std::vector<std::vector<std::string>> addresses = own_addresses(surveyed);
  for (const SurveyedNode& one : surveyed) {
    for (const Node& other : nodes)
      if (other.name == one.name)
        return fail(Errc::usage,
                    "{} and {} both call themselves {}; DRBD and Kubernetes need names "
                    "that differ: hostnamectl set-hostname",
                    other.ssh.host, one.ssh.host, one.name);
    Node node;
    node.name = one.name;
    const std::vector<std::string>& own = addresses[nodes.size()];
    node.address = one.ssh.host;
    // An alias of ssh_config is no address.
    if (!is_ip_address(one.ssh.host) && !own.empty()) {
      const bool arrived = !one.reached.empty() && contains(own, one.reached.front());
      node.address = arrived ? one.reached.front() : own.front();
    }
    std::copy_if(own.begin(), own.end(), std::back_inserter(node.more_addresses),
                 [&node](const std::string& address) { return address != node.address; });
    node.ssh = one.ssh;
    if (one.control) node.roles.emplace_back("control");
    nodes.push_back(std::move(node));
  }
  return nodes;
}

// The first ingress, else the first that serves.
std::string who_waits_for_users(const Cluster& cluster) {
  for (const char* role : {"ingress", "service"})
    for (const Node& node : cluster.nodes)
      if (node.has_role(role)) return node.address;
  return {};
}

// Where Kubernetes runs it, any node with a copy of its data can be next.
void draft_pods(const std::vector<SurveyedNode>& surveyed, const Route& route, Draft& draft) {
  draft.cluster.service->pods = route.pods;
  for (Node& node : draft.cluster.nodes)
    if (node.has_role("drbd-primary") || node.has_role("drbd-secondary"))
      node.roles.emplace_back("service");
  // A program of the node's own that passes users on: Kubernetes' ingress is one of its pods.
  for (const SurveyedNode& one : surveyed) {
    Node* node = find_by(draft.cluster.nodes, &Node::name, one.name);
    const Listener* listener = one.listener({443, 80});
    if (listener != nullptr && listener->unit.ends_with(".service") &&
        !listener->unit.starts_with("k3s") && !node->has_role("service"))
      node->roles.emplace_back("ingress");
  }
}

// A node that listens for users runs the service if it has the data, and is an ingress otherwise.
void draft_units(const std::vector<SurveyedNode>& surveyed, Draft& draft) {
  for (const SurveyedNode& one : surveyed) {
    Node* node = find_by(draft.cluster.nodes, &Node::name, one.name);
    const Listener* listener = one.listener({443, 80, 8443, 8080, 9200});
    if (listener == nullptr || listener->unit.starts_with("k3s")) continue;
    if (draft.cluster.drbd && !node->has_role("drbd-primary")) {
      if (!node->has_role("drbd-secondary")) node->roles.emplace_back("ingress");
      continue;
    }
    node->roles.emplace_back("service");
    if (!draft.cluster.service || !listener->unit.ends_with(".service")) continue;
    if (std::vector<std::string>& units = draft.cluster.service->units;
        !contains(units, listener->unit))
      units.push_back(listener->unit);
    draft.notes["service.units"] =
        fmt::format("assumed: it listens on port {} of {}", listener->port, one.name);
  }
}

// Rules out the names in default certificates and those of the Kubernetes API.
bool may_be_called_by_users(const std::string& name, const std::vector<std::string>& host_names) {
  constexpr std::array<std::string_view, 6> kInside{".default",     ".svc",       ".cluster.local",
                                                    ".localdomain", ".localhost", "ingress.local"};
  return !name.starts_with("*") && name.find('.') != std::string::npos &&
         std::ranges::none_of(kInside,
                              [&name](std::string_view end) { return name.ends_with(end); }) &&
         !contains(host_names, name);
}

// As the certificates say that users call it; those of an ingress come first.
void draft_url(const std::vector<SurveyedNode>& surveyed,
               const std::vector<std::string>& host_names, Draft& draft) {
  for (const bool with_data : {false, true})
    for (const SurveyedNode& one : surveyed)
      for (const std::string& name : one.certificate_names) {
        if (!may_be_called_by_users(name, host_names) || one.replicated.empty() == with_data)
          continue;
        if (draft.cluster.service) return;
        draft.cluster.service.emplace().url = "https://" + name + "/";
        draft.notes["service.url"] =
            fmt::format("assumed: so says the certificate on port 443 of {}", one.name);
      }
}

void draft_prometheus(const std::vector<SurveyedNode>& surveyed, Draft& draft) {
  for (const SurveyedNode& one : surveyed) {
    const Listener* listener = one.listener({9090});
    if (listener == nullptr || listener->unit.find("prometheus") == std::string::npos) continue;
    Node* node = find_by(draft.cluster.nodes, &Node::name, one.name);
    node->roles.emplace_back("monitoring");
    const bool is_v6 = node->address.find(':') != std::string::npos;
    if (!draft.cluster.prometheus && listener->for_others())
      draft.cluster.prometheus = PrometheusConfig{
          fmt::format("http://{}:9090", is_v6 ? "[" + node->address + "]" : node->address)};
  }
}

// A node at rest should need a third of a limit at most: a fault makes it slower.
void draft_time_scale(const std::vector<SurveyedNode>& surveyed, Draft& draft) {
  constexpr std::chrono::duration<double> kUsualSurvey(10);
  constexpr std::chrono::duration<double> kUsualRoundTrip(1);
  for (const SurveyedNode& one : surveyed) {
    const double scale =
        std::ceil(std::max(one.survey_took / kUsualSurvey, one.round_trip / kUsualRoundTrip));
    if (scale <= draft.cluster.time_scale) continue;
    draft.cluster.time_scale = scale;
    draft.notes["time_scale"] = "proposed: " + one.name + " answers slowly";
  }
}

void draft_power(const Argv& command, Node& node) {
  node.power.kind = PowerConfig::Kind::command;
  for (const auto& [argv, what] : {std::pair{&node.power.on, "on"},
                                   {&node.power.off, "off"},
                                   {&node.power.status, "status"}}) {
    *argv = command;
    argv->insert(argv->end(), {node.name, what});
  }
}

}  // namespace

Result<Draft> draft_cluster(const std::vector<SurveyedNode>& surveyed, const DraftChoice& choice) {
  const std::vector<SurveyedNode> nodes = with_short_names(surveyed);
  std::vector<std::string> host_names = pluck(surveyed, &SurveyedNode::name);
  Draft draft;
  draft.cluster.name = choice.name;
  ERNSTFALL_TRY(draft.cluster.nodes, draft_nodes(nodes));
  draft_drbd(nodes, draft);
  draft_prometheus(nodes, draft);
  std::vector<Route> routes;
  for (const SurveyedNode& node : nodes)
    if (routes.empty()) routes = node.routes;
  if (!choice.url.empty()) {
    draft.cluster.service.emplace().url = choice.url;
  } else if (!routes.empty()) {
    draft.cluster.service.emplace().url = routes.front().url;
    draft.notes["service.url"] = "assumed: the first Ingress of Kubernetes";
  } else {
    draft_url(nodes, host_names, draft);
  }
  if (draft.cluster.service) {
    draft.cluster.service->ca_file = choice.ca_file;
    draft.cluster.service->user = choice.user;
    draft.cluster.service->password = choice.password;
  }
  const auto route = std::ranges::find_if(routes, [&draft](const Route& one) {
    return draft.cluster.service->url.starts_with(one.url);
  });
  if (route != routes.end())
    draft_pods(nodes, *route, draft);
  else
    draft_units(nodes, draft);
  draft.users_reach = who_waits_for_users(draft.cluster);
  draft.cluster.runbook = draft_runbook(nodes, draft);
  draft_repair(nodes, draft);
  draft.cluster.time_scale = choice.time_scale;
  draft_time_scale(nodes, draft);
  if (!choice.power.empty())
    for (Node& node : draft.cluster.nodes) draft_power(choice.power, node);
  return draft;
}

}  // namespace ernstfall
