// member_state: a member's DRBD, volume and service, from what its node and Kubernetes said.
#include <algorithm>

#include "harness/analysis/check/dying_service.h"
#include "harness/analysis/check/outage_state.h"
#include "harness/execution/facts/containers.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/drbd/managers.h"
#include "harness/input/cluster/node_names.h"
#include "harness/input/kubernetes/objects.h"
#include "harness/input/kubernetes/pod_owners.h"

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

Disk disk_of(const std::string& word) {
  if (word == "UpToDate") return Disk::up_to_date;
  if (word == "Consistent") return Disk::consistent;
  if (word == "Outdated") return Disk::outdated;
  if (word == "Inconsistent") return Disk::inconsistent;
  return word == "Diskless" || word == "Failed" ? Disk::diskless : Disk::unknown;
}

Presence presence_of(const ClusterFacts& facts, const DrbdFacts& drbd) {
  if (drbd.running()) return Presence::drbd_up;
  if (drbd.is_down()) return Presence::drbd_down;
  if (contains(facts.switched_off, drbd.node)) return Presence::off;
  if (facts.is_locked_out_of(drbd.node)) return Presence::unread;
  const NodeFacts* const host = facts.find(drbd.node);
  const Errc why = drbd.state.error().code;
  const bool is_silent = why == Errc::timeout || why == Errc::unreachable;
  return is_silent && (host == nullptr || !host->text("mounts")) ? Presence::silent
                                                                 : Presence::unread;
}

// Where DRBD has other names for the members too, it is open which of its peers is the missing one.
Argv strangers_of(const DrbdFacts& drbd) {
  const Argv names = drbd.unlisted_peers();
  const bool is_clear =
      !names.empty() && drbd.state->connections.size() + 1 == drbd.members.size() + names.size();
  return is_clear ? names : Argv();
}

// What a member's state was made without, by what each could have shown.
struct Unread {
  Unknowns details;
  Unknowns against_promotion;
  Unknowns against_writes;
};

// The log may be old, so it only names a holder of a device that is open now.
void add_holders(const DrbdFacts& drbd, Member& member, Unread& unread) {
  Argv names = unread.against_promotion.take("holders", drbd.lines("holders"));
  const bool is_open = std::ranges::any_of(
      drbd.state->volumes, [](const auto& volume) { return volume.second.is_open == true; });
  if (drbd.is_primary() || (names.empty() && !is_open)) return;
  const std::string logged = unread.details.take("log", drbd.log()).held_open_by;
  if (names.empty() && !logged.empty()) names.push_back(logged);
  member.holders = with_more(member.holders.value_or(Argv()), names);
}

void add_link(const DrbdFacts& drbd, const std::string& name, const DrbdConnection& seen,
              const DrbdLog& log, Member& member) {
  using outage::Connection;
  const std::string peer =
      contains(strangers_of(drbd), name) ? name : drbd_peer(drbd.members, drbd.node, name);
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
  if (const auto lost = log.lost_copy_s.find(name); lost != log.lost_copy_s.end())
    link->lost_s = std::min(link->lost_s.value_or(lost->second), lost->second);
}

bool has_quorum_option(const Result<DrbdOptions>& options, std::size_t members) {
  return options && std::ranges::any_of(options->values("quorum"), [members](const auto& option) {
           return is_drbd_quorum(option, members);
         });
}

void add_resource(const DrbdFacts& drbd, Member& member, Unread& unread) {
  for (const char* section : {"version", "options", "config", "addresses", "name"})
    unread.against_promotion.take(section, drbd.text(section));
  const DrbdLog log = unread.details.take("log", drbd.log());
  const DrbdNodeState& state = *drbd.state;
  member.is_primary = member.is_primary || state.role == "Primary";
  if (state.role == "Primary" && !state.suspended.empty() && state.suspended != "no")
    member.is_suspended = true;
  for (const auto& [number, volume] : state.volumes) {
    member.disk = std::min(member.disk, disk_of(volume.disk));
    member.has_quorum = member.has_quorum && volume.quorum != false;
  }
  for (const auto& [name, connection] : state.connections)
    add_link(drbd, name, connection, log, member);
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
  if (!unread.details.take("boot-wait", drbd.lines("boot-wait")).empty())
    member.waits_at_boot = true;
  if (const auto generations = drbd.text("generations").and_then(parse_generations))
    std::ranges::copy(*generations, std::back_inserter(member.generations));
}

std::optional<Mount> mount_at(const std::vector<Mount>& mounts, const std::string& place) {
  std::optional<Mount> topmost;
  for (const Mount& mount : mounts)
    if (mount.place == place && mount.type != "autofs") topmost = mount;
  return topmost;
}

