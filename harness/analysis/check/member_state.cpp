// member_state: a member's DRBD, volume and service, from what its node and Kubernetes said.
#include <algorithm>

#include "harness/analysis/check/outage_state.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/node_names.h"

namespace ernstfall {
namespace member_state {
namespace {

using outage::Disk;
using outage::Member;
using outage::Presence;
using outage::Service;
using outage::Volume;

// A file system keeps some blocks back for itself, so it never gets down to none.
constexpr std::uint64_t kFullBelowKib = 64;

std::vector<const DrbdFacts*> resources_on(const LintFacts& facts, const std::string& node) {
  std::vector<const DrbdFacts*> found;
  for (const auto* list : {&facts.drbd, &facts.further_drbd})
    for (const DrbdFacts& one : *list)
      if (one.node == node) found.push_back(&one);
  return found;
}

Disk disk_of(const std::string& word) {
  if (word == "UpToDate") return Disk::up_to_date;
  if (word == "Consistent") return Disk::consistent;
  if (word == "Outdated") return Disk::outdated;
  if (word == "Inconsistent") return Disk::inconsistent;
  return word == "Diskless" || word == "Failed" ? Disk::diskless : Disk::unknown;
}

Presence presence_of(const LintFacts& facts, const DrbdFacts& drbd) {
  if (drbd.state) return Presence::drbd_up;
  if (drbd.is_down) return Presence::drbd_down;
  if (contains(facts.switched_off, drbd.node)) return Presence::off;
  const HostFacts* const host = find_by(facts.hosts, &HostFacts::node, drbd.node);
  const Errc why = drbd.state.error().code;
  const bool is_silent = why == Errc::timeout || why == Errc::unreachable;
  return is_silent && (host == nullptr || !host->mounts) ? Presence::silent : Presence::unread;
}

void add_link(const DrbdFacts& drbd, const std::string& name, const DrbdConnection& seen,
              Member& member) {
  using outage::Connection;
  const std::string peer = drbd_peer(drbd.members, drbd.node, name);
  outage::Link* link = find_by(member.links, &outage::Link::peer, peer);
  if (link == nullptr)
    link = &member.links.emplace_back(outage::Link{.peer = peer, .peer_disk = Disk::up_to_date});
  link->connection =
      std::min(link->connection, seen.connection == "Connected"    ? Connection::connected
                                 : seen.connection == "StandAlone" ? Connection::stand_alone
                                                                   : Connection::connecting);
  link->peer_is_primary = link->peer_is_primary || seen.peer_role == "Primary";
  if (seen.volumes.empty()) link->peer_disk = Disk::unknown;
  for (const auto& [number, volume] : seen.volumes) {
    link->peer_disk = std::min(link->peer_disk, disk_of(volume.peer_disk));
    link->is_resyncing =
        link->is_resyncing || (volume.replication != "Established" && volume.replication != "Off");
    if (volume.out_of_sync_kib)
      link->unshared_bytes =
          link->unshared_bytes.value_or(0) +
          (static_cast<std::uint64_t>(std::max<std::int64_t>(*volume.out_of_sync_kib, 0)) * 1024);
  }
  if (const auto lost = drbd.log.lost_copy_s.find(name); lost != drbd.log.lost_copy_s.end())
    link->lost_s = std::min(link->lost_s.value_or(lost->second), lost->second);
}

bool has_quorum_option(const Result<DrbdOptions>& options, std::size_t members) {
  return options && std::ranges::any_of(options->values("quorum"), [members](const auto& option) {
           return is_drbd_quorum(option, members);
         });
}

void add_resource(const DrbdFacts& drbd, Member& member) {
  const DrbdNodeState& state = *drbd.state;
  member.is_primary = member.is_primary || state.role == "Primary";
  if (state.role == "Primary" && !state.suspended.empty() && state.suspended != "no")
    member.is_suspended = true;
  for (const auto& [number, volume] : state.volumes) {
    member.disk = std::min(member.disk, disk_of(volume.disk));
    member.has_quorum = member.has_quorum && volume.quorum != false;
  }
  for (const auto& [name, connection] : state.connections) add_link(drbd, name, connection, member);
  const bool uses_quorum = has_quorum_option(drbd.options, drbd.members.size());
  // The file also shows the options of a node that is away.
  const bool lacks_voters =
      (drbd.options && drops_voters(*drbd.options)) || (drbd.config && drops_voters(*drbd.config));
  member.uses_quorum = member.uses_quorum && uses_quorum && !lacks_voters;
  if (uses_quorum && lacks_voters) member.quorum_lacks_voters = true;
  if (drbd.options && !uses_quorum && has_quorum_option(drbd.config, drbd.members.size()))
    member.quorum_is_overridden = true;
  // DRBD 8.4 forgets the options of a connection that stands alone.
  const Argv protocols = drbd.options ? drbd.options->values("protocol") : Argv();
  member.is_synchronous =
      member.is_synchronous &&
      (protocols.empty() && drbd.config ? drbd.config->values("protocol") : protocols) == Argv{"C"};
  member.waits_at_boot = member.waits_at_boot || drbd.waits_at_boot;
  std::ranges::copy(drbd.generations, std::back_inserter(member.generations));
}

const MountFacts* mount_at(const HostFacts& host, const std::string& place) {
  const MountFacts* topmost = nullptr;
  for (const MountFacts& mount : *host.mounts)
    if (mount.place == place && mount.type != "autofs") topmost = &mount;
  return topmost;
}

bool is_full(const HostFacts& host, const std::string& place) {
  const auto has_less_than = [&place](const Result<std::vector<SpaceFacts>>& all,
                                      std::uint64_t least) {
    const SpaceFacts* const space = all ? find_by(*all, &SpaceFacts::place, place) : nullptr;
    return space != nullptr && space->free < least;
  };
  return has_less_than(host.space, kFullBelowKib) || has_less_than(host.inodes, 1);
}

Volume volume_of(const HostFacts& host, const DrbdFacts& drbd, const std::string& place) {
  if (!host.mounts || place.empty()) return Volume::unknown;
  const MountFacts* const mount = mount_at(host, place);
  if (mount == nullptr) return Volume::unmounted;
  if (mount->has_stopped_writing() || drbd.log.has_aborted_journal) return Volume::failed;
  if (mount->has("ro")) return Volume::read_only;
  return is_full(host, place) ? Volume::full : Volume::writable;
}

std::string place_of(const Cluster& cluster, const std::string& resource) {
  for (const Cluster& view : cluster.each_resource())
    if (view.drbd && view.drbd->resource == resource) return view.drbd->mount;
  return {};
}

void add_parts(const Cluster& cluster, const HostFacts& host, Member& member) {
  if (cluster.serves_from_containers() && host.containers) {
    for (const std::string& name : cluster.service->containers->names)
      if (const auto* one = find_by(*host.containers, &NodeContainer::name, name);
          one == nullptr || !one->is_running)
        member.stopped_parts.push_back(name);
  } else if (cluster.service && !cluster.service->units.empty() && host.stopped_service) {
    member.stopped_parts = *host.stopped_service;
  } else {
    return;
  }
  member.service = member.stopped_parts.empty() ? Service::running : Service::stopped;
}

std::string kubelet_unit(const LintFacts& facts, const std::string& node) {
  const HostFacts* const host = find_by(facts.hosts, &HostFacts::node, node);
  const std::string kind = host != nullptr ? host->kubernetes.value_or("k3s") : "k3s";
  const bool is_control = facts.cluster.find_node(node)->has_role("control");
  if (kind == "k3s") return is_control ? "k3s.service" : "k3s-agent.service";
  if (kind == "rke2") return is_control ? "rke2-server.service" : "rke2-agent.service";
  return "kubelet.service";
}

void add_pods(const LintFacts& facts, const HostFacts* host, Member& member) {
  const K8sFacts* const api = facts.k8s_that_answers();
  if (api == nullptr || !api->pods || !api->nodes) return;
  member.service = Service::stopped;
  for (const K8sPod& pod : *api->pods)
    if (pod.serves && pod.node == member.node && !pod.ended && pod.gone_by.empty())
      member.service = std::max(member.service, pod.ready ? Service::running : Service::starting);
  const K8sNode* const node = find_by(*api->nodes, &K8sNode::name, member.node);
  if (node == nullptr) return;
  if (contains(node->pressures, "DiskPressure")) member.kubelet = outage::Kubelet::disk_pressure;
  if (node->ready != "True" || member.is_reached_by_entry == false)
    member.kubelet = outage::Kubelet::not_ready;
  if (node->ready != "True" && host != nullptr && host->running_units &&
      !contains(*host->running_units, kubelet_unit(facts, member.node)))
    member.kubelet = outage::Kubelet::stopped;
}

std::optional<bool> is_reached(const EntryFacts& entry, const Node& node) {
  std::optional<bool> reached;
  for (const std::string& address : node.addresses())
    if (entry.pinged.contains(address)) reached = reached == true || entry.pinged.at(address);
  return reached;
}

// DRBD's own device is only a guess, because LVM or LUKS may lie on it.
std::string device_of(const LintFacts& facts, const DrbdFacts& drbd, const std::string& place) {
  for (const HostFacts& host : facts.hosts)
    if (const MountFacts* const mount = host.mounts ? mount_at(host, place) : nullptr)
      return mount->device;
  const Argv devices = drbd.options ? drbd.options->values("device") : Argv();
  return devices.size() == 1 ? "/dev/drbd" + words_of(devices.front()).back() : "";
}

}  // namespace
}  // namespace member_state

outage::Member member_of(const LintFacts& facts, const std::string& node) {
  using namespace member_state;
  const Cluster& cluster = facts.cluster;
  const auto resources = resources_on(facts, node);
  const DrbdFacts& first = *resources.front();
  const HostFacts* const host = find_by(facts.hosts, &HostFacts::node, node);
  Member member{.node = node, .disk = Disk::up_to_date, .uses_quorum = true};
  member.has_copy = first.state ? !first.state->diskless_on_purpose()
                                : cluster.find_node(node)->has_copy() || facts.drbd.size() == 2;
  std::optional<Volume> worst;
  for (const DrbdFacts* drbd : resources) {
    member.presence = std::min(member.presence, presence_of(facts, *drbd));
    if (drbd->state) add_resource(*drbd, member);
    const Volume volume = host != nullptr
                              ? volume_of(*host, *drbd, place_of(cluster, drbd->resource))
                              : Volume::unknown;
    if (volume != Volume::unknown) worst = std::min(worst.value_or(volume), volume);
  }
  if (!member.is_up()) member = {node, member.has_copy, member.presence};
  member.volume = worst.value_or(Volume::unknown);
  for (const char* manager : {"pacemaker", "drbd-reactor"})
    if (first.is_managed_by(manager)) member.manager = manager;
  member.is_reached_by_entry = is_reached(facts.entry, *cluster.find_node(node));
  if (cluster.serves_from_pods() && !member.is_away())
    add_pods(facts, host, member);
  else if (host != nullptr)
    add_parts(cluster, *host, member);
  // DRBD 8.4 has no `secondary --force`.
  member.can_be_demoted =
      !first.is_version_8() ||
      (!member.is_suspended && (member.kubelet == outage::Kubelet::fine || !member.is_mounted()));
  return member;
}

std::vector<outage::Replica> replicas_of(const LintFacts& facts, const std::string& node) {
  using namespace member_state;
  const HostFacts* const host = find_by(facts.hosts, &HostFacts::node, node);
  std::vector<outage::Replica> replicas;
  for (const DrbdFacts* drbd : resources_on(facts, node)) {
    outage::Replica& one = replicas.emplace_back(
        outage::Replica{node, drbd->resource, place_of(facts.cluster, drbd->resource)});
    one.device = device_of(facts, *drbd, one.mount);
    const Volume volume = host != nullptr ? volume_of(*host, *drbd, one.mount) : Volume::unknown;
    if (drbd->state) one.state = *drbd->state;
    one.is_mounted =
        volume > Volume::unmounted || (volume == Volume::unknown && !one.mount.empty() &&
                                       drbd->state && drbd->state->role == "Primary");
    one.is_version_8 = drbd->is_version_8();
    one.kubelet_unit = kubelet_unit(facts, node);
  }
  return replicas;
}

}  // namespace ernstfall
