// topology_shipped: finds shipped files and adds implied packages, overlays and sizes.
#include "lab/topology_shipped.h"

#include <algorithm>

#include "harness/foundation/core/files.h"
#include "harness/foundation/core/installed.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"
#include "harness/input/cluster/cluster_keys.h"

namespace ernstfall {

std::filesystem::path shipped_topologies() {
  return data_folder() / "lab/topologies";
}

std::vector<ShippedTopology> list_shipped_topologies() {
  std::vector<ShippedTopology> all;
  std::error_code ec;
  for (const auto& entry : std::filesystem::directory_iterator(shipped_topologies(), ec)) {
    if (entry.path().extension() != ".yaml") continue;
    const std::string text = read_file(entry.path()).value_or("");
    all.push_back(
        {entry.path().stem(), text.starts_with("# ") ? text.substr(2, text.find('\n') - 2) : ""});
  }
  std::ranges::sort(all, {}, &ShippedTopology::name);
  return all;
}

Result<std::filesystem::path> named_topology(const std::filesystem::path& named) {
  std::error_code ec;
  if (named.has_parent_path() || named.has_extension() ||
      std::filesystem::is_regular_file(named, ec))
    return named;
  const auto names = pluck(list_shipped_topologies(), &ShippedTopology::name);
  if (contains(names, named.string())) return shipped_topologies() / (named.string() + ".yaml");
  if (contains(Argv{"k3s", "k3s-opencloud", "owner-takeover"}, named.string()))
    return fail(Errc::usage, "the lab {} is removed; use {}", named.string(),
                named == "owner-takeover" ? "owner-k3s with drbd-reactor" : "k3d");
  return fail(Errc::usage, "there is no topology \"{}\"{}; expected a file, or one of {}",
              elide(named.string(), 80), yaml::suggestion(named.string(), names),
              join(names, ", "));
}

void add_kubernetes_packages(Topology& lab) {
  for (const char* package : {"containerd", "runc", "containernetworking-plugins", "iptables",
                              "conntrack", "busybox-static", "openssl", "psmisc"})
    add_once(lab.packages, package);
}

void add_opencloud_overlays(Topology& lab) {
  const auto position = [&lab](const std::string& name) {
    return std::ranges::find_if(lab.overlays, [&name](const std::filesystem::path& overlay) {
      return (overlay / "").string().ends_with("/" + name + "/");
    });
  };
  if (position("opencloud/root") == lab.overlays.end())
    lab.overlays.insert(lab.overlays.begin(), shipped_topologies() / "opencloud/root");
  if (!lab.k3s || position("k3s-opencloud/root") != lab.overlays.end()) return;
  // It replaces files of these two overlays, and the user's later ones may replace its own.
  auto at = position("owner/root");
  if (at == lab.overlays.end()) at = position("k3s/root");
  if (at != lab.overlays.end()) ++at;
  lab.overlays.insert(at, shipped_topologies() / "k3s-opencloud/root");
}

void make_room_for_opencloud(Topology& lab, const FixedSizes& fixed) {
  constexpr std::uint64_t kMemoryBytes = 2ULL << 30U;
  constexpr std::uint64_t kDiskBytes = 768U << 20U;
  lab.service_user = "admin";
  if (!fixed.disk) lab.drbd_bytes = std::max(lab.drbd_bytes, kDiskBytes);
  for (LabNode& node : lab.nodes)
    if (lab.in_pair(node.name) && !fixed.memory_by_address.contains(node.address))
      node.memory_bytes = std::max(node.memory_bytes, kMemoryBytes);
}

}  // namespace ernstfall
