// converged: at the end every copy is UpToDate, every connection Connected, and nothing is out of
// sync; and every node of Kubernetes is Ready.
#include <algorithm>

#include "harness/analysis/verdict/check.h"
#include "harness/analysis/verdict/nodes_ready.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/analysis/verdict/split_brain.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace converged_check {
namespace {

bool diskless_on_purpose(const DrbdVolume& volume) {
  return volume.disk == "Diskless" && volume.client.value_or(false);
}

// The first problem in a node's state, if any. Clears `complete` if a required number is missing.
Text complaint(const DrbdNodeState& state, const Cluster& cluster, const std::string& node,
               bool& complete) {
  for (const auto& [number, volume] : state.volumes)
    if (volume.disk != "UpToDate" && !diskless_on_purpose(volume))
      return {Msg::conv_own_disk, {node, volume.disk}};
  if (state.connections.size() + 1 < cluster.drbd->nodes.size())
    return {Msg::conv_connections,
            {node, plain_number(state.connections.size()),
             plain_number(cluster.drbd->nodes.size() - 1)}};
  const bool has_disk = std::ranges::any_of(
      state.volumes, [](const auto& v) { return !diskless_on_purpose(v.second); });
  for (const auto& [name, connection] : state.connections) {
    const std::string peer = peer_node(*cluster.drbd, node, name);
    if (connection.connection != "Connected")
      return {Msg::conv_connection, {node, connection.connection, peer}};
    for (const auto& [number, volume] : connection.volumes) {
      const bool both_have_disks = has_disk && volume.peer_disk != "Diskless";
      if (both_have_disks && volume.peer_disk != "UpToDate")
        return {Msg::conv_peer_disk, {node, peer, volume.peer_disk}};
      if (volume.replication != "Established")
        return {Msg::conv_replication, {node, peer, volume.replication}};
      if (both_have_disks && !volume.out_of_sync_kib) complete = false;
      if (volume.out_of_sync_kib.value_or(0) != 0)
        return {Msg::conv_out_of_sync, {plain_number(*volume.out_of_sync_kib), node, peer}};
    }
  }
  return {};
}

CheckResult judge_node(const DrbdNodeTimeline& node, const Cluster& cluster, TimeNs not_before) {
  if (node.polls.empty()) return unknown_because({Msg::conv_never_asked, {node.node}});
  const auto said = [&node](const DrbdObservation& seen) {
    return std::vector<Evidence>{{seen.at, node.source, seen.state.summary()}};
  };
  const DrbdObservation& poll = node.polls.back();
  if (poll.at < not_before)
    return unknown_because({Msg::conv_asked_early, {node.node, seconds_value(poll.at)}},
                           said(poll));
  bool complete = true;
  if (const Text why = complaint(poll.state, cluster, node.node, complete); !why.empty())
    return fail_because(why, said(poll));
  // A line that came after the poll may tell of a loss; counters are only in polls.
  if (bool ignored = true; !node.stream.empty() && node.stream.back().at > poll.at)
    if (const Text why = complaint(node.stream.back().state, cluster, node.node, ignored);
        !why.empty())
      return fail_because(why, said(node.stream.back()));
  return complete ? pass_because({}, said(poll))
                  : unknown_because({Msg::conv_silent_sync, {node.node}}, said(poll));
}

void took(const Scenario& scenario, Msg what, Nanos time, CheckResult& result) {
  result.message = clauses(result.message, {what, {duration_value(time)}});
  const auto& allowed = scenario.expect.redundancy_max;
  if (!allowed || time <= *allowed) return;
  result.verdict = Verdict::fail;
  result.message = {Msg::conv_too_late, {inner(result.message), duration_value(*allowed)}};
}

void judge_time(const CheckContext& context, CheckResult& result) {
  const RunFacts& facts = context.facts;
  if (!facts.redundancy_at || !facts.effect_at() || !facts.lost_nodes.empty()) {
    if (result.verdict == Verdict::pass && context.scenario.expect.redundancy_max)
      result.add(unknown_because(Msg::conv_time_unknown));
    return;
  }
  // A soak or a series has no single fault to count from.
  if ((context.scenario.soak || context.scenario.is_series()) &&
      !context.scenario.expect.redundancy_max)
    return;
  if (redundancy_was_kept(context.drbd, context.cluster, *facts.effect_at(),
                          *facts.redundancy_at)) {
    // What was lost after that, the verdict tells.
    if (result.verdict == Verdict::pass) result.message = clauses(result.message, Msg::conv_kept);
    return;
  }
  took(context.scenario, Msg::conv_time, Nanos(*facts.redundancy_at - *facts.main_effect_at()),
       result);
}

// Why a connection was given up, in DRBD's own words.
void add_reason(const CheckContext& context, CheckResult& result) {
  for (const LeftAlone& alone : split_brain_signs(context).left_alone)
    if (alone.at_end && !alone.reason.empty()) {
      result.message = {Msg::sb_because, {inner(result.message), alone.reason}};
      return;
    }
}

// A copy that was not whole when the limit had passed is late, whatever came after the record.
bool is_overdue(const CheckContext& context, const CheckResult& node) {
  const auto& allowed = context.scenario.expect.redundancy_max;
  const RunFacts& facts = context.facts;
  return node.verdict == Verdict::fail && allowed && facts.effect_at() && !facts.redundancy_at &&
         node.evidence.front().at > *facts.effect_at() + allowed->count();
}

CheckResult judge_replicas(const CheckContext& context) {
  const RunFacts& facts = context.facts;
  const std::vector<DrbdNodeTimeline>& nodes = context.drbd.nodes;
  const TimeNs not_before =
      facts.redundancy_at.value_or(facts.undone_at().value_or(facts.effect_at().value_or(0)));
  CheckResult result = nodes.empty() ? unknown_because(Msg::conv_no_node)
                                     : pass_because({Msg::conv_all, {plain_number(nodes.size())}});
  bool is_late = false;
  for (const DrbdNodeTimeline& node : nodes) {
    const CheckResult end = judge_node(node, context.cluster, not_before);
    is_late = is_late || is_overdue(context, end);
    result.worsen(end.verdict, end.message);
    result.evidence.insert(result.evidence.end(), end.evidence.begin(), end.evidence.end());
  }
  if (result.verdict == Verdict::fail && is_cut(context.history) && !is_late)
    result = unknown_because({Msg::conv_cut, {inner(result.message)}}, result.evidence);
  if (result.verdict == Verdict::fail) add_reason(context, result);
  judge_time(context, result);
  return result;
}

CheckResult judge_nodes(const CheckContext& context) {
  const std::optional<TimeNs> effect = context.facts.effect_at();
  const NodesReady ready = nodes_ready(context.history, effect.value_or(0));
  const bool is_timed =
      ready.back && effect && !context.scenario.soak && !context.scenario.is_series();
  const Msg time_words = context.cluster.drbd ? Msg::conv_ready_time : Msg::conv_time;
  if (ready.nodes.empty() || !ready.heard_at_end || is_cut(context.history)) {
    CheckResult open = unknown_because(Msg::conv_api_silent);
    const auto& allowed = context.scenario.expect.redundancy_max;
    if (is_timed && allowed && Nanos(ready.back->lower - *effect) > *allowed)
      took(context.scenario, time_words, Nanos(ready.back->at - *effect), open);
    return open;
  }
  if (!ready.missing.empty()) return fail_because({Msg::conv_not_ready, {*ready.missing.begin()}});
  CheckResult result = pass_because({Msg::conv_all_ready, {plain_number(ready.nodes.size())}});
  if (ready.kept && !context.cluster.drbd) result.add(pass_because(Msg::conv_kept));
  if (is_timed) took(context.scenario, time_words, Nanos(ready.back->at - *effect), result);
  return result;
}

bool applies(const Cluster& cluster, const Scenario&) {
  return cluster.drbd || cluster.serves_from_pods();
}

CheckResult judge(const CheckContext& context) {
  if (!context.cluster.drbd) return judge_nodes(context);
  CheckResult result = judge_replicas(context);
  if (!context.cluster.serves_from_pods()) return result;
  const CheckResult nodes = judge_nodes(context);
  if (nodes.verdict == result.verdict) result.add(nodes);
  result.worsen(nodes.verdict, nodes.message);
  return result;
}

}  // namespace
}  // namespace converged_check

const CheckType kConverged{
    .name = "converged",
    .summary =
        "at the end every copy is UpToDate, Connected and 0 KiB out of sync, and every node of "
        "Kubernetes is Ready",
    .applies = converged_check::applies,
    .judge = converged_check::judge,
    .per_resource = true,
};

}  // namespace ernstfall