bool is_full(const NodeFacts& host, const std::string& place, Unknowns& unknown) {
  const auto has_less_than = [&](const char* section, std::uint64_t least) {
    const std::vector<FreeSpace> all = unknown.take(section, free_space_of(host, section));
    const FreeSpace* const space = find_by(all, &FreeSpace::place, place);
    return space != nullptr && space->free < least;
  };
  return has_less_than("space", kFullBelowKib) || has_less_than("inodes", 1);
}

std::string place_of(const Cluster& cluster, const std::string& resource) {
  for (const Cluster& view : cluster.each_resource())
    if (view.drbd && view.drbd->resource == resource) return view.drbd->mount;
  return {};
}

Volume volume_of(const ClusterFacts& facts, const DrbdFacts& drbd, Unread& unread) {
  const NodeFacts* const host = facts.find(drbd.node);
  const std::string place = place_of(facts.cluster, drbd.resource);
  if (host == nullptr || place.empty()) return Volume::unknown;
  Unknowns& unknown = drbd.is_primary() ? unread.against_writes : unread.details;
  const std::optional<Mount> mount = mount_at(unknown.take("mounts", mounts_of(*host)), place);
  if (!mount) return host->text("mounts") ? Volume::unmounted : Volume::unknown;
  if (mount->has_stopped_writing() || unread.details.take("log", drbd.log()).has_aborted_journal)
    return Volume::failed;
  if (mount->has("ro")) return Volume::read_only;
  return is_full(*host, place, unknown) ? Volume::full : Volume::writable;
}

void add_parts(const Cluster& cluster, const NodeFacts& host, Member& member, Unread& unread) {
  const auto containers = containers_of(host);
  const auto stopped_units = host.lines("stopped-service");
  const bool has_units = cluster.service && !cluster.service->units.empty();
  if (cluster.serves_from_containers()) unread.details.take("containers", containers);
  if (has_units) unread.details.take("stopped-service", stopped_units);
  if (cluster.serves_from_containers() && containers) {
    for (const std::string& name : cluster.service->containers->names)
      if (const auto* one = find_by(*containers, &NodeContainer::name, name);
          one == nullptr || !one->is_running)
        member.stopped_parts.push_back(name);
  } else if (has_units && stopped_units) {
    member.stopped_parts = *stopped_units;
  } else {
    return;
  }
  member.service = member.stopped_parts.empty() ? Service::running : Service::stopped;
}

std::string kubelet_unit(const ClusterFacts& facts, const std::string& node) {
  const NodeFacts* const host = facts.find(node);
  const auto told = host != nullptr ? host->word("kubernetes") : Result<std::string>("k3s");
  const std::string kind = told ? *told : "k3s";
  const bool is_control = facts.cluster.find_node(node)->has_role("control");
  if (kind == "k3s") return is_control ? "k3s.service" : "k3s-agent.service";
  if (kind == "rke2") return is_control ? "rke2-server.service" : "rke2-agent.service";
  return "kubelet.service";
}

void add_pods(const ClusterFacts& facts, const NodeFacts* host, Member& member, Unread& unread) {
  const K8sFacts* const api = facts.k8s_that_answers();
  if (api == nullptr || !api->check_list("pods") || !api->check_list("nodes")) return;
  member.service = Service::stopped;
  for (const Json& pod : api->items("pods"))
    if (serves_users(facts.cluster, pod) && node_of_pod(facts.cluster, *api, pod) == member.node &&
        !has_ended(pod) && gone_by(pod).empty())
      member.service =
          std::max(member.service, is_ready(pod) ? Service::running : Service::starting);
  const auto name_of = [&facts](const Json& one) { return own_node_name(facts.cluster, one); };
  const Json* const node = find_by(api->items("nodes"), name_of, member.node);
  if (node == nullptr) return;
  if (kubernetes_condition(*node, "DiskPressure") == "True")
    member.kubelet = outage::Kubelet::disk_pressure;
  if (!is_ready(*node) || member.is_reached_by_entry == false)
    member.kubelet = outage::Kubelet::not_ready;
  if (is_ready(*node) || host == nullptr) return;
  unread.details.take("kubernetes", host->word("kubernetes"));
  const Argv units = unread.details.take("running-units", unit_names(*host, "running-units"));
  if (host->text("running-units") && !contains(units, kubelet_unit(facts, member.node)))
    member.kubelet = outage::Kubelet::stopped;
}

std::optional<Argv> scripted_failovers_on(const NodeFacts& host) {
  const Fact<Argv> units = unit_names(host, "running-units").or_none();
  if (!units) return std::nullopt;
  return where(*units, [](const std::string& unit) { return contains(kScriptedFailovers, unit); });
}

std::optional<bool> is_reached(const NodeFacts& entry, const Node& node) {
  std::optional<bool> reached;
  const Fact<Pairs> pings = pairs_of(entry, "pings");
  if (!pings) return std::nullopt;
  for (const auto& [address, answers] : *pings)
    if (contains(node.addresses(), address)) reached = reached == true || answers == "yes";
  return reached;
}

