// draft: who does what, concluded from who runs what.
#include "harness/analysis/init/draft.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>

#include "harness/execution/path/pod_hops.h"
#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

std::string first_label(const std::string& name) {
  return is_ip_address(name) ? name : name.substr(0, name.find('.'));
}

// As people say it: "atlas" for atlas.home.example, unless another node would be called so as well.
std::vector<SurveyedNode> with_short_names(std::vector<SurveyedNode> nodes) {
  std::multiset<std::string> labels;
  for (const SurveyedNode& node : nodes) labels.insert(first_label(node.node));
  for (SurveyedNode& node : nodes)
    if (labels.count(first_label(node.node)) == 1) node.node = first_label(node.node);
  return nodes;
}

Result<std::vector<Node>> draft_nodes(const std::vector<SurveyedNode>& surveyed) {
  std::vector<Node> nodes;
  const std::vector<std::vector<std::string>> addresses = own_addresses(surveyed);
  for (const SurveyedNode& one : surveyed) {
    for (const Node& other : nodes)
      if (other.name == one.node)
        return fail(Errc::usage,
                    "{} and {} both call themselves {}; DRBD and Kubernetes need names "
                    "that differ: hostnamectl set-hostname",
                    other.ssh.host, one.ssh.host, one.node);
    Node node;
    node.name = one.node;
    const std::vector<std::string>& own = addresses[nodes.size()];
    node.address = one.ssh.host;
    // An alias of ssh_config is no address.
    if (!is_ip_address(one.ssh.host) && !own.empty()) {
      const Argv reached = one.reached();
      node.address =
          !reached.empty() && contains(own, reached.front()) ? reached.front() : own.front();
    }
    std::copy_if(own.begin(), own.end(), std::back_inserter(node.more_addresses),
                 [&node](const std::string& address) { return address != node.address; });
    node.ssh = one.ssh;
    if (node.is_in_docker()) node = docker_node(one.node, one.ssh.host);
    if (one.is_control()) node.roles.emplace_back("control");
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
    if (node.has_copy()) node.roles.emplace_back("service");
  // A program of the node's own that passes users on: Kubernetes' ingress is one of its pods.
  for (const SurveyedNode& one : surveyed) {
    Node* node = find_by(draft.cluster.nodes, &Node::name, one.node);
    const auto listener = one.listener({443, 80});
    if (listener && listener->unit.ends_with(".service") && !listener->unit.starts_with("k3s") &&
        !node->has_role("service"))
      node->roles.emplace_back("ingress");
  }
}

void draft_path(const std::vector<SurveyedNode>& surveyed, Draft& draft) {
  draft.path = path_of(draft.cluster);
  for (const SurveyedNode& node : surveyed)
    if (auto path = path_through_pods(draft.cluster, node)) draft.path = std::move(*path);
}

// ServiceLB takes users on every node, so only DNS can tell at which one they arrive.
void draft_entry(const DraftChoice& choice, Draft& draft) {
  Cluster& cluster = draft.cluster;
  if (!cluster.service || cluster.service->has_client() ||
      draft.path.find(HopKind::entry) != nullptr)
    return;
  const std::string host = host_of_url(cluster.service->url);
  std::vector<Node*> open;
  for (Node& node : cluster.nodes)
    if (draft.path.kubernetes.contains(node.name) &&
        draft.path.kubernetes.at(node.name).takes_users)
      open.push_back(&node);
  if (open.empty()) return;
  const std::string address = choice.resolve(host);
  Node* entry = std::ranges::max(open, {}, [&address](const Node* node) {
    return std::tuple(contains(node->addresses(), address), !node->has_copy(),
                      node->has_role("control"));
  });
  const bool is_seen = contains(entry->addresses(), address);
  if (!is_seen && entry->has_copy()) return;
  entry->roles.emplace_back("ingress");
  if (!is_seen)
    draft.notes["nodes." + entry->name + ".roles"] = fmt::format(
        "assumed: users arrive at {}; {} leads to no node's own address", entry->name, host);
}

// A node that listens for users runs the service if it has the data, and is an ingress otherwise.
void draft_units(const std::vector<SurveyedNode>& surveyed, Draft& draft) {
  for (const SurveyedNode& one : surveyed) {
    Node* node = find_by(draft.cluster.nodes, &Node::name, one.node);
    const auto listener = one.listener({443, 80, 8443, 8080, 9200});
    if (!listener || listener->unit.starts_with("k3s")) continue;
    if (draft.cluster.drbd && !node->has_role("drbd-primary")) {
      if (!node->has_role("drbd-secondary")) node->roles.emplace_back("ingress");
      continue;
    }
    node->roles.emplace_back("service");
    if (!draft.cluster.has_web_service() || !listener->unit.ends_with(".service")) continue;
    if (only_hosts(listener->unit)) {
      draft.notes["service.units"] =
          fmt::format("none: {} runs other programs too; name a unit that starts only the service",
                      listener->unit);
      continue;
    }
    if (std::vector<std::string>& units = draft.cluster.service->units;
        !contains(units, listener->unit))
      units.push_back(listener->unit);
    draft.notes["service.units"] = fmt::format("assumed: {} listens on port {} of {}",
                                               listener->unit, listener->port, one.node);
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

Status draft_service(const std::vector<SurveyedNode>& surveyed, const DraftChoice& choice,
                     Draft& draft) {
  if (!choice.client.empty()) {
    ServiceConfig& own = draft.cluster.service.emplace();
    own.client = choice.client;
    own.user = choice.user;
    own.password = choice.password;
    return {};
  }
  const std::vector<std::string> possible = possible_urls(surveyed);
  const std::vector<std::string>& likely = choice.clouds.empty() ? possible : choice.clouds;
  if (choice.url.empty() && likely.empty()) return {};
  if (choice.url.empty() && likely.size() > 1) {
    std::string lines;
    for (const std::string& url : likely) lines += "\n  --url " + shell_quote_word(url);
    return fail(Errc::usage, "nothing shows which URL is the service's; add one of:{}", lines);
  }
  ServiceConfig& service = draft.cluster.service.emplace();
  service.url = choice.url.empty() ? likely.front() : choice.url;
  service.ca_file = choice.ca_file;
  service.user = choice.user;
  service.password = choice.password;
  draft.url_is_assumed = choice.url.empty();
  if (!draft.url_is_assumed) return {};
  draft.notes["service.url"] = fmt::format(
      "assumed: {} is the only one {}", service.url,
      possible.size() > 1 ? "that answers as a cloud does" : "in Ingresses and certificates");
  if (!service.user.empty())
    draft.notes["service.user"] =
        "commented out: the password goes only to a URL that you confirm, here or with --url";
  return {};
}

void draft_prometheus(const std::vector<SurveyedNode>& surveyed, Draft& draft) {
  for (const SurveyedNode& one : surveyed) {
    const auto listener = one.listener({9090});
    if (!listener || listener->unit.find("prometheus") == std::string::npos) continue;
    Node* node = find_by(draft.cluster.nodes, &Node::name, one.node);
    node->roles.emplace_back("monitoring");
    const bool is_v6 = node->address.find(':') != std::string::npos;
    if (!draft.cluster.prometheus && listener->for_others())
      draft.cluster.prometheus.emplace().url =
          fmt::format("http://{}:9090", is_v6 ? "[" + node->address + "]" : node->address);
  }
}

// A node at rest should need a third of a limit at most: a fault makes it slower.
void draft_time_scale(const std::vector<SurveyedNode>& surveyed, Draft& draft) {
  constexpr std::chrono::duration<double> kUsualSurvey(10);
  constexpr std::chrono::duration<double> kUsualRoundTrip(1);
  for (const SurveyedNode& one : surveyed) {
    const auto took = [&one](const char* section) {
      return Nanos(parse_number<std::int64_t>(join(one.lines_seen(section), "")).value_or(0));
    };
    const double scale = std::ceil(
        std::max(took("survey-ns") / kUsualSurvey, took("round-trip-ns") / kUsualRoundTrip));
    if (scale <= draft.cluster.time_scale) continue;
    draft.cluster.time_scale = scale;
    draft.notes["time_scale"] = fmt::format(
        "proposed: wait {} times as long for nodes, since {} answers slowly", scale, one.node);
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

bool only_hosts(const std::string& unit) {
  return starts_with_any(unit, {"docker.", "snap.docker.", "containerd.", "podman.", "rke2-",
                                "user@", "k3s", "kubelet.", "pacemaker", "supervisor", "ssh.",
                                "sshd.", "cron.", "crond.", "ernstfall-"});
}

std::vector<std::string> possible_urls(const std::vector<SurveyedNode>& surveyed) {
  std::vector<std::string> urls;
  for (const SurveyedNode& node : surveyed)
    for (const Route& route : node.routes) add_once(urls, route.url);
  const std::vector<std::string> host_names = pluck(surveyed, &SurveyedNode::node);
  // The certificates of an ingress come before those of a node with data.
  for (const bool with_data : {false, true}) {
    if (!urls.empty()) break;
    for (const SurveyedNode& node : surveyed)
      for (const std::string& name : node.lines_seen("certificate-names"))
        if (may_be_called_by_users(name, host_names) && node.replicated.empty() != with_data)
          add_once(urls, "https://" + name + "/");
  }
  return urls;
}

Result<Draft> draft_cluster(const std::vector<SurveyedNode>& surveyed, const DraftChoice& choice) {
  const std::vector<SurveyedNode> nodes = with_short_names(surveyed);
  Draft draft;
  draft.cluster.name = choice.name;
  ERNSTFALL_TRY(draft.cluster.nodes, draft_nodes(nodes));
  for (const SurveyedNode& node : nodes) {
    if (const auto why = node.text("lacks-root"); why && !why->empty())
      draft.notes["nodes." + node.node + ".ssh"] = *why;
    if (const Argv unknown = node.unknown(); !unknown.empty())
      draft.notes["nodes." + node.node] =
          "INCOMPLETE: this file was drafted without " + on_one_line(join(unknown, "; "));
  }
  ERNSTFALL_CHECK(draft_service(surveyed, choice, draft));
  const Route* route = nullptr;
  std::vector<Route> with_wildcards;
  for (const SurveyedNode& node : nodes) {
    if (route != nullptr || !draft.cluster.has_web_service()) break;
    const std::string url = draft.cluster.service.value_or(ServiceConfig()).url;
    with_wildcards = read_routes(node, host_of_url(url));
    route = route_to(node.routes, url);
    if (route == nullptr) route = route_to(with_wildcards, url);
  }
  ERNSTFALL_CHECK(draft_drbd(nodes, choice, route, draft));
  draft_prometheus(nodes, draft);
  if (route != nullptr)
    draft_pods(nodes, *route, draft);
  else
    draft_units(nodes, draft);
  draft_volume_users(nodes, draft);
  draft_path(nodes, draft);
  if (!draft.cluster.is_in_docker()) draft_entry(choice, draft);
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
