// parts: steps and sentences that several branches of the advice need.
#include "harness/analysis/outage/parts.h"

#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall::outage {

std::vector<const Member*> other_copies(const State& state, const Member& member) {
  std::vector<const Member*> copies;
  for (const Member& other : state.members)
    if (other.has_copy && &other != &member) copies.push_back(&other);
  return copies;
}

const Member* reachable_instead(const State& state, const Member& member) {
  if (member.is_reached_by_entry != false) return nullptr;
  for (const Member* other : other_copies(state, member))
    if (other->has_data() && other->is_reached_by_entry == true) return other;
  return nullptr;
}

bool waits_for(const Member& end, const Member& peer) {
  const Link* const link = end.link_to(peer);
  return link != nullptr && link->connection == Connection::connecting;
}

bool is_cut(const Member& one, const Member& other) {
  return waits_for(one, other) && waits_for(other, one);
}

bool stands_alone(const Member& end, const Member& peer) {
  const Link* const link = end.link_to(peer);
  return link != nullptr && link->connection == Connection::stand_alone;
}

void release_others(const State& state, const Member& primary, std::vector<Action>& actions) {
  for (const Member& other : state.members) {
    // Two Primaries that can both write and are connected are meant to be so.
    const bool is_allowed =
        other.can_write() && primary.is_primary && other.is_connected_to(primary);
    if (&other != &primary && other.is_up() && (other.is_primary || other.is_mounted()) &&
        !is_allowed)
      actions.push_back({other.can_be_demoted ? Act::release : Act::switch_off, other.node});
  }
}

void connect_all(const State& state, std::vector<Action>& actions) {
  const auto discards = [&actions](const Member& one, const Member& other) {
    return contains(actions, Action{Act::discard, one.node, other.node});
  };
  for (const Member& one : state.members)
    for (const Member& other : state.members) {
      if (!stands_alone(one, other) || (one.has_copy && returns_cut_off(state, other))) continue;
      const bool is_split =
          one.has_copy && other.has_copy && !discards(other, one) &&
          compare_generations(one.generations, other.generations) == DataAge::diverged;
      if (!is_split && !discards(one, other) &&
          !contains(actions, Action{Act::switch_off, one.node}))
        actions.push_back({Act::connect, one.node, other.node});
    }
}

Text describe_absence(const std::string& node, Presence presence) {
  return {presence == Presence::off ? Msg::now_is_off : Msg::now_is_silent, {node}};
}

Option bring_back(const std::string& node, Presence presence) {
  if (presence == Presence::off) return {{Msg::now_do_start, {node}}, {{Act::start_node, node}}};
  return {{Msg::now_do_reach, {node}}, {{Act::reach_node, node}}};
}

Option repair_link(const std::string& one, const std::string& other) {
  return {{Msg::now_do_repair_link, {one, other}}, {{Act::repair_link, one, other}}};
}

Text unshared_size(const Member& one, const Member& other) {
  const Link* const link = one.link_to(other);
  if (link == nullptr || link->unshared_bytes.value_or(0) == 0) return Msg::now_unknown_amount;
  return FigureValue{format_bytes(link->unshared_bytes.value_or(0))};
}

}  // namespace ernstfall::outage
