// outage_state: reduces the facts of `check` to the state that the advice in an outage rests on.
#pragma once

#include "harness/analysis/outage/situation.h"
#include "harness/execution/facts/host_sections.h"

namespace ernstfall {

Situation situation_of(const ClusterFacts& facts);

// The cluster file says where copies should be. This leaves the path those that are there today.
void take_todays_copies(UserPath& path, const outage::State& state);

// member_state.cpp: one member, over all resources that the service lies on, and what it lacks.
void add_member(const ClusterFacts& facts, const std::string& node, outage::State& state);
void add_gaps(const std::string& node, const Unknowns& unknown, outage::Gap::Hides hides,
              outage::State& state);
// The peers of DRBD that the cluster file lacks.
std::vector<outage::Member> unlisted_members(const ClusterFacts& facts);
// new_addresses.cpp: the nodes that no longer have the address at which DRBD or Ernstfall wants them.
std::vector<outage::NewAddress> new_addresses(const ClusterFacts& facts);
std::vector<outage::Replica> replicas_of(const ClusterFacts& facts, const std::string& node);

}  // namespace ernstfall
