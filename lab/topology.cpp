// topology: strict decoding of a topology file.
#include "lab/topology.h"

#include <algorithm>
#include <array>
#include <optional>
#include <set>

#include "harness/foundation/core/addresses.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/input/cluster/cluster_keys.h"
#include "lab/hardening/hardening.h"
#include "lab/k3d/k3d_key.h"
#include "lab/stock_k3s.h"
#include "lab/topology_drbd.h"
#include "lab/topology_life.h"
#include "lab/topology_packages.h"
#include "lab/topology_shipped.h"

namespace ernstfall {
namespace {

using yaml::About;
using yaml::Keys;
using yaml::required;

// Anything smaller does not boot or is too small for DRBD; anything larger is a typo.
constexpr std::uint64_t kMinMemory = 128U << 20U;
constexpr std::uint64_t kMaxMemory = 64ULL << 30U;
constexpr std::uint64_t kMinDisk = 16U << 20U;

bool is_lab_name(const std::string& name) {
  return !name.empty() && name.size() <= 32 &&
         name.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789-") == std::string::npos &&
         name.front() != '-';
}

bool is_device_name(const std::string& name) {
  return name.size() < 16 && !name.starts_with('-') && is_alphanumeric(name, ".-_");
}

bool is_service_unit(const std::string& name) {
  return name.size() > 8 && name.ends_with(".service") && name.front() != '-' &&
         is_alphanumeric(name, "@:_.-");
}

// A rough pattern for editors; check_address() does the real check.
constexpr const char* kAddresses = "^[0-9]+([.][0-9]+){3}$";

// In the order of the enum.
const std::vector<std::string> kMachineKinds{"auto", "kvm", "uml", "tcg", "libvirt"};

void machine_key(Keys& keys, const char* key, MachineKind& kind, const About& about) {
  if (keys.given(key) && keys.yaml(key).Scalar() == "container")
    return keys.refuse(
        key, fmt::format(
                 "{}: the kind container is removed; leave this key out, or use the lab k3d", key));
  keys.choice(key, kind, kMachineKinds, about);
}

class TopologyKeys {
 public:
  TopologyKeys(const std::filesystem::path& file, bool with_overlays)
      : folder_(std::filesystem::absolute(file).parent_path()), with_overlays_(with_overlays) {}

