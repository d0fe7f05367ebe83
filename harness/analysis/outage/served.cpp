// served: how to get the second copy back. Nothing here may stop the node that serves users.
#include <algorithm>

#include "harness/analysis/outage/parts.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall::outage {
namespace {

class Redundancy {
 public:
  Redundancy(const State& state, const Member* serving, Advice& advice)
      : state_(state), serving_(serving), advice_(advice) {}

  void restore() {
    for (const Member& member : state_.members) look_at(member);
    look_at_links();
    look_at_other_nodes();
    if (!look_for_split_brain()) repair();
    std::ranges::move(by_hand_, std::back_inserter(advice_.options));
    if (advice_.reasons.empty()) return;
    if (advice_.which == Case::healthy) advice_.which = Case::degraded;
    if (serving_ != nullptr && !serving_->is_up() && advice_.users == Served::yes)
      advice_.reasons.insert(advice_.reasons.begin(),
                             Text(Msg::now_serves_unseen, {serving_->node}));
  }

 private:
  void say(Msg reason, std::vector<TextValue> values) {
    advice_.reasons.emplace_back(reason, std::move(values));
  }

  void look_at(const Member& member) {
    if (member.is_away()) {
      advice_.reasons.push_back(describe_absence(member.node, member.presence));
      const bool may_serve =
          state_.may_write_unseen(member) && (serving_ == nullptr || serving_ == &member);
      by_hand_.push_back(bring_back(member.node, member.presence));
      if (may_serve) by_hand_.back().title = {Msg::now_do_reach_gently, {member.node}};
    } else if (member.presence == Presence::drbd_down) {
      say(Msg::now_drbd_down, {member.node});
      repairs_.push_back({Act::bring_up, member.node});
    } else if (member.is_up() && member.has_copy && member.disk == Disk::diskless) {
      say(Msg::now_diskless, {member.node});
      by_hand_.push_back({{Msg::now_do_attach, {member.node}}, {{Act::attach, member.node}}});
      by_hand_.push_back(
          {{Msg::now_do_new_disk, {member.node}}, {{Act::use_new_disk, member.node}}});
    }
  }

  void look_at_links() {
    for (const Member& one : state_.members)
      for (const Member& other : state_.members) {
        if (stands_alone(one, other)) say(Msg::now_stand_alone, {one.node, other.node});
        if (&one >= &other || !is_cut(one, other)) continue;
        say(Msg::now_link_cut, {one.node, other.node});
        by_hand_.push_back(repair_link(one.node, other.node));
      }
  }

  void look_at_other_nodes() {
    for (const std::string& node : state_.others_away) say(Msg::now_is_silent, {node});
    if (!state_.entry.empty() && state_.entry_presence <= Presence::silent &&
        state_.find(state_.entry) == nullptr)
      say(Msg::now_is_silent, {state_.entry});
  }

  // Whether a copy has writes that the serving node lacks.
  bool look_for_split_brain() {
    for (const Member& kept : state_.members) {
      if (!kept.has_data() || (serving_ != nullptr ? serving_ != &kept : !kept.can_write()))
        continue;
      for (const Member* dropped : other_copies(state_, kept)) {
        if (!dropped->has_data() || dropped->is_connected_to(kept)) continue;
        const DataAge age = age_of(*dropped, kept);
        // It is not known which of two writers users reach, so the owner has to choose.
        const bool is_rival = serving_ == nullptr && dropped->can_write();
        if (age == DataAge::newer || age == DataAge::diverged || is_rival) keep(kept, *dropped);
      }
    }
    return advice_.which == Case::split_brain;
  }

  void keep(const Member& kept, const Member& dropped) {
    if (std::exchange(advice_.which, Case::split_brain) != Case::split_brain) {
      const Text which = serving_ != nullptr
                             ? Text(Msg::now_split_serving, {kept.node, dropped.node})
                             : Text(Msg::now_split_unknown_side);
      advice_.reasons = {{Msg::now_split_why, {dropped.node, kept.node}}, which};
    }
    advice_.promotion = Promotion::split_brain;
    const bool is_readable = dropped.is_mounted() && dropped.volume != Volume::writable &&
                             dropped.service != Service::running;
    Option look{{Msg::now_do_look, {dropped.node}}};
    if (!is_readable && dropped.manager.empty())
      look.actions = {{Act::open_for_reading, dropped.node}};
    disconnect_both_ends(dropped, kept, look);
    if (serving_ != nullptr) advice_.options.push_back(look);
    // DRBD would forget the order to discard at the next restart, so it waits for the link.
    if (is_cut(kept, dropped) && serving_ != nullptr) return;
    Option discard{{serving_ != nullptr ? Msg::now_do_discard : Msg::now_do_discard_if,
                    {kept.node, dropped.node}},
                   {},
                   {Msg::now_loses_writes, {dropped.node, inner(unshared_size(dropped, kept))}}};
    if (!dropped.is_mounted()) discard.actions.push_back({Act::close_after_reading, dropped.node});
    discard.actions.push_back(
        {dropped.can_be_demoted ? Act::release : Act::switch_off, dropped.node});
    if (dropped.can_be_demoted) discard.actions.push_back({Act::discard, dropped.node, kept.node});
    connect_all(state_, discard.actions);
    // DRBD connects only what stands alone, and the owner may have skipped the look.
    const Action refusal{Act::disconnect, kept.node, dropped.node};
    if (serving_ != nullptr && contains(look.actions, refusal))
      discard.actions.insert(discard.actions.end(),
                             {refusal, {Act::connect, kept.node, dropped.node}});
    advice_.options.push_back(discard);
  }

