// outage_state: reduces the facts of `check` to the state that the advice in an outage rests on.
#pragma once

#include "harness/analysis/outage/situation.h"
#include "harness/execution/facts/host_sections.h"

namespace ernstfall {

Situation situation_of(const ClusterFacts& facts);

// The cluster file says where copies should be. This leaves the path those that are there today.
void take_todays_copies(UserPath& path, const outage::State& state);

// member_state.cpp: one member, over all resources that the service lies on.
outage::Member member_of(const ClusterFacts& facts, const std::string& node);
std::vector<outage::Replica> replicas_of(const ClusterFacts& facts, const std::string& node);

}  // namespace ernstfall
