// stock_k3s: its key in a topology file, and the first start of its pods.
#include "lab/stock_k3s.h"

#include "harness/foundation/core/lists.h"
#include "harness/input/config/yaml_decoder.h"
#include "lab/guest.h"
#include "lab/topology_shipped.h"

namespace ernstfall {
namespace {

std::string place_pods(const char* name_space, const char* deployment, Argv nodes) {
  nodes.insert(nodes.begin(), {"/usr/local/sbin/place-pods", name_space, deployment});
  return shell_quote(nodes) + "\n";
}

}  // namespace

void stock_k3s_key(yaml::Keys& keys, LabK3s& k3s, const Topology& lab) {
  Argv members = k3s.agents.empty() ? pluck(lab.nodes, &LabNode::name) : k3s.agents;
  add_once(members, k3s.server);
  yaml::Format member = yaml::any_text();
  member.problem = [&members](std::string_view key, const std::string& name) {
    if (contains(members, name)) return std::string();
    return fmt::format("{}: \"{}\" is not a node that runs K3s{}", key, elide(name, 80),
                       yaml::suggestion(name, members));
  };
  const auto visit = [&](yaml::Keys& inner, StockK3s& stock) {
    for (const auto& [key, nodes] :
         {std::pair{"traefik", &stock.traefik}, {"coredns", &stock.coredns}}) {
      inner.words(key, *nodes, member,
                  {"the node of each pod at the start; nothing ties it there", "the server"});
      if (nodes->empty()) *nodes = {k3s.server};
    }
  };
  keys.mapping("stock", k3s.stock, visit,
               {"K3s as it comes, with a pod network, Traefik, CoreDNS and ServiceLB; needs `drbd`",
                "HAProxy, and a pod that follows its volume"});
}

void add_stock_overlays(Topology& lab) {
  lab.overlays.insert(lab.overlays.begin(),
                      {shipped_topologies() / "k3s/root", shipped_topologies() / "stock-k3s/root"});
}

std::string stock_k3s_settings(const Topology& lab) {
  if (!lab.k3s || !lab.k3s->stock) return {};
  Argv addresses;
  for (const LabNode& node : lab.nodes)
    if (lab.runs_k3s(node.name)) addresses.push_back(node.address);
  // The defaults are left to the program, because they differ between its releases.
  Argv timings;
  if (const auto grace_s = lab.k3s->node_grace / std::chrono::seconds(1);
      !lab.default_timings || grace_s != 40)
    timings.push_back(
        fmt::format("--kube-controller-manager-arg node-monitor-grace-period={}s", grace_s));
  if (const auto stays_s = lab.k3s->pod_toleration / std::chrono::seconds(1); stays_s != 300)
    for (const char* state : {"not-ready", "unreachable"})
      timings.push_back(
          fmt::format("--kube-apiserver-arg default-{}-toleration-seconds={}", state, stays_s));
  return fmt::format("K3S_NODES=\"{}\"\nTIMINGS=\"{}\"\n", join(addresses, " "),
                     join(timings, " "));
}

Status Guests::install_stock_pods(Deadline deadline) {
  if (!topology_.k3s || !topology_.k3s->stock) return {};
  const std::string& server = topology_.k3s->server;
  const StockK3s& stock = *topology_.k3s->stock;
  // K3s creates its own pods some time after it has started.
  const char* wanted_images =
      "until kubectl --namespace kube-system get deployment,daemonset -o "
      "'jsonpath={..image} {..name}' | grep coredns | grep svclb; do sleep 2; done";
  ERNSTFALL_TRY(const std::string images,
                exec_ok(*remotes_.at(server), {"sh", "-c", wanted_images}, deadline, stop_));
  std::vector<Script> all;
  for (const LabNode& node : topology_.nodes)
    if (topology_.runs_k3s(node.name))
      all.push_back({node.name, "images",
                     "/usr/local/sbin/name-images " + shell_quote(words_of(images)) + "\n"});
  const char* folder = topology_.runs_opencloud ? "/srv/cloud/data" : "/srv/cloud/files";
  all.push_back({topology_.drbd_primary, "volume",
                 fmt::format("cd /srv/cloud\ninstall -d -o www-data -g www-data config {}\n"
                             "[ ! -e status.php ] || mv status.php config/\nsync\n",
                             folder)});
  ERNSTFALL_CHECK(scripts(all, deadline));
  return script(server, "pods",
                shell_quote({"/usr/local/sbin/install-cloud", topology_.service_name,
                             topology_.drbd_primary, topology_.drbd_secondary, folder}) +
                    "\n" + place_pods("kube-system", "coredns", stock.coredns) +
                    place_pods("kube-system", "traefik", stock.traefik) +
                    place_pods("default", "cloud", {topology_.drbd_primary}),
                deadline);
}

Status Guests::start_stock_pod(Deadline deadline) {
  if (!topology_.k3s || !topology_.k3s->stock || !topology_.demotes_for_snapshot()) return {};
  return script(topology_.k3s->server, "service",
                "systemctl start k3s.service\n"
                "[ \"$(kubectl get deployment cloud -o 'jsonpath={.spec.replicas}')\" = 1 ] || " +
                    place_pods("default", "cloud", {topology_.drbd_primary}),
                deadline);
}

}  // namespace ernstfall