  void topology(Keys& keys, Topology& lab) {
    keys.text("lab", lab.name, {yaml::text_like(kHostNames)},
              required("name: `a-z`, `0-9`, `-`, at most 32"));
    if (!is_lab_name(lab.name))
      keys.refuse("lab", "lab: expected a name of a-z, 0-9 and -, at most 32 long");
    k3d_key(keys, lab, with_overlays_ ? folder_ : "");
    if (lab.k3d && keys.reading()) return;
    keys.text("network", lab.network, {yaml::text_like("^[0-9.]+[.]0/[0-9]+$")},
              "IPv4, /8 to /29, ending in `.0`; the host takes the first address. Visible only in "
              "the lab's network namespace");
    const int prefix = parse_number<int>(lab.prefix_length()).value_or(0);
    // The host's address is formed by replacing the last number with 1.
    if (prefix >= 8 && prefix <= 29 && lab.network.find(".0/") != std::string::npos)
      broadcast_ = broadcast_address(lab.network);
    if (broadcast_.empty())
      keys.refuse(
          "network",
          fmt::format("network: \"{}\" is not an IPv4 network of /8 to /29 that ends in .0; "
                      "expected one like 10.77.0.0/24",
                      elide(lab.network, 80)));
    machine_key(keys, "machines", machines_,
                "what the nodes run on: `auto`, `kvm`, `uml`, `tcg` or `libvirt`, see below");
    libvirt(keys, lab);
    keys.boolean("nat", lab.nat,
                 "user-mode kernels get the modules for address translation, as with `k3s.stock`");
    hardening_keys(keys, lab);
    const yaml::Format host_name{
        yaml::text_like(kHostNames), [](std::string_view, const std::string& name) {
          return is_lab_name(name) ? std::string()
                                   : "\"" + elide(name, 80) +
                                         "\" is not a host name; expected a-z, 0-9 and -, at most "
                                         "32 long";
        }};
    const auto one = [&](Keys& inner, LabNode& value) { node(inner, value, lab); };
    About nodes("name (as for `lab`; the host name) -> node, at least one",
                "required, unless there is `k3d`");
    nodes.is_required = keys.reading();
    keys.named("nodes", lab.nodes, "node", one, nodes, host_name);
    keys.schema(
        OrderedJson::parse(R"({"oneOf": [{"required": ["nodes"]}, {"required": ["k3d"]}]})"));
    keys.refuse_empty("nodes", "the lab has no nodes");
    keys.choice("timings", lab.default_timings, {"short", "default"},
                "`short`, for quick tests, or `default`: those that DRBD and Kubernetes come with");
    keys.enter("drbd", "a replicated pair", [&](Keys& inner) { drbd(inner, lab); });
    k3s(keys, lab);
    keys.enter("service", "on the pair or in a pod; needs `drbd`",
               [&](Keys& inner) { service(inner, lab); });
    hoster(keys, lab);
    package_keys(keys, lab);
    add_hardening_needs(lab);
    overlays(keys, lab);
    if (lab.k3s) add_kubernetes_packages(lab);
    if (lab.has_stock_k3s() && with_overlays_) add_stock_overlays(lab);
    if (lab.runs_opencloud && with_overlays_) add_opencloud_overlays(lab);
    // With `auto`, the sizes in the file are meant for Apache.
    if (lab.runs_opencloud)
      make_room_for_opencloud(lab, runs_ == Runs::automatic ? FixedSizes() : fixed_);
    life_keys(keys, lab);
    twin_key(keys, lab.twin);
  }

 private:
  enum class Runs { apache, opencloud, automatic };

  void node(Keys& keys, LabNode& node, const Topology& lab) {
    node.machine = machines_;
    machine_key(keys, "machine", node.machine,
                {"overrides `machines` for this node", "that of `machines`"});
    if ((node.machine == MachineKind::libvirt) != lab.libvirt.has_value())
      keys.refuse(
          "machine",
          "machine: either all nodes of a lab are libvirt's (\"machines: libvirt\"), or none");
    keys.text("address", node.address, {yaml::text_like(kAddresses)},
              required("unique IPv4 address in `network`"));
    check_address(keys, "address", node.address, lab);
    keys.text("bmc", node.bmc, {yaml::text_like(kAddresses)},
              "IPv4 address in `network` of a management controller that switches this node's "
              "power");
    check_address(keys, "bmc", node.bmc, lab);
    if (lab.libvirt)
      keys.refuse("bmc",
                  "bmc: libvirt switches the power of its machines; they have no controllers");
    keys.bytes("memory", node.memory_bytes, kMinMemory, kMaxMemory, "");
    if (keys.given("memory")) fixed_.memory_by_address.insert(node.address);
    node_firewall_key(keys, node, lab);
    keys.words("roles", node.roles, yaml::free_text(), "as in cluster files");
    keys.texts("labels", node.labels, yaml::free_text(), yaml::free_text(), "name -> text");
  }

