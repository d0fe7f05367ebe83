// state: all that the advice in an outage rests on. Several volumes or resources count as one, with
// the worst state of any.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "harness/foundation/core/enum_names.h"
#include "harness/foundation/drbd/generations.h"
#include "harness/input/cluster/cluster.h"

namespace ernstfall::outage {

using ernstfall::name_of;  // so that it is found for the enums of this namespace too

// `off`: its power control says so. `unread`: it answers, but does not tell DRBD's state.
enum class Presence : std::uint8_t { off, silent, unread, drbd_down, drbd_up };
constexpr auto enum_names(Presence) {
  return std::array{"off", "silent", "unread", "drbd-down", "drbd-up"};
}
// From the worst to the best.
enum class Disk : std::uint8_t {
  unknown,
  diskless,
  inconsistent,
  outdated,
  consistent,
  up_to_date
};
constexpr auto enum_names(Disk) {
  return std::array{"unknown", "diskless", "inconsistent", "outdated", "consistent", "up-to-date"};
}
enum class Connection : std::uint8_t { stand_alone, connecting, connected };
constexpr auto enum_names(Connection) {
  return std::array{"stand-alone", "connecting", "connected"};
}
// `failed`: the file system has stopped itself after an error.
enum class Volume : std::uint8_t { unknown, unmounted, failed, read_only, full, writable };
constexpr auto enum_names(Volume) {
  return std::array{"unknown", "unmounted", "failed", "read-only", "full", "writable"};
}
// `starting`: a pod is there, and not Ready.
enum class Service : std::uint8_t { unknown, stopped, starting, running };
constexpr auto enum_names(Service) {
  return std::array{"unknown", "stopped", "starting", "running"};
}
enum class Kubelet : std::uint8_t { fine, stopped, not_ready, disk_pressure };
constexpr auto enum_names(Kubelet) {
  return std::array{"fine", "stopped", "not-ready", "disk-pressure"};
}

// One end of a DRBD connection.
struct Link {
  std::string peer;
  Connection connection = Connection::connected;
  bool peer_is_primary = false;
  Disk peer_disk = Disk::unknown;
  bool is_resyncing = false;
  std::optional<std::uint64_t> unshared_bytes = {};  // written here, and not sent to the peer
  std::optional<std::int64_t> lost_s = {};           // when it last saw the peer's copy as current
};

// A unit, container or pod's container that ends again and again.
struct DyingPart {
  std::string name;
  std::int64_t restarts = 0;
  std::string why = {};     // without secrets; empty: not known
  Argv damaged_files = {};  // which are known to keep the service from starting
};

struct Member {
  std::string node;
  bool has_copy = true;  // false: a tiebreaker
  Presence presence = Presence::drbd_up;

  bool is_primary = false;
  Disk disk = Disk::unknown;
  bool has_quorum = true;
  bool is_suspended = false;
  std::vector<Link> links = {};
  std::vector<DrbdGeneration> generations = {};  // empty: not known

  bool uses_quorum = false;           // by the options in its kernel
  bool quorum_is_overridden = false;  // only its file has a quorum
  bool quorum_lacks_voters = false;   // it is switched on, but proves nothing
  bool is_synchronous = true;
  bool waits_at_boot = false;  // for a peer; what is ordered after DRBD cannot start meanwhile
  bool can_be_demoted = true;
  std::string manager = {};                  // "drbd-reactor", "pacemaker"
  std::optional<Argv> may_promote = Argv();  // running kScriptedFailovers; none: not known

  Volume volume = Volume::unknown;
  Service service = Service::unknown;
  Argv stopped_parts = {};  // units or containers
  std::optional<DyingPart> dying = {};
  Kubelet kubelet = Kubelet::fine;
  std::optional<bool> is_reached_by_entry = {};

  std::optional<Argv> holders =
      {};                         // of a Secondary's device; none: it is not open. Empty: unknown
  std::string reached_from = {};  // a peer, if only this machine is locked out of it
  bool is_unlisted = false;       // only DRBD names it

  bool is_up() const { return presence == Presence::drbd_up; }
  bool is_away() const { return presence == Presence::off || presence == Presence::silent; }
  bool has_data() const { return is_up() && disk >= Disk::outdated; }
  bool is_mounted() const { return volume > Volume::unmounted; }
  // As far as DRBD is concerned.
  bool can_write() const;
  const Link* link_to(const Member& peer) const;
  bool is_connected_to(const Member& peer) const;
};

// Pods that users need, and that are all on a node which is away.
struct StrandedPods {
  std::string name;
  std::string node;
  PodSelection pods = {};
};

struct NewAddress {
  std::string node;
  std::string now;
  std::string before;
  bool is_own_word = false;  // the node answers; otherwise Kubernetes says so
};

// What a node that answers could not tell, so that the state may lack an obstacle.
struct Gap {
  // `promotion`: it could have shown that none is safe. `writes`: that users' uploads fail.
  enum class Hides : std::uint8_t { detail, promotion, writes };
  std::string node;
  std::string what;  // "managers: systemctl is not there"
  Hides hides = Hides::detail;
};

struct State {
  std::vector<Member> members;
  std::string preferred;                  // the cluster file's Primary
  std::optional<bool> service_answers{};  // to a read
  bool service_is_off_volume = false;
  std::string entry{};  // the node where users arrive, if it is one without a copy
  Presence entry_presence = Presence::unread;
  std::string users_sent_to{};  // the only copy that the entry point's configuration names
  Argv others_away{};           // nodes that are neither members nor the entry point
  std::vector<StrandedPods> stranded{};
  Argv pod_may_stray_to{};  // other nodes that the scheduler may choose for a pod on the volume
  // By meaning_of() the answer of the status page. No restart and no failover cures them.
  bool is_in_maintenance = false;
  bool certificate_has_expired = false;
  bool is_out_of_sight = false;  // nothing answers, which this machine's own link would explain
  std::vector<NewAddress> new_addresses{};
  std::vector<Gap> gaps{};

  const Member* find(const std::string& node) const;
  // A connection that another member has to it, or nullptr.
  const Link* sighting_of(const Member& member) const;
  // Whether it may be Primary without our seeing it.
  bool may_write_unseen(const Member& member) const;
};

// How the data of `one` stands to that of `other`. A side that has written nothing alone is older
// or the same, whatever its generation.
DataAge age_of(const Member& one, const Member& other);

}  // namespace ernstfall::outage
