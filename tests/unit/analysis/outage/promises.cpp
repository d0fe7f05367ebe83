// promises: follows each option's actions, and keeps track of who could write.
#include "tests/unit/analysis/outage/promises.h"

#include <set>

#include "harness/foundation/core/lists.h"

namespace ernstfall::outage {
namespace promises {
namespace {

const Link* link_between(const Member& from, const std::string& to) {
  return from.presence == Presence::drbd_up ? find_by(from.links, &Link::peer, to) : nullptr;
}
bool sees(const Member& from, const std::string& to) {
  const Link* const link = link_between(from, to);
  return link != nullptr && link->connection == Connection::connected;
}
bool waits_for(const Member& from, const Member& to) {
  const Link* const link = link_between(from, to.node);
  return link != nullptr && link->connection == Connection::connecting;
}
bool holds_data(const Member& member) {
  return member.presence == Presence::drbd_up && member.disk > Disk::inconsistent;
}
bool is_writer(const Member& member) {
  const bool has_data = member.disk == Disk::up_to_date ||
                        std::ranges::any_of(member.links, [&member](const auto& link) {
                          return sees(member, link.peer) && link.peer_disk == Disk::up_to_date;
                        });
  return member.presence == Presence::drbd_up && member.is_primary && member.has_quorum &&
         !member.is_suspended && has_data;
}
bool may_write_in_the_dark(const State& state, const Member& member) {
  const bool is_known_secondary =
      std::ranges::any_of(state.members, [&member](const Member& other) {
        return sees(other, member.node) && !link_between(other, member.node)->peer_is_primary;
      });
  return member.has_copy && member.presence == Presence::silent && !is_known_secondary;
}

// Whether `one` has, or may have, flushed writes that `other` lacks.
bool may_have_more(const Member& one, const Member& other) {
  if (sees(other, one.node) && other.disk == Disk::up_to_date)
    return one.disk == Disk::diskless && !one.is_primary;
  if (one.presence != Presence::drbd_up || one.disk == Disk::diskless) return true;
  if (!holds_data(other)) return true;
  if (!holds_data(one) || one.generations.empty() || other.generations.empty()) return false;
  const DrbdGeneration& own = one.generations.front();
  const DrbdGeneration& theirs = other.generations.front();
  if (own.current == theirs.current || contains(theirs.earlier, own.current)) return false;
  return contains(own.earlier, theirs.current) ||
         link_between(one, other.node)->unshared_bytes != 0U;
}

bool makes_writer(const State& state, const Action& action) {
  return action.act == Act::force || action.act == Act::drop_quorum || action.act == Act::resume ||
         (action.act == Act::serve && !state.find(action.node)->is_primary);
}

class Judge {
 public:
  Judge(const State& state, const Advice& advice) : state_(state), advice_(advice) {}

  Argv judge() {
    const bool may_take_writes = std::ranges::any_of(state_.members, [this](const Member& one) {
      return one.presence == Presence::unread || may_write_in_the_dark(state_, one) ||
             (is_writer(one) && (one.volume == Volume::writable || one.volume == Volume::unknown));
    });
    expect(advice_.users != Served::yes || (may_take_writes && state_.service_answers == true),
           "users are called served without a volume that takes writes");
    expect(advice_.which == Case::healthy || !advice_.reasons.empty(), "there is no reason");
    for (const Option& option : advice_.options) {
      if (advice_.users == Served::yes) leaves_users_served(option);
      follow(option);
      keeps_split_copies_apart(option);
      keeps_returning_copies_apart(option);
    }
    if (advice_.users == Served::no && advice_.which != Case::changing) leads_forward();
    if (advice_.users == Served::yes && advice_.which == Case::healthy) is_redundant();
    return broken_;
  }

 private:
  void expect(bool holds, const std::string& otherwise) {
    if (!holds) broken_.push_back(otherwise);
  }