// DRBD's own device is only a guess, because LVM or LUKS may lie on it.
std::string device_of(const ClusterFacts& facts, const DrbdFacts& drbd, const std::string& place) {
  for (const NodeFacts& host : facts.nodes)
    if (const auto mounts = mounts_of(host))
      if (const auto mount = mount_at(*mounts, place)) return mount->device;
  const Argv devices = drbd.options ? drbd.options->values("device") : Argv();
  return devices.size() == 1 ? "/dev/drbd" + words_of(devices.front()).back() : "";
}

}  // namespace
}  // namespace member_state

void add_gaps(const std::string& node, const Unknowns& unknown, outage::Gap::Hides hides,
              outage::State& state) {
  for (const std::string& what : unknown.reasons) state.gaps.push_back({node, what, hides});
}

void add_member(const ClusterFacts& facts, const std::string& node, outage::State& state) {
  using namespace member_state;
  Unread unread;
  const Cluster& cluster = facts.cluster;
  const auto resources = facts.resources(node);
  const DrbdFacts& first = *resources.front();
  const NodeFacts* const host = facts.find(node);
  Member member{.node = node, .disk = Disk::up_to_date, .uses_quorum = true};
  member.has_copy = first.running() ? !first.state->diskless_on_purpose()
                                    : cluster.find_node(node)->has_copy() || facts.drbd.size() == 2;
  std::optional<Volume> worst;
  for (const DrbdFacts* drbd : resources) {
    member.presence = std::min(member.presence, presence_of(facts, *drbd));
    if (drbd->running()) add_resource(*drbd, member, unread);
    const Volume volume = volume_of(facts, *drbd, unread);
    // The advice unmounts the volume anyway.
    if (drbd->running() && volume <= Volume::unmounted) add_holders(*drbd, member, unread);
    if (volume != Volume::unknown) worst = std::min(worst.value_or(volume), volume);
  }
  if (!member.is_up()) member = {node, member.has_copy, member.presence};
  if (facts.second_look.locked_out.contains(node))
    member.reached_from = facts.second_look.locked_out.at(node);
  member.volume = worst.value_or(Volume::unknown);
  member.manager = unread.against_promotion.take("managers", first.manager());
  if (host != nullptr) member.may_promote = scripted_failovers_on(*host);
  member.is_reached_by_entry = is_reached(facts.entry, *cluster.find_node(node));
  if (cluster.serves_from_pods() && !member.is_away())
    add_pods(facts, host, member, unread);
  else if (host != nullptr)
    add_parts(cluster, *host, member, unread);
  member.dying = dying_part_of(facts, node, unread.details);
  // DRBD 8.4 has no `secondary --force`.
  member.can_be_demoted =
      !first.is_version_8() ||
      (!member.is_suspended && (member.kubelet == outage::Kubelet::fine || !member.is_mounted()));
  state.members.push_back(member);
  // The advice already reckons with anything of a member that does not answer.
  if (member.is_away() || (!member.is_up() && !first.whole)) return;
  if (member.presence == Presence::unread) unread.against_promotion.take("state", first.state);
  add_gaps(node, unread.against_promotion, outage::Gap::Hides::promotion, state);
  add_gaps(node, unread.against_writes, outage::Gap::Hides::writes, state);
  add_gaps(node, unread.details, outage::Gap::Hides::detail, state);
}

std::vector<outage::Member> unlisted_members(const ClusterFacts& facts) {
  std::vector<outage::Member> found;
  for (const DrbdFacts& drbd : facts.drbd)
    for (const std::string& name : member_state::strangers_of(drbd)) {
      if (contains(found, &outage::Member::node, name)) continue;
      const auto& volumes = drbd.state->connections.at(name).volumes;
      const bool is_tiebreaker = !volumes.empty() && volumes.begin()->second.peer_client == true;
      found.push_back({.node = name,
                       .has_copy = !is_tiebreaker,
                       .presence = outage::Presence::unread,
                       .is_unlisted = true});
    }
  return found;
}

std::vector<outage::Replica> replicas_of(const ClusterFacts& facts, const std::string& node) {
  using namespace member_state;
  std::vector<outage::Replica> replicas;
  for (const DrbdFacts* drbd : facts.resources(node)) {
    outage::Replica& one = replicas.emplace_back(
        outage::Replica{node, drbd->resource, place_of(facts.cluster, drbd->resource)});
    one.device = device_of(facts, *drbd, one.mount);
    Unread noted_with_member;
    const Volume volume = volume_of(facts, *drbd, noted_with_member);
    if (drbd->running()) one.state = *drbd->state;
    one.is_mounted = volume > Volume::unmounted ||
                     (volume == Volume::unknown && !one.mount.empty() && drbd->is_primary());
    one.is_version_8 = drbd->is_version_8();
    one.kubelet_unit = kubelet_unit(facts, node);
  }
  return replicas;
}

}  // namespace ernstfall
