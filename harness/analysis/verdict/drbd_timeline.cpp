// drbd_timeline: folds streams and polls into knowledge per node and moment.
#include "harness/analysis/verdict/drbd_timeline.h"

#include <algorithm>
#include <limits>
#include <map>
#include <utility>

#include "harness/analysis/verdict/node_time.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/node_names.h"
#include "probes/probe.h"

namespace ernstfall {
namespace {

// Nothing new is heard for this long in an open stream without polls: still one stream, but then
// the stretch counts as blind. Polls come every two seconds.
constexpr TimeNs kMaxSilence = 30 * kNsPerSecond;

// Reads one node's events in order of arrival.
class StreamFolder {
 public:
  StreamFolder(DrbdNodeTimeline& out, std::string resource)
      : out_(out), resource_(std::move(resource)) {}

  void take(const Event& event) {
    if (event.kind == kinds::kDrbdStreamOpen) {
      state_ = {};
      open_ = true;
      dump_complete_ = false;
      continues_ = false;
    } else if (event.kind == kinds::kDrbdStreamClosed) {
      open_ = false;
    } else if (event.kind == kinds::kDrbdStreamStalled) {
      const auto stall = event.fields();
      const TimeNs since = json_integer_at(stall, {"since_ns"}).value_or(event.at);
      out_.stalls.emplace_back(since, json_text_at(stall, {"why"}));
      drop_after(since);
      open_ = false;  // deaf until it is opened again
    } else if (event.kind == kinds::kDrbdLine) {
      take_line(event);
    } else if (event.kind == kinds::kDrbdPoll) {
      take_poll(event);
    }
  }

 private:
  void take_line(const Event& event) {
    if (!open_) return;
    const auto parsed = parse_events2_line(event.text);
    if (!parsed) return;
    if (parsed->end_of_dump())
      dump_complete_ = true;
    else
      state_.apply(*parsed, resource_);
    if (dump_complete_ && state_.observed()) observe(event, false, state_);
  }

  void take_poll(const Event& event) {
    auto polled = parse_events2_dump(event.text, resource_);
    if (polled && !polled->observed()) out_.down_at.push_back(event.at);
    if (!polled || !polled->observed()) return;
    DrbdObservation poll{event.at, true, false, *polled, &event};
    out_.polls.push_back(poll);
    // In an unbroken stream the poll only proves that the stream is alive: its reply may be older
    // than a line that overtook it. Without a stream it is all there is, for one moment.
    if (open_ && dump_complete_)
      observe(event, true, state_);
    else if (!open_)
      out_.stream.push_back(std::move(poll));
  }

  void observe(const Event& event, bool poll, const DrbdNodeState& state) {
    out_.stream.push_back({event.at, poll, continues_, state, &event});
    continues_ = true;
  }

  // Drops what was inferred from a stream after it stalled. Polls remain, as single moments.
  void drop_after(TimeNs since) {
    std::vector<DrbdObservation>& seen = out_.stream;
    const auto first =
        std::ranges::find_if(seen, [since](const DrbdObservation& o) { return o.at > since; });
    seen.erase(first, seen.end());
    for (const DrbdObservation& poll : out_.polls)
      if (poll.at > since) seen.push_back(poll);
    continues_ = false;
  }