  void libvirt(Keys& keys, Topology& lab) {
    if (machines_ != MachineKind::libvirt && !keys.describing())
      return keys.refuse("libvirt", "libvirt: only with \"machines: libvirt\"");
    LibvirtHost& host = lab.libvirt.emplace();
    const auto visit = [](Keys& inner, LibvirtHost& value) {
      inner.text("uri", value.uri, libvirt_uri_format(),
                 "the connection, as `virsh --connect` takes it (package `libvirt-clients`)");
      inner.text("bridge", value.bridge,
                 "bridge on that host through which this machine reaches `network`. Without it the "
                 "lab creates an isolated network, which needs `qemu:///system`");
      if (!is_device_name(value.bridge))
        inner.refuse("bridge",
                     fmt::format("bridge: \"{}\" is no name of a device", elide(value.bridge, 80)));
      inner.text("folder", value.folder, "parent folder of the lab's storage pool on that host");
      if (!value.folder.starts_with('/'))
        inner.refuse("folder", "folder: expected an absolute path on libvirt's host");
    };
    keys.mapping("libvirt", host, visit,
                 {"the libvirt host; only with `machines: libvirt`", "see below"});
    // A libvirt network is reachable only from its host, and an unprivileged libvirt cannot create
    // one.
    if (!host.bridge.empty() || host.uri == "qemu:///system") return;
    const std::string message =
        "libvirt: only qemu:///system can make a network for the lab; name a \"bridge\" of its "
        "host, from which this machine reaches \"network\"";
    if (keys.given("libvirt"))
      keys.refuse("libvirt", message);
    else
      keys.refuse(message);
  }

  void check_address(Keys& keys, std::string_view key, const std::string& text,
                     const Topology& lab) {
    if (!keys.given(key) || text.empty()) return;
    const bool is_host = is_in_network(text, lab.network) && text != broadcast_ &&
                         !lab.network.starts_with(text + "/");
    if (!is_in_network(text, "0.0.0.0/0"))
      keys.refuse(key, fmt::format("{}: \"{}\" is not an IPv4 address", key, elide(text, 80)));
    else if (!broadcast_.empty() && !is_host)
      keys.refuse(key,
                  fmt::format("{}: {} is not a host of the network {}", key, text, lab.network));
    else if (!broadcast_.empty() && text == lab.gateway())
      keys.refuse(key, fmt::format("{}: {} is this machine's own address in the lab", key, text));
    else if (!addresses_.insert(text).second)
      keys.refuse(key, fmt::format("two nodes have the address {}", text));
  }

  void node_name(Keys& keys, std::string_view key, std::string& value, const Topology& lab,
                 const About& about) {
    keys.text(key, value, about);
    if (value.empty() || lab.find(value) != nullptr) return;
    const Argv names = pluck(lab.nodes, &LabNode::name);
    keys.refuse(key,
                fmt::format("there is no node \"{}\"{}", value, yaml::suggestion(value, names)));
  }

  void k3s(Keys& keys, Topology& lab) {
    const auto visit = [&](Keys& inner, LabK3s& value) {
      node_name(inner, "server", value.server, lab, required("node: the control plane"));
      const yaml::Format agent{
          yaml::text_like(kHostNames), [&](std::string_view key, const std::string& name) {
            if (name == value.server) return fmt::format("{}: {} is the server", key, name);
            return lab.find(name) != nullptr
                       ? std::string()
                       : fmt::format("{}: there is no node \"{}\"", key, elide(name, 80));
          }};
      inner.distinct_words("agents", value.agents, agent,
                           {"the other nodes that run it", "every other node"});
      std::string program = value.program.string();
      inner.path(
          "program", program,
          {"the `k3s` binary, or a folder of Kubernetes programs", "`ERNSTFALL_K3S`, see below"});
      value.program = program;
      if (lab.default_timings) {
        value.node_grace = std::chrono::seconds(40);
        value.pod_toleration = std::chrono::minutes(5);
      }
      inner.duration("node_grace", value.node_grace, std::chrono::seconds(1),
                     "a silent node is NotReady after this time (`node-monitor-grace-period`)");
      inner.duration("pod_toleration", value.pod_toleration, Nanos(),
                     "its pods are evicted this much later (`tolerationSeconds`)");
      stock_k3s_key(inner, value, lab);
    };
    keys.mapping("k3s", lab.k3s, visit, {"Kubernetes; needs `drbd`", "none"});
    if (!lab.k3s || keys.describing()) return;
    if (lab.drbd_resource.empty())
      return keys.refuse(
          "k3s", R"(k3s: its pod needs "drbd"; for Kubernetes without it, use the lab k3d)");
    for (const LabNode& node : lab.nodes)
      if (lab.in_pair(node.name) && !lab.runs_k3s(node.name))
        return keys.refuse("k3s",
                           fmt::format("k3s: {} has the data and would run no pod; add it to "
                                       "\"agents\"",
                                       node.name));
  }

