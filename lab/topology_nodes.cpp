// topology_nodes: what runs on which node of a lab, and at which address.
#include <algorithm>

#include "harness/foundation/core/lists.h"
#include "lab/topology.h"

namespace ernstfall {

const LabNode* Topology::find(std::string_view node) const {
  return find_by(nodes, &LabNode::name, node);
}

bool Topology::runs_k3s(std::string_view node) const {
  return k3s && (node == k3s->server || k3s->agents.empty() || contains(k3s->agents, node));
}

const LabSite* Topology::site_of(std::string_view node) const {
  for (const LabSite& site : sites)
    if (contains(site.nodes, node)) return &site;
  return nullptr;
}

std::optional<double> Topology::replication_bits_per_s() const {
  if (site_of(drbd_primary) == site_of(drbd_secondary)) return std::nullopt;
  std::vector<double> rates;
  for (const LabSite* site : {site_of(drbd_primary), site_of(drbd_secondary)})
    if (site != nullptr) rates.push_back(std::min(site->out_bits_per_s, site->in_bits_per_s));
  return std::ranges::min(rates);
}

std::string Topology::users_reach() const {
  if (!service_address.empty()) return service_address;
  const LabNode* node = find(ingress);
  return node == nullptr ? std::string() : node->address;
}

std::string Topology::service_url(const std::string& host) const {
  return has_tls() ? "https://" + host + "/" : "http://" + host + ":9200/";
}

std::string Topology::direct_url(const LabNode& node) const {
  return runs_opencloud ? "http://" + node.address + ":9200/" : service_url(node.address);
}

bool Topology::has_bmc() const {
  return std::ranges::any_of(nodes, [](const LabNode& n) { return !n.bmc.empty(); });
}

std::string Topology::gateway() const {
  return network.substr(0, network.rfind('.')) + ".1";
}

std::string Topology::prefix_length() const {
  return network.substr(network.find('/') + 1);
}

}  // namespace ernstfall
