// told: the ingress controller, the nodes of Kubernetes, and the network between the nodes.
#include "harness/analysis/remedy/inner_network.h"
#include "harness/commands/plan/plan.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/parallel.h"
#include "harness/foundation/drbd/members.h"
#include "lab/store.h"

namespace ernstfall {
namespace {

constexpr Nanos kAskAddressesMax = std::chrono::seconds(20);  // scaled

Variables hoster_of_lab(const Cluster& cluster) {
  const PowerConfig& power = cluster.nodes.front().power;
  if (power.kind != PowerConfig::Kind::lab) return {};
  const auto lab = LabStore::open(power.lab).and_then(&LabStore::topology);
  if (!lab || !lab->hoster) return {};
  return {{"hoster", "netcup"},
          {"hoster_url", lab->hoster_url()},
          {"service_address", lab->hoster->address}};
}

class InnerNetwork {
 public:
  InnerNetwork(const NodeSet& nodes, Variables variables, std::stop_token stop)
      : nodes_(nodes), variables_(std::move(variables)), stop_(std::move(stop)) {}

  // That of DRBD, or else that of K3s, if every node with a job in the steps is in it.
  Result<std::map<std::string, std::string>> addresses() {
    std::map<std::string, std::string> found;
    if (!variables_.contains("primary") || !variables_.contains("resource")) return found;
    ERNSTFALL_TRY(const ExecResult dump,
                  nodes_.remote(primary())->exec({{"drbdadm", "dump", variables_.at("resource")}},
                                                 deadline(), stop_));
    for (const std::string& name : node_variables())
      if (variables_.contains(name)) routes_[variables_.at(name)] = {};
    in_parallel(routes_, [this](auto& one) {
      one.second.addresses = said(one.first, {"ip", "-o", "address"});
    });
    found = in_network_of(
        pluck(drbd_addresses(parse_drbd_options(dump.out).value_or(DrbdOptions())), drbd_host_of));
    if (found.empty()) found = in_network_of(kubernetes_addresses());
    // Where the cluster file names that network already, it is right about the others too.
    if (!found.empty() && found.at(primary()) == nodes_.cluster().find_node(primary())->address)
      found.clear();
    return found;
  }

 private:
  const std::string& primary() const { return variables_.at("primary"); }
  Deadline deadline() const { return Deadline::after(nodes_.cluster().scaled(kAskAddressesMax)); }
  std::string said(const std::string& node, const Argv& argv) const {
    return exec_ok(*nodes_.remote(node), argv, deadline(), stop_).value_or("");
  }

  Argv kubernetes_addresses() const {
    Argv all;
    if (!variables_.contains("control") || !variables_.contains("pods")) return all;
    const Json list = Json::parse(
        said(variables_.at("control"), {"k3s", "kubectl", "get", "--raw", "/api/v1/nodes"}),
        nullptr, false);
    for (const Json& node : objects_of(list, "items"))
      for (const Json& one : objects_of(json_at(node, {"status"}), "addresses"))
        if (text_of(one, "type") == "InternalIP") all.push_back(text_of(one, "address"));
    return all;
  }

  std::map<std::string, std::string> in_network_of(const Argv& members) {
    const auto of_primary = own_address_among(routes_.at(primary()).addresses, members);
    if (!of_primary) return {};
    in_parallel(routes_, [&](auto& one) {
      one.second.to_primary = said(one.first, {"ip", "-o", "route", "get", *of_primary});
    });
    return addresses_in_network(routes_, members);
  }

  const NodeSet& nodes_;
  const Variables variables_;
  const std::stop_token stop_;
  std::map<std::string, NodeRoutes> routes_;
};

}  // namespace

Result<ToldByNodes> ask_for_variables(const PlanSubject& subject, const NodeSet& nodes,
                                      const UserPath& path, const std::stop_token& stop) {
  ToldByNodes told{.defaults = hoster_of_lab(subject.cluster)};
  told.has_traefik_pod = std::ranges::any_of(path.hops, [](const Hop& hop) {
    return hop.kind == HopKind::ingress && hop.has_pods() &&
           lower_case(hop.name + hop.workload.name).find("traefik") != std::string::npos;
  });
  for (const auto& [name, node] : path.kubernetes) told.kubernetes_nodes.push_back(name);
  ERNSTFALL_TRY(Variables variables, variables_of(subject.cluster, subject.set, told));
  ERNSTFALL_TRY(told.addresses, InnerNetwork(nodes, std::move(variables), stop).addresses());
  return told;
}

}  // namespace ernstfall
