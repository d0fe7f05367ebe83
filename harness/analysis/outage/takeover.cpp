// takeover: which copy becomes Primary, and what to try before a promotion that may lose data.
#include <algorithm>

#include "harness/analysis/outage/parts.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall::outage {
namespace {

bool needs_force(const Member& member) {
  return !member.has_quorum || member.disk != Disk::up_to_date;
}

// Then the owner cannot check whether the other copy has taken an upload since.
bool parted_at_unknown_time(const Member& candidate, const Member& other) {
  const Link* const link = candidate.link_to(other);
  return !candidate.uses_quorum && link != nullptr && link->connection != Connection::connected &&
         !link->lost_s;
}

// Among copies with the same data.
auto preference(const State& state, const Member& member) {
  return std::array{member.is_reached_by_entry != false, !needs_force(member), member.is_primary,
                    member.node == state.users_sent_to, member.node == state.preferred};
}

const Member* newest_copy(const State& state) {
  const Member* best = nullptr;
  for (const Member& member : state.members) {
    if (!member.is_up() || member.disk < Disk::inconsistent) continue;
    const DataAge age = best != nullptr ? age_of(member, *best) : DataAge::newer;
    if (age == DataAge::newer ||
        (age != DataAge::older && preference(state, member) > preference(state, *best)))
      best = &member;
  }
  return best;
}

// Without a quorum, only this mark keeps the other copy from being promoted too, as at its next boot.
void fence_other_copies(const State& state, const Member& candidate, std::vector<Action>& actions) {
  for (const Member* other : other_copies(state, candidate))
    if (other->is_up() && other->disk > Disk::outdated && !other->uses_quorum &&
        other->can_be_demoted && !other->is_connected_to(candidate))
      actions.push_back({Act::outdate, other->node});
}

// Everything but the way past copies that cannot be seen.
void add_promotion(const State& state, const Member& candidate, Option& option) {
  std::vector<Action>& actions = option.actions;
  const auto add = [&](Act act) { actions.push_back({act, candidate.node}); };
  release_others(state, candidate, actions);
  fence_other_copies(state, candidate, actions);
  if (candidate.is_primary && candidate.disk == Disk::up_to_date) {
    if (!candidate.has_quorum) return add(Act::drop_quorum);
    if (candidate.is_suspended) return add(Act::resume);
  } else {
    // What is left of an earlier time as Primary has lost writes to its disk.
    if (candidate.is_primary || candidate.is_mounted()) add(Act::release);
    if (candidate.waits_at_boot) add(Act::end_boot_wait);
    if (needs_force(candidate)) add(Act::force);
  }
  add(Act::serve);
}

class Takeover {
 public:
  Takeover(const State& state, Advice& advice) : state_(state), advice_(advice) {}

  void without_candidate() {
    for (const Member& member : state_.members)
      if (member.has_copy) offer_to_examine(member, true);
    if (advice_.which == Case::healthy) advice_.which = Case::no_copy;
    advice_.promotion = Promotion::unsafe;
  }

  void with(const Member& candidate) {
    advice_.candidate = candidate.node;
    advice_.promotion = Promotion::safe;
    describe_primaries();
    const bool is_forced = needs_force(candidate);
    for (const Member* other : other_copies(state_, candidate)) {
      if (other->is_up() && other->disk > Disk::diskless) compare(candidate, *other);
      offer_to_examine(*other, is_forced || parted_at_unknown_time(candidate, *other));
    }
    offer_to_connect(candidate);
    offer_way_from_entry(candidate);
    const bool comes_later = !advice_.options.empty();
    const bool is_refused = offer_to_close_devices(candidate);
    Option promotion;
    weigh_unseen_copies(state_, candidate, advice_, promotion);
    add_promotion(state_, candidate, promotion);
    const Case which = case_of(candidate, promotion);
    if (advice_.which == Case::healthy)
      advice_.which = which;
    else
      advice_.promotion = std::max(advice_.promotion, Promotion::only_if);
    if (which == Case::suspended || (which == Case::no_quorum && promotion.may_lose.empty()))
      advice_.promotion = Promotion::not_needed;
    promotion.title = title_of(candidate, which, promotion);
    if (comes_later || is_refused)
      promotion.title = {is_refused ? Msg::now_then : Msg::now_otherwise, {inner(promotion.title)}};
    advice_.options.push_back(promotion);
  }