  void drbd(Keys& keys, Topology& lab) {
    keys.text("resource", lab.drbd_resource, required("name of the resource"));
    node_name(keys, "primary", lab.drbd_primary, lab, required("node"));
    node_name(keys, "secondary", lab.drbd_secondary, lab, required("node"));
    if (!lab.drbd_secondary.empty() && lab.drbd_secondary == lab.drbd_primary)
      keys.refuse("secondary", "secondary: a node cannot be its own replica");
    static const std::vector<std::string> kProtocols{"A", "B", "C"};
    auto protocol = static_cast<std::size_t>(lab.drbd_protocol.front() - 'A');
    keys.choice("protocol", protocol, kProtocols, "`A`, `B` or `C`");
    lab.drbd_protocol = kProtocols.at(protocol);
    keys.bytes("size", lab.drbd_bytes, kMinDisk, kMaxDisk, "");
    fixed_.disk = keys.given("size");
    const yaml::Format name = yaml::like("^[a-z][a-z0-9-]*$", "; expected an option, as ping-int");
    const yaml::Format value = yaml::like("^[A-Za-z0-9-]+$", "; expected its value, as 10 or 20M");
    keys.texts("net", lab.drbd_net, name, value,
               "overrides for DRBD's `net` section: `{ping-int: 10}`");
    keys.texts("disk", lab.drbd_disk, name, value, "overrides for its `disk` section");
    drbd_nine_keys(keys, lab, with_overlays_);
    other_resources_key(keys, lab);
  }

  void service(Keys& keys, Topology& lab) {
    if (lab.drbd_resource.empty() && !lab.k3s)
      keys.refuse(
          "service: it runs on the DRBD pair or in a pod, and there is neither \"drbd\" nor "
          "\"k3s\"");
    keys.text("name", lab.service_name, required("the service's host name"));
    keys.text("user", lab.service_user, required("the account that the lab creates"));
    static const std::vector<std::string> kPrograms{"apache", "opencloud", "auto"};
    keys.choice("runs", runs_, kPrograms,
                "`apache`; `opencloud`, the program in `ERNSTFALL_OPENCLOUD`, which adds its "
                "overlays and defaults to 2GiB of memory and 768MiB of disk; or `auto`: OpenCloud "
                "if that variable is set, with the user `admin` and at least those sizes");
    lab.runs_opencloud = runs_ == Runs::automatic ? lab.given.opencloud : runs_ == Runs::opencloud;
    keys.boolean("cheap_hash", lab.cheap_hash,
                 "OpenCloud checks passwords with 8 KiB of memory instead of 64 MiB, so that a "
                 "request costs about what it costs a client with a session; needs `argon2`");
    lab.cheap_hash = lab.cheap_hash && lab.runs_opencloud;
    if (runs_ == Runs::opencloud && lab.service_user != "admin")
      keys.refuse("user", "user: the first user of OpenCloud is \"admin\"");
    const bool floating = keys.given("address") || (keys.given("manager") && !lab.k3s);
    if (floating)
      keys.refuse("ingress",
                  "service: users reach it through an \"ingress\", or at an \"address\" that its "
                  "\"manager\" gives away; not both");
    About ingress{"the node that users reach it through, with TLS", "needed without `address`"};
    ingress.is_required = keys.reading();
    if (!floating) node_name(keys, "ingress", lab.ingress, lab, ingress);
    About address{
        "instead of `ingress`: a floating IPv4 address in `network`. Plain HTTP on port 9200, "
        "because TLS would overload an emulated CPU"};
    About manager{
        "a systemd service from the overlay, such as `cluster.service`, that moves the address. "
        "With `k3s` it runs on every DRBD member and moves the volume",
        "needed with `address`"};
    address.is_required = manager.is_required = floating && keys.reading();
    keys.text("address", lab.service_address, {yaml::text_like(kAddresses)}, address);
    check_address(keys, "address", lab.service_address, lab);
    keys.text("manager", lab.service_manager, manager);
    if (!lab.drbd_others.empty())
      keys.refuse("manager", R"(manager: it controls all of DRBD, so there can be no "others")");
    if (!lab.service_manager.empty() && !is_service_unit(lab.service_manager))
      keys.refuse("manager",
                  fmt::format("manager: \"{}\" is not the name of a service, as cluster.service",
                              elide(lab.service_manager, 80)));
  }

