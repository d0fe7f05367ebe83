// parts: the branches of advise(), and what they share.
#pragma once

#include "harness/analysis/outage/advice.h"

namespace ernstfall::outage {

// served.cpp. `serving` is nullptr if it is not known which node users reach.
void keep_serving(const State& state, const Member* serving, Advice& advice);
// hops.cpp: DRBD lets `primary` write, so the trouble is further up.
void walk_hops(const State& state, const Member& primary, Advice& advice);
// takeover.cpp: no node that should be Primary can write.
void take_over(const State& state, Advice& advice);
// takeover.cpp: the entry point reaches `reached`, but not `cut_off`.
void get_around_network(const State& state, const Member& cut_off, const Member& reached,
                        Advice& advice);
// takeover.cpp: both copies have writes of their own, and users reach neither.
void choose_side(const State& state, const Member& one, const Member& other, Advice& advice);
// keep_apart.cpp: disconnects a copy first, in each option after which DRBD could overwrite it.
void keep_apart(const State& state, Advice& advice);
// keep_apart.cpp: a node connects again when it boots, so the other end has to refuse too.
void disconnect_both_ends(const Member& copy, const Member& other, Option& option);
// keep_apart.cpp: whether a copy that is away stays disconnected until its data has been seen.
bool returns_cut_off(const State& state, const Member& member);

// The copies apart from `member`.
std::vector<const Member*> other_copies(const State& state, const Member& member);
// A copy with data that the entry point reaches while it does not reach `member`, or nullptr.
const Member* reachable_instead(const State& state, const Member& member);
// `end` is trying to connect to `peer`.
bool waits_for(const Member& end, const Member& peer);
// Both ends are trying to connect.
bool is_cut(const Member& one, const Member& other);
// `end` has given up connecting to `peer`.
bool stands_alone(const Member& end, const Member& peer);
// Ends every other Primary, and whatever else still has the volume mounted.
void release_others(const State& state, const Member& primary, std::vector<Action>& actions);
// Connects each StandAlone end, except where that would only show the split brain again.
void connect_all(const State& state, std::vector<Action>& actions);
// What a promotion of `candidate` rests on, for each copy whose data cannot be seen.
void weigh_unseen_copies(const State& state, const Member& candidate, Advice& advice,
                         Option& option);

Text describe_absence(const std::string& node, Presence presence);
Option bring_back(const std::string& node, Presence presence);
Option repair_link(const std::string& one, const std::string& other);
Text unshared_size(const Member& one, const Member& other);

}  // namespace ernstfall::outage
