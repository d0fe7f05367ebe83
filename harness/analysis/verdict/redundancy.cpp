// redundancy: was every replica up to date for the whole interval, without a gap in the evidence?
#include "harness/analysis/verdict/redundancy.h"

#include <algorithm>

namespace ernstfall {
namespace {

bool heard_all_the_time(const DrbdNodeTimeline& node, TimeNs from, TimeNs until) {
  return std::ranges::all_of(node.segments, [&](const RoleSegment& segment) {
    const bool apart = segment.end < from || segment.begin > until;
    return apart || segment.knowledge == RoleSegment::Knowledge::own;
  });
}

// A node that only votes has no copy to lose, and its peers report their connections to it.
bool only_votes(const DrbdNodeTimeline& node) {
  return std::ranges::all_of(node.stream, [](const DrbdObservation& now) {
    return std::ranges::all_of(now.state.volumes,
                               [](const auto& volume) { return volume.second.client == true; });
  });
}

// The state at `from` is that of the last line before it.
bool whole_all_the_time(const std::vector<DrbdObservation>& said, TimeNs from, TimeNs until) {
  bool known = false;
  for (const DrbdObservation& now : said) {
    if (now.at > until) break;
    if (now.at <= from)
      known = now.state.fully_redundant();
    else if (!now.state.fully_redundant())
      return false;
  }
  return known;
}

}  // namespace

bool redundancy_was_kept(const DrbdTimeline& timeline, const Cluster& cluster, TimeNs from,
                         TimeNs until) {
  if (!cluster.drbd || timeline.nodes.size() < cluster.drbd->nodes.size()) return false;
  if (from < timeline.window_begin || until > timeline.window_end) return false;
  return std::ranges::all_of(timeline.nodes, [&](const DrbdNodeTimeline& node) {
    return (only_votes(node) || heard_all_the_time(node, from, until)) &&
           whole_all_the_time(node.stream, from, until) &&
           whole_all_the_time(node.polls, from, until);
  });
}

}  // namespace ernstfall