 private:
  void say(Msg reason, std::vector<TextValue> values) {
    add_once(advice_.reasons, Text(reason, std::move(values)));
  }
  void first(Case which, Option option) {
    if (advice_.which == Case::healthy) advice_.which = which;
    advice_.options.push_back(std::move(option));
  }

  void describe_primaries() {
    for (const Member& member : state_.members) {
      if (!member.is_up() || !member.is_primary || member.can_write()) continue;
      say(!member.has_quorum    ? Msg::now_no_quorum
          : member.is_suspended ? Msg::now_suspended
                                : Msg::now_no_data,
          {member.node});
    }
    const bool is_known = std::ranges::all_of(state_.members, [](const Member& member) {
      return !member.has_copy || (member.is_up() && !member.is_primary);
    });
    if (is_known) say(Msg::now_no_primary, {});
  }

  void compare(const Member& candidate, const Member& other) {
    if (!candidate.has_data()) return;
    const std::vector<TextValue> names{other.node, candidate.node};
    if (!other.has_data()) return say(Msg::now_inconsistent, names);
    if (candidate.is_connected_to(other)) return say(Msg::now_connected, names);
    const DataAge by_identifiers = compare_generations(candidate.generations, other.generations);
    if (by_identifiers == DataAge::unknown) {
      advice_.promotion = std::max(advice_.promotion, Promotion::only_if);
      return say(Msg::now_no_identifiers, names);
    }
    say(by_identifiers == DataAge::same    ? Msg::now_same_generation
        : by_identifiers == DataAge::newer ? Msg::now_newer_generation
                                           : Msg::now_wrote_nothing,
        names);
  }

  // Its data may be the newest, and looking at it costs nothing.
  void offer_to_examine(const Member& copy, bool even_if_away) {
    const std::string& node = copy.node;
    if (copy.presence == Presence::drbd_down) {
      say(Msg::now_drbd_down, {node});
      first(Case::drbd_down, {{Msg::now_do_bring_up, {node}}, {{Act::bring_up, node}}});
    } else if (copy.presence == Presence::unread) {
      say(Msg::now_unread, {node});
      first(Case::no_copy, {{Msg::now_do_show_drbd, {node}}, {{Act::show_drbd, node}}});
    } else if (copy.is_up() && copy.disk <= Disk::diskless) {
      say(Msg::now_diskless, {node});
      first(Case::no_copy, {{Msg::now_do_attach, {node}}, {{Act::attach, node}}});
    } else if (copy.is_away() && even_if_away) {
      if (advice_.candidate.empty())
        advice_.reasons.push_back(describe_absence(node, copy.presence));
      advice_.options.push_back(bring_back(node, copy.presence));
    }
  }

  // Two copies that meet again have a quorum, and need no force.
  void offer_to_connect(const Member& candidate) {
    if (!needs_force(candidate) && !contains(state_.members, &Member::is_primary, true)) return;
    for (const Member* other : other_copies(state_, candidate)) {
      if (!other->is_up() || other->is_connected_to(candidate) || other->can_write()) continue;
      Option reconnect{Msg::now_do_reconnect};
      if (other->is_primary && age_of(*other, candidate) == DataAge::older)
        release_others(state_, candidate, reconnect.actions);
      connect_all(state_, reconnect.actions);
      const auto alone = std::ranges::find_if(reconnect.actions, [&](const Action& action) {
        return action.act == Act::connect && state_.find(action.node)->has_copy &&
               state_.find(action.other)->has_copy;
      });
      if (alone != reconnect.actions.end()) {
        say(Msg::now_stand_alone, {alone->node, alone->other});
        first(Case::disconnected, reconnect);
      } else if (is_cut(candidate, *other)) {
        say(Msg::now_link_cut, {candidate.node, other->node});
        advice_.options.push_back(repair_link(candidate.node, other->node));
      }
    }
  }

  // DRBD promotes no node while a peer has the device open, if only for reading.
  bool offer_to_close_devices(const Member& candidate) {
    bool any = false;
    for (const Member& peer : state_.members) {
      if (!peer.holders || candidate.is_primary || !candidate.is_connected_to(peer)) continue;
      const Text who =
          peer.holders->empty() ? Text(Msg::now_unknown_holder) : Text(join(*peer.holders, ", "));
      say(Msg::now_held_open, {peer.node, candidate.node, inner(who)});
      first(Case::held_open, {{Msg::now_do_close_device, {peer.node, inner(who)}},
                              {{Act::close_device, peer.node}}});
      any = true;
    }
    return any;
  }