  void repair() {
    std::vector<Action> actions;
    if (serving_ != nullptr && serving_->is_up()) {
      end_former_primaries(*serving_, actions);
      restart_tiebreakers(*serving_, actions);
    }
    std::ranges::move(repairs_, std::back_inserter(actions));
    connect_all(state_, actions);
    // These two wait for every other repair, because they could cost the Primary its quorum.
    if (advice_.reasons.empty()) restart_stuck_resyncs(actions);
    if (advice_.reasons.empty()) restore_quorum(actions);
    if (!actions.empty()) advice_.options.push_back({Msg::now_do_repair, actions});
  }

  void end_former_primaries(const Member& primary, std::vector<Action>& actions) {
    release_others(state_, primary, actions);
    for (const Action& action : actions) say(Msg::now_former_primary, {action.node, primary.node});
    // Users may still reach the former one.
    if (!actions.empty() && advice_.users == Served::unknown)
      actions.push_back({Act::serve, primary.node});
    for (const Member* other : other_copies(state_, primary)) {
      if (!other->is_up() || other->is_connected_to(primary) || is_cut(primary, *other) ||
          !other->can_be_demoted ||
          compare_generations(other->generations, primary.generations) != DataAge::diverged)
        continue;
      say(other->has_data() ? Msg::now_wrote_nothing : Msg::now_inconsistent, {other->node});
      actions.push_back({Act::discard, other->node, primary.node});
    }
  }

  // A tiebreaker remembers the generation that it last saw, and may refuse any other until DRBD is
  // restarted there. It holds no data, and its vote is of no use to a Primary that it does not see.
  void restart_tiebreakers(const Member& primary, std::vector<Action>& actions) const {
    for (const Member& member : state_.members)
      if (member.is_up() && !member.has_copy && !member.is_primary &&
          (stands_alone(member, primary) || stands_alone(primary, member)))
        actions.push_back({Act::restart_drbd, member.node, primary.node});
  }

  // The current copy that is connected to `copy`, if none of them sends it anything.
  const Member* idle_source_of(const Member& copy) const {
    if (!copy.is_up() || copy.disk <= Disk::diskless || copy.disk == Disk::up_to_date)
      return nullptr;
    const Member* source = nullptr;
    for (const Member* other : other_copies(state_, copy)) {
      if (other->disk != Disk::up_to_date || !other->is_connected_to(copy)) continue;
      const Link& link = *other->link_to(copy);
      if (link.is_resyncing || link.peer_disk == Disk::up_to_date) return nullptr;
      source = other;
    }
    return source;
  }

  // The two ends of a connection can disagree about its resync, which then never begins.
  void restart_stuck_resyncs(std::vector<Action>& actions) {
    for (const Member& copy : state_.members) {
      const Member* const source = idle_source_of(copy);
      if (source == nullptr) continue;
      say(Msg::now_no_resync, {copy.node});
      if (copy.is_primary) continue;
      actions.push_back({Act::disconnect, copy.node, source->node});
      if (compare_generations(copy.generations, source->generations) != DataAge::diverged)
        actions.push_back({Act::connect, copy.node, source->node});
    }
  }

  void restore_quorum(std::vector<Action>& actions) {
    for (const Member& member : state_.members) {
      if (!member.is_up() || !member.quorum_is_overridden) continue;
      say(Msg::now_quorum_off, {member.node});
      // A copy that is still catching up may not count yet.
      if (!contains(member.links, &Link::is_resyncing, true))
        actions.push_back({Act::restore_quorum, member.node});
    }
  }

  const State& state_;
  const Member* const serving_;
  Advice& advice_;
  std::vector<Action> repairs_;
  std::vector<Option> by_hand_;
};

}  // namespace

void keep_serving(const State& state, const Member* serving, Advice& advice) {
  Redundancy(state, serving, advice).restore();
}

}  // namespace ernstfall::outage
