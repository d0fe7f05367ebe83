// advice: asks first whether users are served, and then which branch can help them.
#include "harness/analysis/outage/advice.h"

#include <algorithm>

#include "harness/analysis/outage/parts.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall::outage {
namespace {

using MemberList = std::vector<const Member*>;

template <typename Wanted>
MemberList members_that(const State& state, const Wanted& wanted) {
  MemberList found;
  for (const Member& member : state.members)
    if (std::invoke(wanted, member)) found.push_back(&member);
  return found;
}

bool takes_writes(const Member& member) {
  return member.can_write() && (!member.is_mounted() || member.volume == Volume::writable);
}

// The nodes from which the service's answer may have come.
MemberList possible_servers(const State& state) {
  MemberList all = members_that(state, [&state](const Member& member) {
    return (member.is_up() && (member.is_primary || member.is_mounted())) ||
           state.may_write_unseen(member);
  });
  const auto narrow = [&all](const auto& is_unlikely) {
    if (!std::ranges::all_of(all, is_unlikely)) std::erase_if(all, is_unlikely);
  };
  narrow([](const Member* one) { return one->service == Service::stopped; });
  narrow([](const Member* one) { return one->volume == Volume::unmounted; });
  narrow([&state](const Member* one) { return one->node != state.users_sent_to; });
  narrow([](const Member* one) { return one->is_reached_by_entry == false; });
  narrow([](const Member* one) { return one->service != Service::running; });
  narrow([](const Member* one) { return !one->is_up(); });
  return all;
}

// Every other member is seen to be without it.
bool lacks_quorum_unseen(const State& state, const Member& silent) {
  const auto is_known = [&silent](const Member& other) {
    return &other == &silent ||
           (other.presence != Presence::silent && other.presence != Presence::unread);
  };
  return contains(state.members, &Member::uses_quorum, true) &&
         state.sighting_of(silent) == nullptr && std::ranges::all_of(state.members, is_known);
}

Served by_the_service(const State& state) {
  if (!state.service_answers.has_value()) return Served::unknown;
  return *state.service_answers ? Served::yes : Served::no;
}

Served serves_users(const State& state, const Member& server) {
  if (!server.is_up())
    return lacks_quorum_unseen(state, server) ? Served::unknown : by_the_service(state);
  if (!takes_writes(server)) return Served::no;
  // The cluster file may not say where the volume is mounted.
  return server.volume == Volume::unmounted ? Served::unknown : by_the_service(state);
}

Served are_users_served(const State& state, const MemberList& servers) {
  if (state.service_answers == false || state.service_is_off_volume) return Served::no;
  if (state.members.empty()) return by_the_service(state);
  if (servers.empty()) return Served::no;
  const Served first = serves_users(state, *servers.front());
  const bool all_agree = std::ranges::all_of(
      servers, [&](const Member* server) { return serves_users(state, *server) == first; });
  return all_agree ? first : Served::unknown;
}

// The members are not asked at the same moment, and DRBD needs some seconds to notice a loss.
bool note_change(const State& state, Advice& advice) {
  for (const Member& one : state.members)
    for (const Member& other : state.members) {
      const bool is_told = other.presence != Presence::silent && other.presence != Presence::unread;
      if (!is_told || !one.is_connected_to(other) || other.is_connected_to(one)) continue;
      advice.which = Case::changing;
      advice.reasons.push_back({Msg::now_changing, {one.node, other.node}});
      if (advice.users != Served::yes && !contains(state.members, &Member::can_write, true)) {
        advice.promotion = Promotion::only_if;
        advice.candidate = one.has_copy ? one.node : "";
      }
      return true;
    }
  return false;
}

void help_with_writer(const State& state, const Member& writer, Advice& advice) {
  for (const Member* other : other_copies(state, writer)) {
    if (!other->has_data() || other->is_connected_to(writer)) continue;
    const DataAge age = age_of(*other, writer);
    if (age == DataAge::newer && reachable_instead(state, *other) == nullptr)
      return take_over(state, advice);
    if (age == DataAge::diverged && (other->can_write() || other->node == state.users_sent_to) &&
        reachable_instead(state, *other) == nullptr)
      return choose_side(state, writer, *other, advice);
  }
  walk_hops(state, writer, advice);
}

void bring_users_back(const State& state, Advice& advice) {
  if (!state.entry.empty() && state.entry_presence <= Presence::silent) {
    advice.which = Case::entry_down;
    advice.reasons = {{Msg::now_entry_down, {state.entry}},
                      describe_absence(state.entry, state.entry_presence)};
    advice.options.push_back(bring_back(state.entry, state.entry_presence));
    return;
  }
  if (state.members.empty() || note_change(state, advice)) return;
  MemberList writers = members_that(state, &Member::can_write);
  std::ranges::stable_sort(writers, std::greater(), [&state](const Member* one) {
    return std::pair(one->is_reached_by_entry != false, one->node == state.users_sent_to);
  });
  if (writers.empty()) return take_over(state, advice);
  help_with_writer(state, *writers.front(), advice);
}

Advice decide(const State& state) {
  Advice advice;
  MemberList servers = possible_servers(state);
  advice.users = are_users_served(state, servers);
  // Where it is open whether users are served, a Primary that can write is left alone.
  if (advice.users == Served::unknown)
    std::erase_if(servers, [&state](const Member* one) {
      return one->is_up() ? !takes_writes(*one) : state.sighting_of(*one) == nullptr;
    });
  const bool is_unread = contains(state.members, &Member::presence, Presence::unread) &&
                         !contains(state.members, &Member::is_away, true);
  const bool may_be_served = !servers.empty() || state.members.empty() || is_unread;
  if (advice.users == Served::yes || (advice.users == Served::unknown && may_be_served)) {
    if (!note_change(state, advice))
      keep_serving(state, servers.size() == 1 ? servers.front() : nullptr, advice);
    return advice;
  }
  bring_users_back(state, advice);
  if (advice.users == Served::unknown)
    advice.reasons.insert(advice.reasons.begin(), Msg::now_try_upload);
  return advice;
}

// The service has answered, so the rest of the cluster is judged as if it served.
Advice decide_while_closed(State state) {
  state.service_answers = true;
  Advice advice = decide(state);
  advice.users = Served::no;
  std::erase(advice.reasons, Text(Msg::now_try_upload));
  advice.reasons.insert(advice.reasons.begin(),
                        state.is_in_maintenance ? Msg::now_maintenance : Msg::now_expired);
  if (advice.which == Case::healthy)
    advice.which = state.is_in_maintenance ? Case::maintenance : Case::certificate_expired;
  return advice;
}

// No command of DRBD works without the address, and the node may run and have the newest copy.
void put_address_first(const NewAddress& address, Advice& advice) {
  advice.reasons.insert(
      advice.reasons.begin(),
      Text(address.is_own_word ? Msg::now_lost_address : Msg::now_listed_elsewhere,
           {address.node, address.now, address.before}));
  const std::vector<Action> reach{{Act::reach_node, address.node}};
  std::erase_if(advice.options, [&reach](const Option& one) { return one.actions == reach; });
  advice.options.insert(advice.options.begin(),
                        Option{{Msg::now_do_old_address, {address.node, address.before}}, reach});
  if (advice.promotion == Promotion::safe) advice.promotion = Promotion::only_if;
  if (advice.which != Case::split_brain) advice.which = Case::new_address;
}

// The nodes may all serve users, so nothing here restarts one.
Advice look_first(const State& state) {
  Advice advice;
  advice.which = Case::out_of_sight;
  advice.promotion = Promotion::only_if;
  advice.reasons.emplace_back(Msg::now_out_of_sight);
  for (const std::string& node : with_more(state.others_away, pluck(state.members, &Member::node)))
    advice.options.push_back({{Msg::now_do_look_at_node, {node}}, {{Act::reach_node, node}}});
  return advice;
}

void explain_unread_members(const State& state, Advice& advice) {
  for (const Member& member : state.members) {
    if (!member.reached_from.empty())
      advice.reasons.push_back({Msg::now_locked_out, {member.node, member.reached_from}});
    if (member.is_unlisted) advice.reasons.push_back({Msg::now_unlisted, {member.node}});
  }
}

void weigh_gaps(const State& state, Advice& advice) {
  for (const Gap& gap : state.gaps) {
    if (gap.hides == Gap::Hides::writes && advice.users == Served::yes)
      advice.users = Served::unknown;
    if (gap.hides == Gap::Hides::promotion && advice.promotion == Promotion::safe)
      advice.promotion = Promotion::only_if;
    if (advice.which != Case::healthy)
      add_once(advice.reasons, Text(Msg::now_gap, {gap.node, gap.what}));
  }
}

}  // namespace

Advice advise(const State& state) {
  if (state.is_out_of_sight) return look_first(state);
  const bool is_closed = state.is_in_maintenance || state.certificate_has_expired;
  Advice advice = is_closed ? decide_while_closed(state) : decide(state);
  if (advice.which != Case::healthy) {
    for (const NewAddress& address : state.new_addresses) put_address_first(address, advice);
    explain_unread_members(state, advice);
  }
  keep_apart(state, advice);
  weigh_gaps(state, advice);
  return advice;
}

}  // namespace ernstfall::outage