  // A promotion helps nobody who cannot get there. A firewall may drop the ping alone, so DRBD on
  // the entry point has to agree.
  void offer_way_from_entry(const Member& candidate) {
    const Member* const entry = state_.find(state_.entry);
    if (entry == nullptr || candidate.is_reached_by_entry != false || !is_cut(*entry, candidate))
      return;
    say(Msg::now_no_ping, {entry->node, candidate.node});
    advice_.options.push_back(repair_link(entry->node, candidate.node));
  }

  Case case_of(const Member& candidate, const Option& promotion) const {
    const auto does = [&promotion](Act act) {
      return contains(promotion.actions, &Action::act, act);
    };
    if (does(Act::drop_quorum)) return Case::no_quorum;
    if (does(Act::resume)) return Case::suspended;
    if (does(Act::force)) return Case::forced_promotion;
    const bool is_calm = std::ranges::all_of(
        other_copies(state_, candidate),
        [](const Member* other) { return other->is_up() && !other->is_primary; });
    return is_calm ? Case::no_primary : Case::failover;
  }

  static Text title_of(const Member& candidate, Case which, const Option& promotion) {
    const Msg title = which == Case::no_quorum          ? Msg::now_do_drop_quorum
                      : which == Case::suspended        ? Msg::now_do_resume
                      : which == Case::forced_promotion ? Msg::now_do_force
                      : which == Case::no_primary       ? Msg::now_do_serve
                                                        : Msg::now_do_failover;
    const Text what(title, {candidate.node});
    const Action* const off = find_by(promotion.actions, &Action::act, Act::switch_off);
    return off == nullptr ? what : Text(Msg::now_after_switching_off, {inner(what), off->node});
  }

  const State& state_;
  Advice& advice_;
};

Option serve_from(const State& state, const Member& kept, const Member& other, Advice& advice) {
  Option option{{Msg::now_do_serve, {kept.node}}};
  const DataAge age = age_of(other, kept);
  if (!kept.is_connected_to(other) && (age == DataAge::newer || age == DataAge::diverged))
    option.may_lose = {Msg::now_hides_writes, {other.node, inner(unshared_size(other, kept))}};
  weigh_unseen_copies(state, kept, advice, option);
  add_promotion(state, kept, option);
  return option;
}

}  // namespace

void take_over(const State& state, Advice& advice) {
  const Member* const candidate = newest_copy(state);
  if (candidate == nullptr) return Takeover(state, advice).without_candidate();
  if (const Member* const reached = reachable_instead(state, *candidate))
    return get_around_network(state, *candidate, *reached, advice);
  for (const Member* other : other_copies(state, *candidate))
    if (other->has_data() && age_of(*other, *candidate) == DataAge::diverged)
      return choose_side(state, *candidate, *other, advice);
  Takeover(state, advice).with(*candidate);
}

void get_around_network(const State& state, const Member& cut_off, const Member& reached,
                        Advice& advice) {
  advice.which = Case::network;
  advice.candidate = reached.node;
  advice.reasons.push_back({Msg::now_ping_only, {state.entry, cut_off.node, reached.node}});
  Option move = serve_from(state, reached, cut_off, advice);
  move.title = {Msg::now_otherwise, {inner({Msg::now_do_failover, {reached.node}})}};
  // A Primary that can write may do so at any moment, until it is stopped.
  if (move.may_lose.empty() && cut_off.can_write() && !cut_off.is_connected_to(reached))
    move.may_lose = {Msg::now_hides_writes, {cut_off.node, inner(unshared_size(cut_off, reached))}};
  advice.promotion =
      std::max(advice.promotion, move.may_lose.empty() ? Promotion::safe : Promotion::unsafe);
  advice.options = {repair_link(state.entry, cut_off.node), move};
}

void choose_side(const State& state, const Member& one, const Member& other, Advice& advice) {
  advice.which = Case::split_brain;
  advice.reasons = {{Msg::now_split_why, {other.node, one.node}}, Msg::now_split_choose};
  const bool is_other_first =
      other.node == state.users_sent_to && other.is_reached_by_entry != false;
  advice.options = {serve_from(state, one, other, advice), serve_from(state, other, one, advice)};
  if (is_other_first) std::swap(advice.options.front(), advice.options.back());
  advice.options.back().title = {Msg::now_or, {inner(advice.options.back().title)}};
  advice.promotion = Promotion::split_brain;
}

}  // namespace ernstfall::outage