  DrbdNodeTimeline& out_;
  std::string resource_;
  DrbdNodeState state_;
  bool open_ = false;
  bool dump_complete_ = false;
  bool continues_ = false;
};

using Knowledge = RoleSegment::Knowledge;

std::vector<RoleSegment> own_segments(const DrbdNodeTimeline& node) {
  std::vector<RoleSegment> segments;
  for (std::size_t i = 0; i < node.stream.size(); ++i) {
    const DrbdObservation& now = node.stream[i];
    const bool continued = i + 1 < node.stream.size() && node.stream[i + 1].follows_previous &&
                           node.stream[i + 1].at - now.at <= kMaxSilence;
    const TimeNs end = continued ? node.stream[i + 1].at : now.at;
    const std::string role =
        now.is_primary_without_quorum() ? "Primary without quorum" : now.state.role;
    if (!segments.empty() && now.follows_previous && segments.back().role == role &&
        segments.back().end == now.at)
      segments.back().end = end;
    else
      segments.push_back({now.at, end, Knowledge::own, role, node.source});
  }
  return segments;
}

// As its power control said while it was silent: its own cluster may have cut the power.
std::vector<RoleSegment> seen_off_segments(const std::string& node, const RunFacts& facts) {
  std::vector<RoleSegment> segments;
  for (const PowerOffFact& off : facts.powers_off)
    if (off.node == node && off.to > off.from)
      segments.push_back({off.from, off.to, Knowledge::off, "", Msg::sp_control_says_off});
  return segments;
}

// From the effect until Ernstfall or the cluster's fencing restored power. A node that restarts by
// itself is only known to be off until the fault was confirmed.
std::vector<RoleSegment> off_segments(const DrbdNodeTimeline& node, const RunFacts& facts,
                                      TimeNs end) {
  std::vector<RoleSegment> segments;
  for (const FaultFacts& fault : facts.faults) {
    if (fault.node != node.node || !fault.effect_at || !loses_memory(fault.node_fate)) continue;
    TimeNs until = fault.confirmed_at.value_or(*fault.effect_at);
    if (fault.node_fate == NodeFate::off) until = fault.undo_begin_at.value_or(end);
    const auto boot = std::upper_bound(node.boots.begin(), node.boots.end(), *fault.effect_at);
    if (boot != node.boots.end()) until = std::min(until, *boot);
    if (until > *fault.effect_at)
      segments.push_back({*fault.effect_at,
                          until,
                          Knowledge::off,
                          "",
                          {Msg::sp_confirmed, {fault.fault, inner(fault.confirmed_by)}}});
  }
  return segments;
}

// Parts of [begin, end] that no segment of `known` covers.
std::vector<std::pair<TimeNs, TimeNs>> holes(const std::vector<RoleSegment>& known, TimeNs begin,
                                             TimeNs end) {
  std::vector<std::pair<TimeNs, TimeNs>> result;
  TimeNs at = begin;
  for (const RoleSegment& segment : known) {
    if (segment.begin > at) result.emplace_back(at, std::min(segment.begin, end));
    at = std::max(at, segment.end);
    if (at >= end) break;
  }
  if (at < end) result.emplace_back(at, end);
  return result;
}

// Adds the parts of `extra` that fall into holes of `known`.
void fill(std::vector<RoleSegment>& known, const std::vector<RoleSegment>& extra, TimeNs begin,
          TimeNs end) {
  std::vector<RoleSegment> added;
  for (const auto& [from, to] : holes(known, begin, end)) {
    for (RoleSegment segment : extra) {
      segment.begin = std::max(segment.begin, from);
      segment.end = std::min(segment.end, to);
      if (segment.begin < segment.end) added.push_back(std::move(segment));
    }
  }
  known.insert(known.end(), added.begin(), added.end());
  std::ranges::stable_sort(known, {}, &RoleSegment::begin);
}

// A peer that was restarted is Connected until its old connection is found dead.
void end_at_boot(std::vector<RoleSegment>& told, const std::vector<TimeNs>& boots) {
  for (RoleSegment& segment : told) {
    const auto boot = std::upper_bound(boots.begin(), boots.end(), segment.begin);
    if (boot != boots.end()) segment.end = std::min(segment.end, *boot);
  }
}

// What `teller`'s unbroken stream says about `about` while the two are Connected.
std::vector<RoleSegment> told_segments(const DrbdNodeTimeline& teller, const std::string& about,
                                       const DrbdConfig& config) {
  std::vector<RoleSegment> segments;
  for (std::size_t i = 0; i + 1 < teller.stream.size(); ++i) {
    const DrbdObservation& now = teller.stream[i];
    const DrbdObservation& next = teller.stream[i + 1];
    if (!next.follows_previous || next.at - now.at > kMaxSilence) continue;
    for (const auto& [name, connection] : now.state.connections) {
      if (connection.connection != "Connected" || connection.peer_role.empty() ||
          connection.peer_role == "Unknown" || peer_node(config, teller.node, name) != about)
        continue;
      if (!segments.empty() && segments.back().end == now.at &&
          segments.back().role == connection.peer_role)
        segments.back().end = next.at;
      else
        segments.push_back({now.at, next.at, Knowledge::peer, connection.peer_role, teller.source});
    }
  }
  return segments;
}

void complete(DrbdTimeline& timeline, const DrbdConfig& config, const RunFacts& facts) {
  const TimeNs begin = timeline.window_begin;
  const TimeNs end = timeline.window_end;
  for (DrbdNodeTimeline& node : timeline.nodes) {
    node.segments = own_segments(node);
    fill(node.segments, off_segments(node, facts, end), begin, end);
    fill(node.segments, seen_off_segments(node.node, facts), begin, end);
    for (const DrbdNodeTimeline& teller : timeline.nodes)
      if (teller.node != node.node) {
        std::vector<RoleSegment> told = told_segments(teller, node.node, config);
        end_at_boot(told, node.boots);
        fill(node.segments, told, begin, end);
      }
    std::vector<RoleSegment> blind;
    for (auto [from, to] : holes(node.segments, begin, end)) {
      for (const TimeNs boot : node.boots)
        if (boot > from && boot < to)
          blind.push_back({std::exchange(from, boot), boot, Knowledge::blind, "", ""});
      blind.push_back({from, to, Knowledge::blind, "", ""});
    }
    fill(node.segments, blind, begin, end);
  }
}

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

bool DrbdObservation::is_primary_without_quorum() const {
  return state.role == "Primary" && std::ranges::any_of(state.volumes, [](const auto& volume) {
           return volume.second.quorum == false;
         });
}

const DrbdNodeTimeline* DrbdTimeline::find(std::string_view node) const {
  return find_by(nodes, &DrbdNodeTimeline::node, node);
}

std::string peer_node(const DrbdConfig& config, std::string_view node, std::string_view conn_name) {
  return drbd_peer(config.nodes, node, conn_name);
}

DrbdTimeline fold_drbd(const History& history, const Cluster& cluster, const RunFacts& facts) {
  DrbdTimeline timeline;
  if (!cluster.drbd) return timeline;
  timeline.window_begin = std::numeric_limits<TimeNs>::max();
  timeline.window_end = facts.watched_until;
  std::map<SourceId, StreamFolder> folders;
  const std::vector<JournalLine> journal = journal_lines(history);
  timeline.nodes.reserve(cluster.drbd->nodes.size());  // folders keep references
  for (const std::string& name : cluster.drbd->nodes) {
    DrbdNodeTimeline& node = timeline.nodes.emplace_back();
    node.node = name;
    node.source = fmt::format("{}@{}{}", kDrbdState.name, name, resource_suffix(*cluster.drbd));
    node.boots = boots_of(name, journal);
    for (const Source& source : history.sources)
      if (source.kind == kDrbdState.name && source.node == name &&
          source.name.ends_with(name + resource_suffix(*cluster.drbd))) {
        node.source = source.name;
        folders.emplace(source.id, StreamFolder(node, cluster.drbd->resource));
      }
  }
  for (const Event& event : history.events) {
    const auto folder = folders.find(event.source);
    if (folder == folders.end()) continue;
    if (event.kind == kinds::kDrbdStreamOpen)
      timeline.window_begin = std::min(timeline.window_begin, event.at);
    folder->second.take(event);
  }
  timeline.window_begin = std::min(timeline.window_begin, timeline.window_end);
  complete(timeline, *cluster.drbd, facts);
  return timeline;
}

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
