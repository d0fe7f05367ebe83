// topology: what machines a lab has, decoded from a YAML file.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/foundation/core/result.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall {

// What a lab machine runs on. `automatic` picks the first of KVM, a user-mode kernel and emulation
// that works here.
enum class MachineKind { automatic, kvm, uml, tcg, libvirt };
// As in topology files: "auto", "kvm" ...
std::string_view machine_kind_name(MachineKind kind);

// The libvirt host. It runs either all of a lab's machines or none.
struct LibvirtHost {
  std::string uri = "qemu:///system";
  std::string bridge;  // on that host; empty: the lab creates a network
  // On that host; each lab keeps its disks in a subfolder.
  std::string folder = "/var/lib/libvirt/images";
  bool is_local() const { return uri.find(":///") != std::string::npos; }
};

// K3s with its own network and add-ons. The lists name the nodes on which their pods start.
struct StockK3s {
  std::vector<std::string> traefik;
  std::vector<std::string> coredns;
};

// Kubernetes. The service runs as a pod on a node that has its volume.
struct LabK3s {
  std::string server;
  std::vector<std::string> agents;  // none: every other node
  // The K3s binary or a folder of Kubernetes programs; empty: $ERNSTFALL_K3S at `lab up`.
  std::filesystem::path program;
  // Kubernetes' defaults, 40 s and 5 min, would make every test slow.
  Nanos node_grace = std::chrono::seconds(16);
  Nanos pod_toleration = std::chrono::seconds(5);
  std::optional<StockK3s> stock;
};

// A cluster that k3d makes. Such a lab has none of the other parts of a topology.
struct LabK3d {
  std::string image;  // of K3s; empty: k3d's default
  Argv arguments;
  Argv manifests;
  int port = 0;  // 0: a free one
  std::uint64_t volume_bytes = 64U << 20U;
};

// Programs that Debian lacks and the user supplies. They decide what `auto` means in a topology.
struct GivenPrograms {
  bool drbd_nine = false;
  bool opencloud = false;
};
GivenPrograms programs_in_environment();

enum class LabFirewall { none, nftables, ufw };

struct LabNode {
  std::string name;
  MachineKind machine = MachineKind::automatic;
  std::string address;  // without prefix length
  std::uint64_t memory_bytes = 640U << 20U;
  std::vector<std::string> roles;
  std::map<std::string, std::string> labels;
  std::string bmc;  // address of its management controller; empty: none
  LabFirewall firewall = LabFirewall::none;
};

// Nodes behind a line. Every line ends where the host and all other nodes are.
struct LabSite {
  std::string name;
  std::vector<std::string> nodes;
  Nanos round_trip{};
  double out_bits_per_s = 0;
  double in_bits_per_s = 0;
  double loss_percent = 0;
};

// A failover address that the lab's gateway routes to one node, and moves when its API is asked.
struct LabHoster {
  static constexpr int kApiPort = 8090;
  std::string address;
  Nanos delay = std::chrono::seconds(10);  // from the request to the move
  Nanos pause = std::chrono::minutes(5);   // from one accepted request to the next
};

// A further DRBD resource on the pair.
struct LabResource {
  std::string name;
  std::string primary;
  std::uint64_t bytes = 32U << 20U;
};

struct LabVolume {
  int files = 0;
  std::uint64_t file_bytes = 32U << 10U;
  bool full_activity_log = false;
};

// What goes on beside the service. The lists name nodes.
struct LabNeighbours {
  Nanos every = std::chrono::minutes(1);
  std::vector<std::string> backup;
  std::vector<std::string> failing_job;
  std::vector<std::string> users;
  std::vector<std::string> logins;
  bool pods = false;
};

