// cluster_files: writes the cluster files that describe a lab.
#include "harness/foundation/core/files.h"
#include "harness/foundation/process/process.h"
#include "harness/input/cluster/pods_runbook.h"
#include "lab/bmc.h"
#include "lab/identity.h"
#include "lab/machines/libvirt.h"

namespace ernstfall {

namespace {

PowerConfig power_of(const LabStore& store, const LabNode& node) {
  PowerConfig power;
  power.kind = node.bmc.empty() ? PowerConfig::Kind::lab : PowerConfig::Kind::ipmi;
  if (node.bmc.empty()) {
    power.lab = store.name();
    return power;
  }
  power.host = node.bmc;
  power.user = kBmcUser;
  power.cipher_suite = kBmcCipherSuite;
  power.secret = {SecretRef::Kind::file, store.file(kBmcPasswordFile).string()};
  return power;
}

Node cluster_node(const LabStore& store, const LabNode& lab_node) {
  Node node;
  node.name = lab_node.name;
  node.address = lab_node.address;
  node.roles = lab_node.roles;
  node.labels = lab_node.labels;
  node.ssh.host = lab_node.address;
  node.ssh.identity_file = store.file("id").string();
  node.ssh.known_hosts_file = store.file("known_hosts").string();
  node.power = power_of(store, lab_node);
  return node;
}

ServiceConfig service_of(const LabStore& store, const Topology& topology) {
  ServiceConfig service;
  service.url = topology.service_url(topology.service_name);
  service.resolve_address = topology.users_reach();
  if (topology.has_tls()) service.ca_file = store.file("ca.pem").string();
  service.user = topology.service_user;
  service.password = {SecretRef::Kind::file, store.file("password").string()};
  for (const LabNode& node : topology.nodes)
    if (topology.in_pair(node.name) && !topology.has_stock_k3s())
      service.direct_urls[node.name] = topology.direct_url(node);
  // It verifies a password hash at every request, which a lab's node does slowly.
  if (topology.runs_opencloud) service.timeout = std::chrono::seconds(8);
  if (topology.k3s)
    service.pods = PodSelection{.selector = "app=cloud"};
  else
    service.units = {topology.service_unit()};
  return service;
}

std::optional<PodSteering> steering_of(const Topology& topology) {
  if (!topology.has_stock_k3s()) return std::nullopt;
  return PodSteering{
      .primary = "{primary}",
      .standby = "{standby}",
      .helpers = {{"deployment/traefik", {"kube-system", "app.kubernetes.io/name=traefik"}},
                  {"deployment/coredns", {"kube-system", "k8s-app=kube-dns"}}}};
}

// The power control as it would be written for a real cluster.
PowerConfig plain_power(const LabStore& store, const Topology& topology, const std::string& node) {
  PowerConfig power;
  if (topology.libvirt) {
    power.kind = PowerConfig::Kind::libvirt;
    power.uri = topology.libvirt->uri;
    power.domain = libvirt_domain_name(store.name(), node);
    return power;
  }
  const auto command = [&](const char* what) {
    return Argv{own_program().string(), "lab", "power", node, what, "--lab", store.name()};
  };
  power.kind = PowerConfig::Kind::command;
  power.on = command("on");
  power.off = command("off");
  power.status = command("status");
  return power;
}

}  // namespace

Status write_cluster_files(const LabStore& store, const Topology& topology, double time_scale) {
  Cluster cluster;
  cluster.name = store.name();
  cluster.disposable = true;
  cluster.nights = NightsConfig{.faults = NightsConfig::Faults::nightly};
  cluster.time_scale = time_scale;
  cluster.twin = topology.twin;
  for (const LabNode& node : topology.nodes) cluster.nodes.push_back(cluster_node(store, node));
  if (!topology.drbd_resource.empty())
    cluster.drbd = DrbdConfig{topology.drbd_resource, topology.drbd_members()};
  if (cluster.drbd) cluster.drbd->line_bits_per_s = topology.replication_bits_per_s().value_or(0);
  if (!topology.service_name.empty()) cluster.service = service_of(store, topology);
  if (cluster.drbd && cluster.serves_from_pods())
    cluster.runbook = pods_runbook(cluster, steering_of(topology));
  // A manager such as Pacemaker would take a restart of its unit for a failure.
  if (cluster.service && (topology.k3s || topology.service_manager.empty())) {
    if (!cluster.runbook) cluster.runbook.emplace();
    cluster.runbook->repair = restart_service(cluster);
  }
  for (const Node& node : cluster.nodes)
    if (node.has_role("monitoring"))
      cluster.prometheus.emplace().url = fmt::format("http://{}:9090", node.address);
  ERNSTFALL_CHECK(write_file_atomic(store.file("cluster.yaml"), dump_cluster(cluster)));
  for (Node& node : cluster.nodes) node.power = plain_power(store, topology, node.name);
  cluster.name += "-plain";
  return write_file_atomic(store.file("cluster-plain.yaml"), dump_cluster(cluster));
}

}  // namespace ernstfall
