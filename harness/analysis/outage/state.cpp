// state: what follows from the members' states, before any advice.
#include "harness/analysis/outage/state.h"

#include "harness/foundation/core/lists.h"

namespace ernstfall::outage {
namespace {

bool has_written_alone(const Member& one, const Member& other) {
  const Link* const link = one.link_to(other);
  return link == nullptr || link->unshared_bytes != 0U;
}

// A Primary that has crashed also counts blocks as written, so only the identifiers can clear it.
DataAge age_by_writes(const Member& one, const Member& other) {
  if (has_written_alone(one, other))
    return has_written_alone(other, one) ? DataAge::diverged : DataAge::newer;
  return has_written_alone(other, one) ? DataAge::older : DataAge::same;
}

DataAge age_by_disks(const Member& one, const Member& other) {
  if (one.disk == other.disk) return DataAge::same;
  return one.disk > other.disk ? DataAge::newer : DataAge::older;
}

}  // namespace

bool Member::can_write() const {
  const bool has_current_peer = std::ranges::any_of(links, [](const Link& link) {
    return link.connection == Connection::connected && link.peer_disk == Disk::up_to_date;
  });
  return is_up() && is_primary && has_quorum && !is_suspended &&
         (disk == Disk::up_to_date || has_current_peer);
}

const Link* Member::link_to(const Member& peer) const {
  return is_up() ? find_by(links, &Link::peer, peer.node) : nullptr;
}

bool Member::is_connected_to(const Member& peer) const {
  const Link* const link = link_to(peer);
  return link != nullptr && link->connection == Connection::connected;
}

const Member* State::find(const std::string& node) const {
  return find_by(members, &Member::node, node);
}

const Link* State::sighting_of(const Member& member) const {
  for (const Member& other : members)
    if (other.is_connected_to(member)) return other.link_to(member);
  return nullptr;
}

bool State::may_write_unseen(const Member& member) const {
  if (member.presence != Presence::silent && member.presence != Presence::unread) return false;
  const Link* const sighting = sighting_of(member);
  return sighting != nullptr ? sighting->peer_is_primary : member.has_copy;
}

DataAge age_of(const Member& one, const Member& other) {
  if (one.is_connected_to(other) || !one.has_data() || !other.has_data())
    return age_by_disks(one, other);
  const DataAge age = compare_generations(one.generations, other.generations);
  if (age == DataAge::newer || age == DataAge::older) return age;
  if (age == DataAge::same && one.is_synchronous && other.is_synchronous) return age;
  const DataAge by_writes = age_by_writes(one, other);
  if (age == DataAge::unknown && by_writes == DataAge::same) return age_by_disks(one, other);
  return age == DataAge::same && by_writes == DataAge::diverged ? age : by_writes;
}

}  // namespace ernstfall::outage