  // With two writers, it is the one that the proxy names.
  void leaves_users_served(const Option& option) {
    Argv serving;
    for (const Member& member : state_.members)
      if (is_writer(member) && member.volume == Volume::writable &&
          member.service != Service::stopped)
        serving.push_back(member.node);
    if (contains(serving, state_.users_sent_to)) serving = {state_.users_sent_to};
    for (const Action& action : option.actions) {
      const bool stops =
          contains(std::array{Act::release, Act::switch_off, Act::discard, Act::outdate,
                              Act::open_for_reading, Act::restart_service},
                   action.act) ||
          (action.act == Act::disconnect && sees(*state_.find(action.node), action.other));
      expect(!stops || (serving != Argv{action.node} && state_.find(action.node)->is_up()),
             "it stops a node that may serve users");
      if (action.act == Act::restart_drbd)
        expect(!state_.find(action.node)->has_copy &&
                   std::ranges::none_of(serving,
                                        [&](const std::string& node) {
                                          return sees(*state_.find(node), action.node);
                                        }),
               "it restarts DRBD where users need it");
      expect(!makes_writer(state_, action), "it promotes although users are served");
    }
  }

  void follow(const Option& option) {
    std::set<std::string> writers;
    for (const Member& member : state_.members)
      if ((member.is_up() && member.is_primary) || may_write_in_the_dark(state_, member))
        writers.insert(member.node);
    for (const Action& action : option.actions) {
      if (action.act == Act::release || action.act == Act::switch_off) writers.erase(action.node);
      if (action.act == Act::discard) judge_discard(option, action);
      if (!makes_writer(state_, action)) continue;
      writers.insert(action.node);
      expect(writers.size() == 1, "it promotes beside another Primary");
      judge_promotion(option, *state_.find(action.node));
    }
  }

  // With a quorum, DRBD 9 overwrites one side of a split brain as soon as both connect.
  void keeps_split_copies_apart(const Option& option) {
    const auto does = [&option](Act act, const Member& on) {
      return std::ranges::any_of(option.actions, [&](const Action& action) {
        return action.act == act && action.node == on.node;
      });
    };
    for (const Member& copy : state_.members)
      for (const Member& other : state_.members) {
        if (!copy.uses_quorum || !holds_data(copy) || !holds_data(other) ||
            !may_have_more(copy, other))
          continue;
        const bool reconnects = contains(option.actions, &Action::act, Act::repair_link) &&
                                !is_writer(copy) && may_have_more(other, copy);
        if (!reconnects && !does(Act::serve, other) && !does(Act::open_for_reading, copy)) continue;
        const bool copy_waits = waits_for(copy, other) && !does(Act::disconnect, copy);
        const bool other_waits = waits_for(other, copy) && !does(Act::disconnect, other);
        expect(!copy_waits || !other_waits, "it lets DRBD overwrite a copy unasked");
        expect(!copy_waits && !other_waits, "one boot would connect the copies again");
      }
  }

  // A Primary that has its quorum from the third member would overwrite a copy that nobody has seen.
  void keeps_returning_copies_apart(const Option& option) {
    for (const Member& writer : state_.members)
      for (const Action& action : option.actions) {
        const Member* const away =
            state_.find(action.act == Act::connect ? action.other : action.node);
        if (!is_writer(writer) || !writer.uses_quorum || !writer.has_copy ||
            !sees(writer, "load") || away == nullptr || !away->has_copy || !away->is_away() ||
            state_.sighting_of(*away) != nullptr)
          continue;
        expect(action != Action{Act::connect, writer.node, away->node},
               "it connects a copy that nobody has seen");
        if (action.act == Act::start_node || action.act == Act::reach_node)
          expect(!waits_for(writer, *away) ||
                     option.actions.front() == Action{Act::disconnect, writer.node, away->node},
                 "it lets a copy return that is not cut off");
      }
  }

