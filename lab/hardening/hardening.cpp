// hardening: the topology's keys, and the variables of harden.sh.
#include "lab/hardening/hardening.h"

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/installed.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

std::vector<std::string> firewall_names() {
  return {"none", "nftables", "ufw"};
}

// The harness comes from outside, and asks Prometheus and a service without Traefik directly.
std::string public_ports(const Topology& lab, const LabNode& node) {
  std::string ports = "22,80,443";
  if (contains(node.roles, "monitoring")) ports += ",9090";
  if (lab.in_pair(node.name) && !lab.has_stock_k3s() && (lab.runs_opencloud || !lab.has_tls()))
    ports += ",9200,19200";
  return ports;
}

}  // namespace

void hardening_keys(yaml::Keys& keys, Topology& lab) {
  keys.choice("firewall", lab.firewall, firewall_names(),
              "`nftables` or `ufw`: every node [denies by default](#firewall-and-needrestart)");
  keys.boolean("firewall_trusts_pods", lab.firewall_trusts_pods,
               "the firewall lets pods reach every port of a node, as K3s advises");
  keys.boolean("needrestart", lab.needrestart,
               "after each installation, needrestart restarts the services with old libraries");
}

void node_firewall_key(yaml::Keys& keys, LabNode& node, const Topology& lab) {
  node.firewall = lab.firewall;
  keys.choice("firewall", node.firewall, firewall_names(),
              {"overrides `firewall` for this node", "that of the lab"});
}

void add_hardening_needs(Topology& lab) {
  for (const LabNode& node : lab.nodes) {
    if (node.firewall != LabFirewall::none) lab.nat = true;
    if (node.firewall == LabFirewall::ufw) add_once(lab.packages, std::string("ufw"));
  }
  if (!lab.needrestart) return;
  add_once(lab.packages, std::string("needrestart"));
  add_once(lab.archive, std::string("libc6"));
}

std::string firewall_name(LabFirewall firewall) {
  return firewall_names().at(static_cast<std::size_t>(firewall));
}

Result<std::string> hardening_script(const Topology& lab, const LabNode& node) {
  if (node.firewall == LabFirewall::none && !lab.needrestart) return std::string();
  ERNSTFALL_TRY(const std::string script, read_file(data_folder() / "lab/hardening/harden.sh"));
  return fmt::format("firewall={} needrestart={} trusts_pods={} public_ports={} nodes={}\n{}",
                     firewall_name(node.firewall), lab.needrestart, lab.firewall_trusts_pods,
                     public_ports(lab, node),
                     shell_quote_word(join(pluck(lab.nodes, &LabNode::address), ",")), script);
}

}  // namespace ernstfall
