// topology_text: writes a topology in the style of the shipped files, for the user to edit.
#include "harness/analysis/twin/twin.h"
#include "harness/foundation/core/units.h"
#include "lab/hardening/hardening.h"

namespace ernstfall {
namespace {

std::string joined(const std::map<std::string, std::string>& values) {
  std::vector<std::string> words;
  for (const auto& [name, value] : values) words.push_back(fmt::format("{}: \"{}\"", name, value));
  return "{" + join(words, ", ") + "}";
}

std::string drbd_text(const Topology& lab) {
  std::string text =
      fmt::format("drbd:\n  resource: {}\n  primary: {}\n  secondary: {}\n  protocol: {}\n",
                  lab.drbd_resource, lab.drbd_primary, lab.drbd_secondary, lab.drbd_protocol);
  if (lab.drbd_nine) text += "  version: 9\n";
  if (!lab.drbd_diskless.empty())
    text += fmt::format("  diskless: [{}]\n", join(lab.drbd_diskless, ", "));
  if (lab.drbd_nine && lab.drbd_quorum != "off")
    text +=
        fmt::format("  quorum: {}\n  on_no_quorum: {}\n", lab.drbd_quorum, lab.drbd_on_no_quorum);
  if (!lab.drbd_net.empty()) text += "  net: " + joined(lab.drbd_net) + "\n";
  if (!lab.drbd_disk.empty()) text += "  disk: " + joined(lab.drbd_disk) + "\n";
  return text;
}

std::string kubernetes_text(const LabK3s& k3s) {
  const std::string text =
      fmt::format("k3s: {{server: {}, agents: [{}], node_grace: {}, pod_toleration: {}", k3s.server,
                  join(k3s.agents, ", "), duration_literal(k3s.node_grace),
                  duration_literal(k3s.pod_toleration));
  if (!k3s.stock) return text + "}\noverlay: [k3s/root, owner/root]\n";
  return text + fmt::format(",\n      stock: {{traefik: [{}], coredns: [{}]}}}}\n",
                            join(k3s.stock->traefik, ", "), join(k3s.stock->coredns, ", "));
}

std::string node_text(const Topology& lab, const LabNode& node) {
  std::string text = fmt::format("  {}: {{address: {}", node.name, node.address);
  const bool sized_for_opencloud = lab.runs_opencloud && lab.in_pair(node.name);
  if (!sized_for_opencloud && node.memory_bytes != LabNode().memory_bytes)
    text += fmt::format(", memory: {}MiB", node.memory_bytes >> 20U);
  if (node.firewall != LabFirewall::none) text += ", firewall: " + firewall_name(node.firewall);
  if (!node.roles.empty()) text += fmt::format(", roles: [{}]", join(node.roles, ", "));
  if (!node.labels.empty()) text += ", labels: " + joined(node.labels);
  return text + "}\n";
}

}  // namespace

std::string topology_text(const Topology& lab) {
  std::string text;
  if (lab.twin)
    text +=
        fmt::format("# A copy of cluster {}, made by `ernstfall lab up --like`.\n", lab.twin->name);
  text += fmt::format("lab: {}\nnetwork: {}\n", lab.name, lab.network);
  if (lab.debian != Topology().debian) text += fmt::format("debian: {}\n", lab.debian);
  if (lab.firewall_trusts_pods) text += "firewall_trusts_pods: true\n";
  if (lab.needrestart) text += "needrestart: true\n";
  text += drbd_text(lab);
  if (lab.k3s) text += kubernetes_text(*lab.k3s);
  text += fmt::format("service: {{name: {}, user: {}, runs: {}, ingress: {}}}\nnodes:\n",
                      lab.service_name, lab.service_user,
                      lab.runs_opencloud ? "opencloud" : "apache", lab.ingress);
  for (const LabNode& node : lab.nodes) text += node_text(lab, node);
  if (!lab.twin) return text;
  text +=
      fmt::format("twin:\n  of: {}\n  lacks: [{}]\n", lab.twin->name, join(lab.twin->lacks, ", "));
  if (!lab.twin->versions.empty()) text += "  versions:\n";
  for (const auto& [what, version] : lab.twin->versions)
    text += fmt::format("    {}: \"{}\"\n", what, version);
  return text;
}

}  // namespace ernstfall