  void judge_discard(const Option& option, const Action& action) {
    const Member& dropped = *state_.find(action.node);
    expect(holds_data(*state_.find(action.other)), "it keeps a side without data");
    if (!holds_data(dropped) || !may_have_more(dropped, *state_.find(action.other))) return;
    expect(!option.may_lose.empty(), "it discards writes without a warning");
    expect(&option != &advice_.options.front(), "its first option destroys writes");
  }

  void judge_promotion(const Option& option, const Member& promoted) {
    for (const Member& other : state_.members) {
      if (!other.has_copy || &other == &promoted || !may_have_more(other, promoted)) continue;
      expect(!option.may_lose.empty(), "it may lose writes without a warning");
      const bool is_older = holds_data(other) && !may_have_more(promoted, other);
      expect(!is_older || other.is_reached_by_entry == false, "it promotes the older copy");
      expect(advice_.promotion != Promotion::safe ||
                 (other.is_away() && promoted.uses_quorum && promoted.has_quorum),
             "it is called safe without a quorum that vouches for it");
    }
    const bool is_forced = contains(option.actions, &Action::act, Act::force);
    expect(!is_forced || option.may_lose.empty() || &option != &advice_.options.front() ||
               advice_.which == Case::split_brain || !holds_data(promoted),
           "force comes before a way that loses nothing");
  }

  void leads_forward() {
    expect(!advice_.options.empty(), "there is no way forward");
    if (contains(state_.members, is_writer, true) || !contains(state_.members, holds_data, true) ||
        advice_.which == Case::entry_down)
      return;
    const bool promotes = std::ranges::any_of(advice_.options, [this](const Option& option) {
      return std::ranges::any_of(option.actions, [this](const Action& action) {
        return makes_writer(state_, action) || action.act == Act::serve;
      });
    });
    expect(promotes, "a node has a copy, but nothing leads to a Primary");
  }

  void is_redundant() {
    for (const Member& one : state_.members)
      for (const Member& other : state_.members)
        expect(&one == &other || sees(one, other.node) || one.presence == Presence::unread ||
                   other.presence == Presence::unread,
               "it is called healthy without every connection");
    for (const Member& one : state_.members) {
      const bool catches_up = std::ranges::any_of(state_.members, [&one](const Member& other) {
        return sees(other, one.node) && other.has_copy &&
               (link_between(other, one.node)->is_resyncing ||
                link_between(other, one.node)->peer_disk == Disk::up_to_date);
      });
      expect(!one.is_up() || !one.has_copy || one.disk == Disk::up_to_date || catches_up,
             "it is called healthy with a copy that stays behind");
    }
  }

  const State& state_;
  const Advice& advice_;
  Argv broken_;
};

}  // namespace
}  // namespace promises

Argv broken_promises(const State& state, const Advice& advice) {
  (void)describe(state, advice);  // throws if a sentence lacks one of its values
  return promises::Judge(state, advice).judge();
}

std::string describe(const State& state, const Advice& advice) {
  std::string text = fmt::format("service answers: {}\n", state.service_answers == true);
  for (const Member& one : state.members) {
    text +=
        fmt::format("{}: {}, primary {}, {}, quorum {}, {}, generation {}", one.node,
                    name_of(one.presence), one.is_primary, name_of(one.disk), one.has_quorum,
                    name_of(one.volume), one.generations.empty() ? "" : one.generations[0].current);
    for (const Link& link : one.links)
      text += fmt::format("; {} {} {}", link.peer, name_of(link.connection),
                          link.unshared_bytes.value_or(0));
    text += "\n";
  }
  text += fmt::format("{}, {}: {}\n", name_of(advice.which), name_of(advice.promotion),
                      sentences(advice.reasons).english());
  for (const Option& option : advice.options) {
    text += option.title.english() + ":";
    for (const Action& action : option.actions)
      text += fmt::format(" {} {};", name_of(action.act), action.node);
    text += " " + option.may_lose.english() + "\n";
  }
  return text;
}

}  // namespace ernstfall::outage