struct Topology {
  std::string name;
  std::string network = "10.77.0.0/24";
  std::vector<LabNode> nodes;
  std::vector<LabSite> sites;
  bool default_timings = false;  // DRBD's and Kubernetes' own, instead of the lab's short ones
  bool nat = false;
  LabFirewall firewall = LabFirewall::none;  // of the nodes that name none
  bool firewall_trusts_pods = false;
  bool needrestart = false;
  std::optional<LabHoster> hoster;
  LabVolume volume;
  LabNeighbours neighbours;
  std::optional<LibvirtHost> libvirt;
  std::optional<LabK3s> k3s;
  std::optional<LabK3d> k3d;
  // DRBD pair; empty resource: none.
  std::string drbd_resource;
  bool drbd_nine = false;                  // else 8.4, included in Debian's kernels
  std::string drbd_modules;                // folder of DRBD 9 modules; empty: $ERNSTFALL_DRBD9
  std::vector<std::string> drbd_diskless;  // further members
  // The DRBD options of the same names, with DRBD's defaults.
  std::string drbd_quorum = "off";
  std::string drbd_on_no_quorum = "suspend-io";
  std::string drbd_primary;
  std::string drbd_secondary;
  std::string drbd_protocol = "C";
  std::uint64_t drbd_bytes = 256U << 20U;
  // Options that override the lab's defaults in these sections: "ping-int": "10".
  std::map<std::string, std::string> drbd_net;
  std::map<std::string, std::string> drbd_disk;
  std::vector<LabResource> drbd_others;
  // The service, on the pair or in a pod. Users reach it through a node (`ingress`), or at an address that
  // `service_manager`, a unit on both nodes of the pair, gives to the one that serves. With
  // Kubernetes the manager moves only the volume.
  std::string service_name;
  std::string service_user;
  bool runs_opencloud = false;  // else Apache
  bool cheap_hash = false;      // of OpenCloud's passwords
  std::string ingress;
  std::string service_address;
  std::string service_manager;
  std::vector<std::filesystem::path> overlays;
  std::vector<std::string> packages;  // Debian packages added to the image
  std::vector<std::string> archive;   // packages that the nodes can install
  int debian = 12;
  std::optional<TwinOf> twin;
  GivenPrograms given;

  const LabNode* find(std::string_view node) const;
  bool in_pair(std::string_view node) const {
    return !drbd_resource.empty() && (node == drbd_primary || node == drbd_secondary);
  }
  bool has_stock_k3s() const { return k3s && k3s->stock; }
  bool needs_nat() const { return nat || has_stock_k3s(); }
  bool runs_k3s(std::string_view node) const;
  // Every node that runs the resource: the pair, then the diskless ones.
  std::vector<std::string> drbd_members() const;
  bool runs_drbd(std::string_view node) const;
  std::uint64_t data_disk_bytes() const;  // holds every resource
  // Writing to so many extents fills the activity log; 0: it is left as it is.
  std::uint64_t extents_to_touch() const;
  std::uint64_t volume_bytes_needed() const;  // for those and the older files
  // Whether the lab demotes the Primary for a snapshot of disks, which else looks like a crash.
  bool demotes_for_snapshot() const {
    return !ingress.empty() && service_manager.empty() &&
           (volume.full_activity_log || volume.files > 0 || replication_bits_per_s());
  }
  const LabSite* site_of(std::string_view node) const;  // nullptr: behind no line
  // The lowest rate between the pair, in either direction; none without a line between them.
  std::optional<double> replication_bits_per_s() const;
  // Where users reach the service; empty: there is none.
  std::string users_reach() const;
  // The ingress terminates TLS. Without one there is no TLS, which would take most of the serving
  // node's emulated processor.
  bool has_tls() const { return service_address.empty(); }
  std::string service_url(const std::string& host) const;
  // The node's own URL, bypassing the ingress.
  std::string direct_url(const LabNode& node) const;
  std::string service_unit() const {
    return runs_opencloud ? "opencloud.service" : "apache2.service";
  }
  bool has_bmc() const;
  std::string gateway() const;        // the host's address: .1
  std::string prefix_length() const;  // "24"
  std::string hoster_url() const {
    return "http://" + gateway() + ":" + std::to_string(LabHoster::kApiPort);
  }
};

// Reports errors as for cluster files. Each overlay must exist next to the file or be a shipped
// one.
Result<Topology> load_topology(const std::filesystem::path& path, GivenPrograms given = {});
// Resolves a path, or the name of a shipped topology such as "owner".
Result<std::filesystem::path> named_topology(const std::filesystem::path& named);
// Loads a lab's own copy of its topology file. Overlays are skipped: they are already in the image.
Result<Topology> load_kept_topology(const std::filesystem::path& path, GivenPrograms given = {});
FileFormat topology_format();

}  // namespace ernstfall
