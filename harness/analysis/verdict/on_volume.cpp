// on-volume: the service's own mounts lay on DRBD. Elsewhere it serves an empty folder, and what it
// stores has no copy.
#include <algorithm>
#include <map>
#include <set>

#include "harness/analysis/verdict/check.h"
#include "harness/analysis/verdict/pod_runs.h"
#include "harness/foundation/core/json.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/history/kinds.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace on_volume_check {
namespace {

// A node is looked at every 10 s, and a lost connection is tried again within 15 s.
constexpr Nanos kUnseenMax = std::chrono::seconds(60);  // scaled

// One mount of one process.
struct Stray {
  Text where;
  TimeNs first = 0;
  TimeNs last = 0;
};

struct NodeLooks {
  std::vector<TimeNs> at;
  std::map<std::string, Stray> strays;
};

std::set<std::string> other_pods(const History& history) {
  std::set<std::string> uids;
  for (const Event& event : history.events) {
    if (event.kind != kinds::kKubernetesPod) continue;
    const Json pod = event.fields();
    if (json_at(pod, {"service"}) == false) uids.insert(text_of(pod, "uid"));
  }
  return uids;
}

std::map<std::string, NodeLooks> looks_by_node(const History& history) {
  std::map<std::string, NodeLooks> nodes;
  for (const Source& source : history.sources)
    if (source.kind == kinds::kMountsSource) nodes.try_emplace(source.node);
  const std::set<std::string> others = other_pods(history);
  for (const Event& event : history.events) {
    if (event.kind != kinds::kMounts) continue;
    const Json look = event.fields();
    if (!json_at(look, {"off"}).is_array()) continue;
    const std::string node = text_of(look, "node");
    NodeLooks& looks = nodes[node];
    looks.at.push_back(event.at);
    for (const Json& off : json_at(look, {"off"})) {
      if (others.contains(text_of(off, "name"))) continue;
      const Text where(Msg::vol_where, {node, text_of(off, "place"), text_of(off, "device"),
                                        text_of(off, "volume")});
      looks.strays.try_emplace(dump_json(off), Stray{where, event.at}).first->second.last =
          event.at;
    }
  }
  for (auto& [node, looks] : nodes) std::ranges::sort(looks.at);
  return nodes;
}

// Only a node's own reports prove that it was up and could have been looked at.
bool served_unseen(const DrbdNodeTimeline* drbd, const NodeLooks& looks, TimeNs limit_ns) {
  if (drbd == nullptr) return false;
  return std::ranges::any_of(drbd->segments, [&](const RoleSegment& role) {
    if (!role.primary() || role.knowledge != RoleSegment::Knowledge::own) return false;
    TimeNs seen = role.begin;
    for (const TimeNs at : looks.at)
      if (at > seen && at - seen <= limit_ns) seen = at;
    return role.end - seen > limit_ns;
  });
}

CheckResult judge(const CheckContext& context) {
  const auto nodes = looks_by_node(context.history);
  if (nodes.empty()) return unknown_because(Msg::vol_not_watched);
  const TimeNs unseen_max_ns = context.cluster.scaled(kUnseenMax).count();
  TimeNs last_undo = 0;
  for (const FaultFacts& fault : context.facts.faults)
    last_undo = std::max(last_undo, fault.undo_begin_at.value_or(0));
  CheckResult result = pass_because({Msg::vol_held, {CountValue{nodes.size()}}});
  const auto find = [&result](Verdict verdict, const Text& message) {
    if (verdict > result.verdict || result.verdict == Verdict::pass) result.message = message;
    result.verdict = merge(result.verdict, verdict);
  };
  for (const auto& [node, looks] : nodes) {
    for (const auto& [key, stray] : looks.strays) {
      result.evidence.push_back({stray.first, node, stray.where});
      const auto next = std::ranges::upper_bound(looks.at, stray.last);
      const bool is_last = next == looks.at.end();
      if (stray.last - stray.first > kFailedStartMax || (is_last && !context.ends_early()))
        find(Verdict::fail, {Msg::vol_off, {inner(stray.where)}});
      else if (is_last || *next - stray.last > unseen_max_ns)
        find(Verdict::unknown, {Msg::vol_end_unseen, {inner(stray.where)}});
      else
        find(Verdict::pass, {Msg::vol_failed_start, {inner(stray.where)}});
    }
    if (looks.at.empty() || looks.at.back() < last_undo ||
        served_unseen(context.drbd.find(node), looks, unseen_max_ns))
      find(Verdict::unknown, {Msg::vol_unseen, {node}});
  }
  return result;
}

bool applies(const Cluster& cluster, const Scenario&) {
  return cluster.drbd && cluster.service;
}

bool has_data(const CheckContext& context) {
  return contains(context.history.sources, &Source::kind, kinds::kMountsSource);
}

}  // namespace
}  // namespace on_volume_check

const CheckType kOnVolume{
    .name = "on-volume",
    .summary = "the service never ran off its volume: its own mounts lay on DRBD",
    .applies = on_volume_check::applies,
    .judge = on_volume_check::judge,
    .has_data = on_volume_check::has_data,
    .needs_fault = false,
};

}  // namespace ernstfall
