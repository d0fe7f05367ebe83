// keep_apart: with a quorum, DRBD 9 ends a split brain by itself when the copies meet again, and
// overwrites the one that lacks the quorum. Only the owner may decide that.
#include "harness/analysis/outage/parts.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall::outage {
namespace {

bool ends_split_brains(const Member& member) {
  return member.uses_quorum || member.quorum_lacks_voters;
}

bool could_be_overwritten(const Member& copy, const Member& other) {
  if (!copy.has_data() || !other.has_data()) return false;
  const DataAge age = age_of(copy, other);
  return age == DataAge::newer || age == DataAge::diverged;
}

bool leads_to_overwriting(const Option& option, const Member& copy, const Member& other) {
  const auto does_on_other = [&](Act act) {
    return contains(option.actions, Action{act, other.node});
  };
  if (does_on_other(Act::serve) || does_on_other(Act::drop_quorum)) return true;
  // Whoever repairs one link may repair the others with it.
  return contains(option.actions, &Action::act, Act::repair_link) && !copy.can_write() &&
         compare_generations(copy.generations, other.generations) == DataAge::diverged;
}

void disconnect_first(const Member& end, const Member& peer, Option& option) {
  const Action disconnect{Act::disconnect, end.node, peer.node};
  if (waits_for(end, peer) && !contains(option.actions, disconnect))
    option.actions.insert(option.actions.begin(), disconnect);
}

// Then the members that are left can neither form a quorum nor agree to a second Primary.
bool writes_with_majority(const State& state, const Member& member) {
  const auto peers = std::ranges::count_if(
      state.members, [&member](const Member& one) { return member.is_connected_to(one); });
  return member.can_write() && member.uses_quorum &&
         2 * (static_cast<std::size_t>(peers) + 1) > state.members.size();
}

void cut_off_before_return(const State& state, const Member& away, Option& option) {
  if (!contains(option.actions, Action{Act::start_node, away.node}) &&
      !contains(option.actions, Action{Act::reach_node, away.node}))
    return;
  for (const Member* copy : other_copies(state, away)) disconnect_first(*copy, away, option);
}

}  // namespace

bool returns_cut_off(const State& state, const Member& member) {
  return member.has_copy && member.is_away() && state.sighting_of(member) == nullptr &&
         std::ranges::any_of(state.members, [&state](const Member& one) {
           return writes_with_majority(state, one);
         });
}

void disconnect_both_ends(const Member& copy, const Member& other, Option& option) {
  if (!ends_split_brains(copy) && !ends_split_brains(other)) return;
  disconnect_first(other, copy, option);
  disconnect_first(copy, other, option);
}

void keep_apart(const State& state, Advice& advice) {
  for (Option& option : advice.options)
    for (const Member& copy : state.members) {
      if (returns_cut_off(state, copy)) cut_off_before_return(state, copy, option);
      for (const Member* other : other_copies(state, copy))
        if (could_be_overwritten(copy, *other) && leads_to_overwriting(option, copy, *other))
          disconnect_both_ends(copy, *other, option);
    }
}

}  // namespace ernstfall::outage
