// no-split-brain: DRBD never found that two nodes had diverged. A handshake has two ends, so it is
// enough that one of the two was monitored whenever it could have happened.
#include <algorithm>
#include <iterator>

#include "harness/analysis/verdict/split_brain.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace no_split_brain_check {
namespace {

constexpr TimeNs kMaxUnheard = 15 * kNsPerSecond;

// Stretches in which neither of the two was heard by its own stream, was without power, or said
// that its resource was down.
std::vector<std::pair<TimeNs, TimeNs>> unheard(const DrbdNodeTimeline& a,
                                               const DrbdNodeTimeline& b) {
  using Knowledge = RoleSegment::Knowledge;
  const auto deaf = [](const RoleSegment& s) {
    return s.knowledge == Knowledge::blind || s.knowledge == Knowledge::peer;
  };
  std::vector<TimeNs> down_at;
  std::ranges::merge(a.down_at, b.down_at, std::back_inserter(down_at));
  std::vector<std::pair<TimeNs, TimeNs>> result;
  for (const RoleSegment& left : a.segments) {
    if (!deaf(left)) continue;
    for (const RoleSegment& right : b.segments) {
      if (!deaf(right)) continue;
      TimeNs begin = std::max(left.begin, right.begin);
      const TimeNs end = std::min(left.end, right.end);
      for (const TimeNs down : down_at) {
        if (down <= begin || down >= end) continue;
        if (down - begin > kMaxUnheard) result.emplace_back(begin, down);
        begin = down;
      }
      if (end - begin > kMaxUnheard) result.emplace_back(begin, end);
    }
  }
  return result;
}

CheckResult judge_silence(const std::vector<DrbdNodeTimeline>& nodes) {
  for (std::size_t i = 0; i < nodes.size(); ++i) {
    const DrbdNodeTimeline& node = nodes[i];
    if (node.stream.empty()) return unknown_because({Msg::sb_never_heard, {node.node}});
    for (std::size_t k = i + 1; k < nodes.size(); ++k)
      for (const auto& [begin, end] : unheard(node, nodes[k]))
        return unknown_because(
            {Msg::sb_neither_heard,
             {node.node, nodes[k].node, seconds_value(begin), seconds_value(end)}},
            {{begin, node.source, Msg::sb_nothing_heard}});
  }
  return pass_because({Msg::sb_none, {plain_number(nodes.size())}});
}

bool applies(const Cluster& cluster, const Scenario&) {
  return cluster.drbd.has_value();
}

CheckResult judge(const CheckContext& context) {
  const SplitBrainSigns found = split_brain_signs(context);
  if (!found.signs.empty()) {
    const NumberValue first = seconds_value(found.signs.front().at);
    return fail_because(found.signs.size() == 1
                            ? Text(Msg::sb_sign, {first})
                            : Text(Msg::sb_signs, {plain_number(found.signs.size()), first}),
                        found.signs);
  }
  std::vector<Evidence> evidence;
  for (const LeftAlone& alone : found.left_alone)
    evidence.push_back({alone.since, "drbd.state@" + alone.node, alone.text()});
  for (const LeftAlone& alone : found.left_alone)
    if (!alone.heard) return unknown_because(alone.text(), evidence);
  CheckResult result = pass_because({}, evidence);
  result.add(judge_silence(context.drbd.nodes));
  if (result.verdict == Verdict::pass && !found.left_alone.empty())
    result.message = {Msg::sb_none_but, {inner(found.left_alone.front().text())}};
  return result;
}

}  // namespace
}  // namespace no_split_brain_check

const CheckType kNoSplitBrain{
    .name = "no-split-brain",
    .summary = "DRBD never found that two nodes had written apart from each other",
    .applies = no_split_brain_check::applies,
    .judge = no_split_brain_check::judge,
    .invariant = Invariant::one_writer,
    .per_resource = true,
};

}  // namespace ernstfall