  void hoster(Keys& keys, Topology& lab) {
    const auto visit = [&](Keys& inner, LabHoster& value) {
      inner.text("address", value.address, {yaml::text_like(kAddresses)},
                 required("a private IPv4 address outside of `network`"));
      if (!is_private_ipv4(value.address) || is_in_network(value.address, lab.network))
        inner.refuse("address",
                     fmt::format("address: expected a private IPv4 address outside of {}, as "
                                 "192.168.78.1",
                                 lab.network));
      inner.duration("delay", value.delay, Nanos(), "the route moves this long after a request");
      inner.duration("pause", value.pause, Nanos(),
                     "a further request within this time is refused");
    };
    keys.mapping("hoster", lab.hoster, visit,
                 {"a failover address that a router moves, and a stand-in for netcup's API; needs "
                  "`service.ingress`",
                  "none"});
    if (lab.libvirt)
      keys.refuse("hoster",
                  "hoster: not with \"machines: libvirt\", whose network the lab does not run");
    else if (lab.ingress.empty())
      keys.refuse("hoster", R"(hoster: needs a "service" with an "ingress")");
  }

  void overlays(Keys& keys, Topology& lab) {
    std::vector<std::string> names;
    keys.words("overlay", names, yaml::any_text(),
               "folders next to this file, or shipped ones such as `k3s/root`, copied over the "
               "image's root");
    if (!with_overlays_) names.clear();
    for (const std::string& name : names) {
      lab.overlays.push_back((folder_ / name).lexically_normal());
      if (!std::filesystem::is_directory(lab.overlays.back()))
        lab.overlays.back() = shipped_topologies() / name;
      if (!std::filesystem::is_directory(lab.overlays.back()))
        keys.refuse("overlay",
                    fmt::format("overlay: there is no folder \"{}\" beside this file", name));
    }
  }

  std::filesystem::path folder_;
  bool with_overlays_;
  FixedSizes fixed_;
  Runs runs_ = Runs::apache;
  MachineKind machines_ = MachineKind::automatic;
  std::string broadcast_;  // empty while `network` is wrong
  std::set<std::string> addresses_;
};

Result<Topology> load(const std::filesystem::path& path, bool with_overlays, GivenPrograms given) {
  ERNSTFALL_TRY(const std::string text, yaml::read_config(path));
  Topology lab;
  lab.given = given;
  TopologyKeys all(path, with_overlays);
  const auto visit = [&](Keys& keys) { all.topology(keys, lab); };
  ERNSTFALL_CHECK(yaml::read_keys(text, path, "the topology", visit));
  return lab;
}

}  // namespace

std::string_view machine_kind_name(MachineKind kind) {
  return kMachineKinds.at(static_cast<std::size_t>(kind));
}

FileFormat topology_format() {
  return yaml::describe_file("topology file", "What machines a lab has.", [](Keys& keys) {
    Topology lab;
    TopologyKeys("topology.yaml", true).topology(keys, lab);
  });
}

Result<Topology> load_topology(const std::filesystem::path& path, GivenPrograms given) {
  return load(path, true, given);
}

Result<Topology> load_kept_topology(const std::filesystem::path& path, GivenPrograms given) {
  return load(path, false, given);
}

}  // namespace ernstfall
