// twin: maps a cluster's nodes and DRBD settings to a lab.
#include "harness/analysis/twin/twin.h"

#include <algorithm>
#include <array>
#include <cctype>

#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/drbd/members.h"

namespace ernstfall {
namespace {

// The options that determine recovery time and exist in both DRBD 8.4 and 9. ping-timeout is left
// out because lab machines answer more slowly than real ones.
constexpr std::array kNetOptions{"timeout",       "connect-int",   "ping-int",      "ko-count",
                                 "after-sb-0pri", "after-sb-1pri", "after-sb-2pri", "rr-conflict",
                                 "on-congestion", "max-buffers"};
constexpr std::array kDiskOptions{"on-io-error",    "disk-barrier", "disk-flushes", "md-flushes",
                                  "disk-timeout",   "resync-rate",  "al-extents",   "c-plan-ahead",
                                  "c-delay-target", "c-max-rate",   "c-min-rate"};

constexpr std::uint64_t kControlPlaneBytes = 512U << 20U;

template <typename Names>
std::map<std::string, std::string> settings(const std::vector<DrbdFacts>& drbd,
                                            const Names& names) {
  std::map<std::string, std::string> settings;
  for (const DrbdFacts& node : drbd) {
    if (!node.options || !settings.empty()) continue;
    for (const char* name : names)
      if (const auto values = node.options->values(name);
          !values.empty() && !values.front().empty())
        settings[name] = values.front();
  }
  return settings;
}

std::string setting(const std::vector<DrbdFacts>& drbd, const char* name) {
  for (const DrbdFacts& node : drbd)
    if (node.options)
      if (const auto values = node.options->values(name); !values.empty()) return values.front();
  return {};
}

bool has_no_copy(const DrbdFacts& node) {
  if (!node.config) return false;
  for (const DrbdMembers& members : drbd_members(*node.config))
    for (const DrbdHost& host : members.hosts)
      if (host.is(node.node, {})) return host.disk == "none";
  return false;
}

// The first two members with a disk form the pair.
void copy_drbd(const Cluster& cluster, const std::vector<DrbdFacts>& drbd,
               const GivenPrograms& programs, Topology& lab) {
  std::vector<std::string> with_disk;
  std::vector<std::string> without;
  for (const std::string& name : cluster.drbd->nodes) {
    const DrbdFacts* facts = find_by(drbd, &DrbdFacts::node, name);
    const bool diskless = facts != nullptr && has_no_copy(*facts);
    (diskless || with_disk.size() == 2 ? without : with_disk).push_back(name);
  }
  if (with_disk.size() == 2 && cluster.find_node(with_disk[1])->has_role("drbd-primary"))
    std::swap(with_disk[0], with_disk[1]);
  lab.drbd_resource = cluster.drbd->resource;
  lab.drbd_primary = with_disk.front();
  lab.drbd_secondary = with_disk.size() > 1 ? with_disk[1] : "";
  if (const std::string protocol = setting(drbd, "protocol"); !protocol.empty())
    lab.drbd_protocol = protocol;
  lab.drbd_net = settings(drbd, kNetOptions);
  lab.drbd_disk = settings(drbd, kDiskOptions);
  lab.drbd_nine = programs.drbd_nine && std::ranges::any_of(drbd, [](const DrbdFacts& node) {
                    return node.version() && node.version()->starts_with("9.");
                  });
  const std::string quorum = setting(drbd, "quorum");
  const bool has_quorum = !quorum.empty() && quorum != "off";
  if (lab.drbd_nine) {
    lab.drbd_diskless = without;
    if (has_quorum) lab.drbd_quorum = quorum == "all" ? "all" : "majority";
    if (const std::string then = setting(drbd, "on-no-quorum"); has_quorum && !then.empty())
      lab.drbd_on_no_quorum = then;
  } else {
    if (!without.empty()) lab.twin->lacks.emplace_back("members");
    if (has_quorum) lab.twin->lacks.emplace_back("quorum");
  }
  // Fencing needs the owner's handler scripts; without them DRBD would wait forever.
  if (const std::string fencing = setting(drbd, "fencing");
      !fencing.empty() && fencing != "dont-care")
    lab.twin->lacks.emplace_back("fencing");
}

// Prefers an ingress, then a control node, then a node without data, then the Primary.
std::string ingress_of(const Cluster& cluster, const Topology& lab) {
  for (const char* role : {"ingress", "control"})
    for (const Node& node : cluster.nodes)
      if (node.has_role(role)) return node.name;
  for (const Node& node : cluster.nodes)
    if (!lab.in_pair(node.name)) return node.name;
  return lab.drbd_primary;
}

// The lab has one control node. Every other node that runs Kubernetes, or has the data, is an agent.
void copy_kubernetes(const Cluster& cluster, const std::optional<LabK3s>& timeouts,
                     const UserPath& path, Topology& lab) {
  if (!cluster.serves_from_pods()) return;
  const auto is_control = [](const Node& node) { return node.has_role("control"); };
  const auto server = std::ranges::find_if(cluster.nodes, is_control);
  if (!timeouts || server == cluster.nodes.end()) {
    lab.twin->lacks.emplace_back("kubernetes");
    return;
  }
  lab.k3s = timeouts;
  lab.k3s->server = server->name;
  lab.twin->lacks.emplace_back("manifests");
  if (std::ranges::count_if(cluster.nodes, is_control) > 1)
    lab.twin->lacks.emplace_back("control-plane");
  for (LabNode& node : lab.nodes) {
    if (node.name == server->name) {
      node.memory_bytes += kControlPlaneBytes;
      continue;
    }
    const bool was_control = std::erase(node.roles, "control") > 0;
    if (was_control || lab.in_pair(node.name) || path.kubernetes.contains(node.name) ||
        lab.twin->versions.contains("k3s@" + node.name) ||
        lab.twin->versions.contains("kubernetes@" + node.name))
      lab.k3s->agents.push_back(node.name);
  }
}

void copy_service(const Cluster& cluster, const GivenPrograms& programs, Topology& lab) {
  lab.ingress = ingress_of(cluster, lab);
  lab.service_name =
      cluster.has_web_service() ? host_of_url(cluster.service->url) : "cloud.lab.test";
  lab.runs_opencloud = programs.opencloud;
  lab.service_user = programs.opencloud ? "admin" : "einstein";
  if (!programs.opencloud || (cluster.service && cluster.service->has_client()))
    lab.twin->lacks.emplace_back("service");
}

// Lab host names are a single lowercase label: "Cloud.berlin" becomes cloud-berlin.
std::string name_in_lab(std::string_view name, std::size_t at_most = 32) {
  std::string label(name.substr(0, at_most));
  for (char& c : label) {
    const auto letter = static_cast<unsigned char>(c);
    c = std::isalnum(letter) != 0 ? static_cast<char>(std::tolower(letter)) : '-';
  }
  return label;
}

// In the order of TwinUse.
Argv twin_names(const std::string& cluster) {
  constexpr std::size_t kMaxName = 27;  // 32 with the ending
  const std::string stem = name_in_lab(cluster, kMaxName);
  return {stem + "-twin", stem + "-lim", stem + "-plan"};
}

// A cluster whose ingress controller is a pod gets stock K3s, with its pods on the same nodes.
void copy_path(const UserPath& path, Topology& lab) {
  if (!lab.k3s || path.find(HopKind::ingress) == nullptr) return;
  const auto nodes_of = [&, server = lab.k3s->server](HopKind kind) {
    Argv nodes;
    if (const Hop* hop = path.find(kind))
      for (const std::string& node : hop->nodes)
        if (lab.runs_k3s(node)) nodes.push_back(name_in_lab(node));
    std::ranges::sort(nodes);
    return nodes.empty() ? Argv{name_in_lab(server)} : nodes;
  };
  lab.k3s->stock = StockK3s{nodes_of(HopKind::ingress), nodes_of(HopKind::dns)};
  const auto memory_of = [&path](const std::string& node) {
    return path.kubernetes.contains(node) ? path.kubernetes.at(node).memory_bytes : 0;
  };
  // The scheduler prefers the larger node, and so it should in the copy.
  const double smaller = std::min(memory_of(lab.drbd_primary), memory_of(lab.drbd_secondary));
  for (LabNode& node : lab.nodes) {
    const bool is_larger = node.name == lab.k3s->server ||
                           (lab.in_pair(node.name) && memory_of(node.name) > 1.2 * smaller);
    if (lab.runs_k3s(node.name)) node.memory_bytes = (is_larger ? 2ULL : 1ULL) << 30U;
  }
}

void rename_for_lab(Topology& lab) {
  for (LabNode& node : lab.nodes) node.name = name_in_lab(node.name);
  for (std::string* name : {&lab.drbd_primary, &lab.drbd_secondary, &lab.ingress})
    *name = name_in_lab(*name);
  for (std::string& name : lab.drbd_diskless) name = name_in_lab(name);
  if (!lab.k3s) return;
  lab.k3s->server = name_in_lab(lab.k3s->server);
  for (std::string& name : lab.k3s->agents) name = name_in_lab(name);
}

}  // namespace

std::string twin_name(const Cluster& cluster, TwinUse use) {
  return twin_names(cluster.name).at(static_cast<std::size_t>(use));
}

bool is_twin_name(const std::string& name, const std::string& of_cluster) {
  return name != of_cluster && contains(twin_names(of_cluster), name);
}

void copy_hardening(const NodeFacts& said, std::size_t node, Topology& lab) {
  lab.needrestart = lab.needrestart || said.text("needrestart").has_value();
  const Result<std::string> kind = said.word("firewall");
  if (!kind) add_once(lab.twin->lacks, std::string("firewall"));
  if (!kind || *kind == "none") return;
  lab.nodes.at(node).firewall = *kind == "ufw" ? LabFirewall::ufw : LabFirewall::nftables;
  // The owner's rules are not copied; each step asks the real cluster for the ports that it needs.
  lab.firewall_trusts_pods = true;
}

Result<Topology> twin_of(const Cluster& cluster, const std::vector<DrbdFacts>& drbd,
                         const std::map<std::string, std::string>& versions,
                         const GivenPrograms& programs, const std::optional<LabK3s>& kubernetes,
                         const UserPath& path) {
  if (!cluster.drbd)
    return fail(
        Errc::unsupported,
        "cluster {} has no \"drbd\", and a lab can only copy clusters with a pair of replicas",
        cluster.name);
  // With DRBD's defaults in their place, the copy would fail over in another way.
  const auto is_unread = [](const DrbdFacts& node) {
    return is_unknown(node.options) || is_unknown(node.version());
  };
  if (!drbd.empty() && std::ranges::all_of(drbd, is_unread))
    return fail(Errc::unreachable, "no node has told DRBD's version and options; `check` says why");
  Topology lab;
  lab.name = twin_name(cluster);
  lab.twin = TwinOf{cluster.name, versions, {}};
  int host = 11;
  for (const Node& node : cluster.nodes) {
    LabNode copy;
    copy.name = node.name;
    copy.address = fmt::format("10.77.0.{}", host++);
    copy.roles = node.roles;
    copy.labels = node.labels;
    lab.nodes.push_back(std::move(copy));
  }
  copy_drbd(cluster, drbd, programs, lab);
  // A lab has one release; that of the Primary decides most about a failover.
  if (const auto os = versions.find("os@" + lab.drbd_primary);
      os != versions.end() && os->second.starts_with("Debian GNU/Linux 13"))
    lab.debian = 13;
  copy_kubernetes(cluster, kubernetes, path, lab);
  copy_path(path, lab);
  copy_service(cluster, programs, lab);
  rename_for_lab(lab);
  return lab;
}

}  // namespace ernstfall
