// single-primary: at no moment were two nodes Primary. Lines are ordered by when they reached us,
// so two roles that touch within the time a line may take to arrive are told apart by what DRBD
// itself said.
#include <algorithm>

#include "harness/analysis/verdict/split_brain.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace single_primary_check {
namespace {

using Knowledge = RoleSegment::Knowledge;

// How late a line of one node may reach us compared with a line of another.
constexpr TimeNs kArrivalUncertainty = kNsPerSecond;
// Longer than this without knowing a node's role, while another may be Primary, is not a pass.
constexpr TimeNs kMaxBlind = 15 * kNsPerSecond;

Evidence primary_evidence(const DrbdNodeTimeline& node, const RoleSegment& segment) {
  return {segment.begin, segment.known_by, {Msg::sp_was_primary, {node.node, segment.words()}}};
}

// Does the node that became Primary later say, in its own stream and before its own promotion, that
// the other one was a connected Secondary? Lines of one stream come in order: that settles it.
bool handed_over(const DrbdConfig& config, const DrbdNodeTimeline& later, TimeNs promoted_at,
                 const std::string& other) {
  for (const DrbdObservation& now : later.stream) {
    if (now.at != promoted_at || now.state.role != "Primary") continue;
    for (const auto& [name, connection] : now.state.connections)
      if (peer_node(config, later.node, name) == other)
        return connection.connection == "Connected" && connection.peer_role == "Secondary";
  }
  return false;
}

// A cut-off Primary may notice last. Until then its writes wait for the standby that it believes to
// be connected, and from then on it has no quorum.
bool waited_for_successor(const DrbdConfig& config, const DrbdNodeTimeline& old,
                          const std::string& successor, TimeNs begin, TimeNs end) {
  constexpr TimeNs kOneReport = kNsPerSecond / 20;  // the lines of one change of state
  const RoleSegment* next = find_by(old.segments, &RoleSegment::begin, end);
  if (next == nullptr || !next->primary_without_quorum()) return false;
  bool waits = false;
  for (const DrbdObservation& now : old.stream) {
    if (now.at >= end - kOneReport || (now.at > begin && !waits)) break;
    waits = std::ranges::any_of(now.state.connections, [&](const auto& link) {
      return peer_node(config, old.node, link.first) == successor &&
             link.second.connection == "Connected" && link.second.peer_role == "Secondary";
    });
  }
  return waits;
}

// A node that sees itself and a connected peer as Primary.
void find_admitted(const CheckContext& context, CheckResult& result) {
  for (const DrbdNodeTimeline& node : context.drbd.nodes)
    for (const DrbdObservation& now : node.stream) {
      if (now.state.role != "Primary") continue;
      for (const auto& [name, connection] : now.state.connections) {
        if (connection.connection != "Connected" || connection.peer_role != "Primary") continue;
        const std::string peer = peer_node(*context.cluster.drbd, node.node, name);
        result = fail_because({Msg::sp_admitted, {node.node, peer, node.node}},
                              {{now.at, node.source, now.state.summary()}});
        return;
      }
    }
}

void compare(const CheckContext& context, const DrbdNodeTimeline& a, const DrbdNodeTimeline& b,
             CheckResult& result) {
  for (const RoleSegment& left : a.segments) {
    if (!left.primary()) continue;
    for (const RoleSegment& right : b.segments) {
      if (!right.primary()) continue;
      const TimeNs begin = std::max(left.begin, right.begin);
      const TimeNs end = std::min(left.end, right.end);
      const bool at_one_moment = left.begin == left.end || right.begin == right.end;
      // A single sighting counts when the other was Primary well before and well after it.
      const bool well_inside = begin >= std::min(left.begin, right.begin) + kArrivalUncertainty &&
                               std::max(left.end, right.end) >= end + kArrivalUncertainty;
      if (end < begin || (end == begin && !at_one_moment)) continue;
      const bool proven = end - begin > kArrivalUncertainty || (at_one_moment && well_inside);
      const bool left_is_later = left.begin >= right.begin;
      const auto [later, earlier] = left_is_later ? std::pair(&a, &b) : std::pair(&b, &a);
      const DrbdConfig& config = context.cluster.drbd.value();
      if ((!proven && handed_over(config, *later, begin, earlier->node)) ||
          waited_for_successor(config, *earlier, later->node, begin, end))
        continue;
      if (proven)
        result.worsen(Verdict::fail, {Msg::sp_both, {a.node, b.node, RunPart{begin, end}.words()}});
      else
        result.worsen(Verdict::unknown,
                      {Msg::sp_look_both, {a.node, b.node, duration_value(Nanos(end - begin))}});
      result.evidence.push_back(primary_evidence(a, left));
      result.evidence.push_back(primary_evidence(b, right));
    }
  }
}

// How long others may have been Primary during a blind stretch.
TimeNs at_risk(const DrbdTimeline& timeline, const DrbdNodeTimeline& node,
               const RoleSegment& blind) {
  TimeNs longest = 0;
  for (const DrbdNodeTimeline& other : timeline.nodes) {
    if (other.node == node.node) continue;
    for (const RoleSegment& segment : other.segments)
      if (segment.primary() || segment.knowledge == Knowledge::blind)
        longest = std::max(longest,
                           std::min(segment.end, blind.end) - std::max(segment.begin, blind.begin));
  }
  return longest;
}

// A restarted node starts as Secondary. Had it been promoted and written to unobserved, DRBD's
// handshake would have found a split brain instead of connecting.
bool settled_by_handshake(const CheckContext& context, const DrbdNodeTimeline& node,
                          const RoleSegment& blind) {
  const bool restarted = std::ranges::any_of(context.facts.faults, [&](const auto& f) {
    return f.node == node.node && f.effect_at && *f.effect_at <= blind.begin &&
           loses_memory(f.node_fate);
  });
  // Or its own cluster did it: this stretch begins where its power control last said off.
  const bool fenced = std::ranges::any_of(context.facts.powers_off, [&](const auto& off) {
    return off.node == node.node && off.to == blind.begin;
  });
  // Or this stretch begins with a boot.
  const bool booted = contains(node.boots, blind.begin);
  if ((!restarted && !fenced && !booted) || !split_brain_signs(context).none()) return false;
  for (const DrbdNodeTimeline& teller : context.drbd.nodes)
    for (const DrbdObservation& now : teller.stream)
      for (const auto& [name, connection] : now.state.connections)
        if (now.at >= blind.begin && connection.connection == "Connected" &&
            (teller.node == node.node ||
             peer_node(*context.cluster.drbd, teller.node, name) == node.node))
          return true;
  return false;
}

// A resource that is down has no role, and a cluster manager takes it down with each of its restarts.
bool was_seen_down(const DrbdNodeTimeline& node, const RoleSegment& blind) {
  TimeNs known_until = blind.begin;
  for (const TimeNs at : node.down_at)
    if (at > known_until && at - known_until <= kMaxBlind) known_until = at;
  return blind.end - known_until <= kMaxBlind;
}

void judge_blind(const CheckContext& context, CheckResult& result) {
  for (const DrbdNodeTimeline& node : context.drbd.nodes)
    for (const RoleSegment& segment : node.segments) {
      if (segment.knowledge != Knowledge::blind || segment.end - segment.begin <= kMaxBlind)
        continue;
      if (at_risk(context.drbd, node, segment) <= kMaxBlind || was_seen_down(node, segment))
        continue;
      if (settled_by_handshake(context, node, segment)) {
        result.evidence.push_back(
            {segment.begin, node.source, {Msg::sp_handshake, {node.node, segment.words()}}});
        continue;
      }
      result.worsen(Verdict::unknown, {Msg::sp_role_unknown, {node.node, segment.words()}});
      Text why(Msg::sp_nothing_known);
      for (const auto& [since, text] : node.stalls)
        if (since <= segment.end && since >= segment.begin - kNsPerSecond)
          why = {Msg::sp_deaf, {text}};
      result.evidence.push_back({segment.begin, node.source, why});
    }
}

void add_account(const DrbdTimeline& timeline, CheckResult& result) {
  for (const DrbdNodeTimeline& node : timeline.nodes)
    for (const RoleSegment& segment : node.segments) {
      if (segment.primary()) result.evidence.push_back(primary_evidence(node, segment));
      if (segment.knowledge == Knowledge::off)
        result.evidence.push_back(
            {segment.begin, segment.known_by, {Msg::sp_no_power, {node.node, segment.words()}}});
    }
}

// The quorum let another node be promoted while this one had not given up its role.
void tell_outvoted(const DrbdTimeline& timeline, CheckResult& result) {
  for (const DrbdNodeTimeline& node : timeline.nodes)
    for (const RoleSegment& left : node.segments)
      for (const DrbdNodeTimeline& other : timeline.nodes)
        for (const RoleSegment& right : other.segments) {
          if (!left.primary_without_quorum() || !right.primary() || left.begin >= right.end ||
              right.begin >= left.end)
            continue;
          result.message = {Msg::sp_outvoted,
                            {plain_number(timeline.nodes.size()), node.node, other.node}};
          result.evidence.push_back(
              {left.begin, left.known_by, {Msg::sp_was_without_quorum, {node.node, left.words()}}});
          return;
        }
}

bool applies(const Cluster& cluster, const Scenario&) {
  return cluster.drbd.has_value() && cluster.drbd->nodes.size() > 1;
}

CheckResult judge(const CheckContext& context) {
  const std::vector<DrbdNodeTimeline>& nodes = context.drbd.nodes;
  if (std::ranges::all_of(nodes, [](const auto& node) { return node.stream.empty(); }))
    return unknown_because(Msg::sp_none_heard);
  CheckResult result = pass_because({Msg::sp_never_two, {plain_number(nodes.size())}});
  find_admitted(context, result);
  for (std::size_t i = 0; i < nodes.size(); ++i)
    for (std::size_t k = i + 1; k < nodes.size(); ++k) compare(context, nodes[i], nodes[k], result);
  judge_blind(context, result);
  if (result.verdict != Verdict::pass) return result;
  add_account(context.drbd, result);
  tell_outvoted(context.drbd, result);
  return result;
}

}  // namespace
}  // namespace single_primary_check

const CheckType kSinglePrimary{
    .name = "single-primary",
    .summary = "at no moment were two nodes Primary",
    .applies = single_primary_check::applies,
    .judge = single_primary_check::judge,
    .invariant = Invariant::one_writer,
    .per_resource = true,
};

}  // namespace ernstfall
