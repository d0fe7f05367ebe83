// node_seed: writes what one machine gets at its start: names, keys, and the configuration of DRBD,
// K3s, the service and the ingress.
#include "harness/foundation/core/files.h"
#include "harness/foundation/core/hash.h"
#include "lab/bmc.h"
#include "lab/cpio.h"
#include "lab/hoster/hoster.h"
#include "lab/identity.h"
#include "lab/life/files.h"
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

// The files that a node gets at boot; lab/kernels/lay-seed copies them over its root.
class NodeSeed {
 public:
  NodeSeed(const LabStore& store, const Topology& topology, const LabNode& node)
      : store_(store), topology_(topology), node_(node) {}

  Result<std::string> make() {
    ERNSTFALL_CHECK(add_files());
    for (const char* program : {"init", "lay-seed"}) {
      ERNSTFALL_TRY(const std::string text, read_file(data_folder() / "lab/kernels" / program));
      cpio_.file(program, text, 0755);
    }
    cpio_.file("seeded", list_);
    return cpio_.finish();
  }

 private:
  Status add_files() {
    add_names();
    ERNSTFALL_CHECK(add_keys());
    if (topology_.runs_drbd(node_.name))
      add("etc/drbd.d/" + topology_.drbd_resource + ".res", drbd_configuration(topology_));
    if (topology_.runs_k3s(node_.name)) ERNSTFALL_CHECK(add_k3s());
    ERNSTFALL_TRY(const auto life, life_files(store_, topology_, node_.name));
    for (const LifeFile& file : life) add(file.path, file.content, file.mode);
    ERNSTFALL_TRY(const auto of_hoster, hoster_files(store_, topology_));
    for (const LifeFile& file : of_hoster) add(file.path, file.content, file.mode);
    if (topology_.service_name.empty()) return {};
    ERNSTFALL_CHECK(copy("etc/ssl/cloud/ca.pem", store_.file("ca.pem"), 0644));
    if (topology_.in_pair(node_.name)) ERNSTFALL_CHECK(add_service());
    const bool installs_ingress = topology_.has_stock_k3s() && node_.name == topology_.k3s->server;
    if (node_.name == topology_.ingress || installs_ingress) ERNSTFALL_CHECK(add_ingress());
    return {};
  }
  // Copied only if it changed since the last boot, so edits on the node survive.
  void add(const std::string& path, const std::string& content, unsigned mode = 0644) {
    cpio_.file("seed/" + path, content, mode);
    list_ += sha256_hex(fmt::format("{:o} {}", mode, content)).substr(0, 16) + " " + path + "\n";
  }
  Status copy(const std::string& path, const std::filesystem::path& from, unsigned mode) {
    ERNSTFALL_TRY(const std::string content, read_file(from));
    add(path, content, mode);
    return {};
  }
  // Copied at every boot: the lab needs it to reach the node.
  void add_identity(const std::string& path, const std::string& content, unsigned mode = 0644) {
    cpio_.file("identity/" + path, content, mode);
  }
  Status copy_identity(const std::string& path, const std::filesystem::path& from, unsigned mode) {
    ERNSTFALL_TRY(const std::string content, read_file(from));
    add_identity(path, content, mode);
    return {};
  }

  void add_names() {
    add("etc/hosts", hosts_file(topology_));
    std::string targets = "- targets:\n";
    for (const LabNode& node : topology_.nodes) targets += "    - '" + node.name + ":9100'\n";
    add("etc/prometheus/nodes.yaml", targets);
    add_identity("etc/hostname", node_.name + "\n");
    add_identity("etc/node-address", node_.address + "/" + topology_.prefix_length() + "\n");
    add_identity("etc/machine-id",
                 sha256_hex(topology_.name + "/" + node_.name).substr(0, 32) + "\n");
  }
  Status add_keys() {
    const auto own = [&](const char* file) { return store_.node_file(node_.name, file); };
    ERNSTFALL_CHECK(copy_identity("etc/ssh/ssh_host_ed25519_key", own("hostkey"), 0600));
    ERNSTFALL_CHECK(copy_identity("etc/ssh/ssh_host_ed25519_key.pub", own("hostkey.pub"), 0644));
    // One file for the image's sshd_config, and one that the user can add keys to.
    ERNSTFALL_CHECK(copy_identity("etc/ssh/lab_keys", store_.file("id.pub"), 0600));
    ERNSTFALL_CHECK(copy("root/.ssh/authorized_keys", store_.file("id.pub"), 0600));
    // Each node of the pair may fence the other.
    if (!topology_.in_pair(node_.name) || !topology_.has_bmc()) return {};
    return copy_identity("etc/bmc/password", store_.file(kBmcPasswordFile), 0600);
  }
  Status add_k3s() {
    ERNSTFALL_TRY(const std::string token, read_file(store_.file(kK3sTokenFile)));
    const std::string& server = topology_.k3s->server;
    const std::string url =
        node_.name == server ? "" : "https://" + topology_.find(server)->address + ":6443";
    add("etc/k3s.env",
        fmt::format(
            "K3S_TOKEN={}\nK3S_URL={}\nNODE_ADDRESS={}\nNODE_GRACE_S={}\nPOD_TOLERATION_S={}\n"
            "NODE_MONITOR_S={}\nNODE_STATUS_S={}\n",
            trim(token), url, node_.address, topology_.k3s->node_grace / std::chrono::seconds(1),
            topology_.k3s->pod_toleration / std::chrono::seconds(1),
            topology_.default_timings ? 5 : 2, topology_.default_timings ? 10 : 4) +
            stock_k3s_settings(topology_),
        0600);
    return {};
  }
  Status add_service() {
    ERNSTFALL_CHECK(copy("etc/ssl/cloud/server.pem", store_.file("server.pem"), 0644));
    ERNSTFALL_CHECK(copy("etc/ssl/cloud/server.key", store_.file("server.key"), 0600));
    if (topology_.runs_opencloud) {
      ERNSTFALL_TRY(const std::string passwords, read_file(store_.file(kOpenCloudPasswordsFile)));
      add("etc/opencloud/secret.env",
          fmt::format("{}OC_URL=https://{}\n", passwords, topology_.service_name), 0600);
    }
    // Read by Apache's worker processes, which are not root.
    return copy("etc/apache2/cloud.htpasswd", store_.file("htpasswd"), 0644);
  }
  Status add_ingress() {
    ERNSTFALL_TRY(const std::string certificate, read_file(store_.file("server.pem")));
    ERNSTFALL_TRY(const std::string key, read_file(store_.file("server.key")));
    add("etc/ssl/cloud/ingress.pem", certificate + key, 0600);
    if (topology_.k3s && !topology_.k3s->stock)
      add("etc/haproxy/active", fmt::format("ACTIVE_ADDRESS={}\nOTHER_ADDRESS={}\n",
                                            topology_.find(topology_.drbd_primary)->address,
                                            topology_.find(topology_.drbd_secondary)->address));
    return {};
  }

  const LabStore& store_;
  const Topology& topology_;
  const LabNode& node_;
  CpioWriter cpio_;
  std::string list_;  // "HASH FILE" for each file from add()
};

}  // namespace

Result<std::string> node_seed(const LabStore& store, const Topology& topology,
                              const LabNode& node) {
  return NodeSeed(store, topology, node).make();
}

}  // namespace ernstfall
