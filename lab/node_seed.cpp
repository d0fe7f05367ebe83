// node_seed: writes what one machine gets at its start: names, keys, and the configuration of DRBD,
// K3s, the service and the ingress.
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/hash.h"
#include "lab/bmc.h"
#include "lab/hoster/hoster.h"
#include "lab/identity.h"
#include "lab/life/files.h"
#include "lab/seed.h"
#include "lab/stock_k3s.h"
#include "lab/topology_drbd.h"

namespace ernstfall {

namespace {

// What DRBD 9 adds: node ids, a full connection mesh, and quorum.
std::string drbd_nine_members(const Topology& topology) {
  std::string text;
  if (topology.drbd_quorum != "off")
    // DRBD's documentation recommends the same policy for lost data access as for lost quorum.
    text += fmt::format(
        "  options {{\n    quorum {0};\n    on-no-quorum {1};\n    on-no-data-accessible {1};\n  "
        "}}\n",
        topology.drbd_quorum, topology.drbd_on_no_quorum);
  const std::vector<std::string> members = topology.drbd_members();
  int id = 0;
  for (const std::string& name : members)
    text += fmt::format("  on {} {{ node-id {}; address {}:7789;{} }}\n", name, id++,
                        topology.find(name)->address, topology.in_pair(name) ? "" : " disk none;");
  return text + "  connection-mesh { hosts " + join(members, " ") + "; }\n";
}

std::string drbd_option_sections(const Topology& topology) {
  using Options = std::map<std::string, std::string>;
  const auto section = [&topology](const char* name, Options options, const Options& short_ones) {
    if (!topology.default_timings) options.insert(short_ones.begin(), short_ones.end());
    if (options.empty()) return std::string();
    std::string text = fmt::format("  {} {{\n", name);
    for (const auto& [key, value] : options) text += fmt::format("    {} {};\n", key, value);
    return text + "  }\n";
  };
  Options net = topology.drbd_net;
  net.emplace("protocol", topology.drbd_protocol);
  // Busy machines answer late. Without a separate timeout, DRBD would spend the whole ping
  // timeout checking each new connection.
  return section("net", net,
                 {{"ping-int", "3"},
                  {"ping-timeout", "20"},
                  {"socket-check-timeout", "5"},
                  {"connect-int", "3"}}) +
         // After a crash of the Primary everything in the activity log is sent again: a small log,
         // and a resync that users' writes do not throttle to the default of 250 KiB/s.
         section("disk", topology.drbd_disk,
                 {{"al-extents", std::to_string(kLabExtents)},
                  {"resync-rate", "20M"},
                  {"c-min-rate", "20M"},
                  {"c-max-rate", "100M"}}) +
         // A previously degraded or outdated node waits long enough for its peer to boot.
         section("startup", {},
                 {{"wfc-timeout", "180"},
                  {"degr-wfc-timeout", "120"},
                  {"outdated-wfc-timeout", "120"}});
}

}  // namespace

std::string drbd_configuration(const Topology& topology, int minor) {
  const std::string& name = minor == 0
                                ? topology.drbd_resource
                                : topology.drbd_others.at(static_cast<std::size_t>(minor) - 1).name;
  // On device mapper, like LVM volumes, so that faults such as disk.slow can change its table.
  std::string text = fmt::format(
      "resource {} {{\n  device /dev/drbd{};\n  disk /dev/mapper/{};\n  meta-disk internal;\n{}",
      name, minor, minor == 0 ? "data" : name, drbd_option_sections(topology));
  if (topology.drbd_nine && minor == 0) return text + drbd_nine_members(topology) + "}\n";
  for (const std::string& node : {topology.drbd_primary, topology.drbd_secondary})
    text += fmt::format("  on {} {{ address {}:{}; }}\n", node, topology.find(node)->address,
                        7789 + minor);
  return text + "}\n";
}

namespace {

std::string hosts_file(const Topology& topology) {
  std::string hosts = "127.0.0.1 localhost\n";
  for (const LabNode& other : topology.nodes) hosts += other.address + " " + other.name + "\n";
  for (const LabNode& other : topology.nodes)
    if (!other.bmc.empty()) hosts += other.bmc + " " + other.name + "-bmc\n";
  if (!topology.service_name.empty())
    hosts += topology.users_reach() + " " + topology.service_name + "\n";
  return hosts;
}

void add_names(Seed& seed, const Topology& topology, const LabNode& node) {
  seed.add("etc/hosts", hosts_file(topology));
  std::string targets = "- targets:\n";
  for (const LabNode& other : topology.nodes) targets += "    - '" + other.name + ":9100'\n";
  seed.add("etc/prometheus/nodes.yaml", targets);
  seed.add_identity("etc/hostname", node.name + "\n");
  seed.add_identity("etc/node-address", node.address + "/" + topology.prefix_length() + "\n");
  seed.add_identity("etc/machine-id",
                    sha256_hex(topology.name + "/" + node.name).substr(0, 32) + "\n");
}

void add_keys(Seed& seed, const LabStore& store, const Topology& topology, const LabNode& node) {
  const auto own = [&](const char* file) { return seed.read(store.node_file(node.name, file)); };
  seed.add_identity("etc/ssh/ssh_host_ed25519_key", own("hostkey"), 0600);
  seed.add_identity("etc/ssh/ssh_host_ed25519_key.pub", own("hostkey.pub"));
  // One file for the image's sshd_config, and one that the user can add keys to.
  seed.add_identity("etc/ssh/lab_keys", seed.read(store.file("id.pub")), 0600);
  seed.add("root/.ssh/authorized_keys", seed.read(store.file("id.pub")), 0600);
  // Each node of the pair may fence the other.
  if (topology.in_pair(node.name) && topology.has_bmc())
    seed.add_identity("etc/bmc/password", seed.read(store.file(kBmcPasswordFile)), 0600);
}

std::string k3s_settings(const Topology& topology, const LabNode& node, const std::string& token) {
  const LabK3s& k3s = topology.k3s.value();
  const std::string url =
      node.name == k3s.server ? "" : "https://" + topology.find(k3s.server)->address + ":6443";
  return fmt::format(
      "K3S_TOKEN={}\nK3S_URL={}\nNODE_ADDRESS={}\nNODE_GRACE_S={}\nPOD_TOLERATION_S={}\n"
      "NODE_MONITOR_S={}\nNODE_STATUS_S={}\n{}",
      trim(token), url, node.address, k3s.node_grace / std::chrono::seconds(1),
      k3s.pod_toleration / std::chrono::seconds(1), topology.default_timings ? 5 : 2,
      topology.default_timings ? 10 : 4, stock_k3s_settings(topology));
}

void add_service(Seed& seed, const LabStore& store, const Topology& topology, const LabNode& node) {
  const auto kept = [&](const char* file) { return seed.read(store.file(file)); };
  seed.add("etc/ssl/cloud/ca.pem", kept("ca.pem"));
  if (topology.in_pair(node.name)) {
    seed.add("etc/ssl/cloud/server.pem", kept("server.pem"));
    seed.add("etc/ssl/cloud/server.key", kept("server.key"), 0600);
    if (topology.runs_opencloud)
      seed.add("etc/opencloud/secret.env",
               kept(kOpenCloudPasswordsFile) + "OC_URL=https://" + topology.service_name + "\n",
               0600);
    // Read by Apache's worker processes, which are not root.
    seed.add("etc/apache2/cloud.htpasswd", kept("htpasswd"));
  }
  const bool installs_ingress =
      topology.k3s && topology.k3s->stock && node.name == topology.k3s->server;
  if (node.name != topology.ingress && !installs_ingress) return;
  seed.add("etc/ssl/cloud/ingress.pem", kept("server.pem") + kept("server.key"), 0600);
  if (topology.k3s && !topology.k3s->stock)
    seed.add("etc/haproxy/active", fmt::format("ACTIVE_ADDRESS={}\nOTHER_ADDRESS={}\n",
                                               topology.find(topology.drbd_primary)->address,
                                               topology.find(topology.drbd_secondary)->address));
}

}  // namespace

Result<std::string> node_seed(const LabStore& store, const Topology& topology,
                              const LabNode& node) {
  Seed seed;
  add_names(seed, topology, node);
  add_keys(seed, store, topology, node);
  if (topology.runs_drbd(node.name))
    seed.add("etc/drbd.d/" + topology.drbd_resource + ".res", drbd_configuration(topology));
  if (topology.runs_k3s(node.name))
    seed.add("etc/k3s.env", k3s_settings(topology, node, seed.read(store.file(kK3sTokenFile))),
             0600);
  add_life_files(seed, store, topology, node.name);
  ERNSTFALL_CHECK(add_hoster_files(seed, store, topology));
  if (!topology.service_name.empty()) add_service(seed, store, topology, node);
  return seed.finish();
}

}  // namespace ernstfall
