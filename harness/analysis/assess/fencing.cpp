// fencing: whether a node with data can be kept from writing when unreachable: by its power, by its
// own watchdog, or by DRBD's quorum.
#include <algorithm>

#include "harness/analysis/assess/rules.h"
#include "harness/analysis/run/drbd_quorum.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/drbd/options.h"

namespace ernstfall {
namespace {

std::vector<const Node*> data_nodes(const Cluster& cluster) {
  std::vector<const Node*> nodes;
  for (const Node& node : cluster.nodes)
    if (holds_data(cluster, node)) nodes.push_back(&node);
  return nodes;
}

// The harness may reach a power control that the cluster itself lacks: in a lab every node has one.
bool says_unfenceable(const Node& node) {
  const auto it = node.labels.find(kFenceableLabel);
  return it != node.labels.end() && it->second == "false";
}

// Seen to be off: the fault was confirmed, by the power control and by the node's silence. It was
// the control that the node has now: another one proves nothing about it.
Row fenced_in(const Rows& counted, const Node& node) {
  const auto same_control = [&node](const RunRow& run) {
    const Node* then = run.made_with->cluster.find_node(node.name);
    return then != nullptr && then->power.kind == node.power.kind;
  };
  for (const Row& run : counted)
    for (const FaultResult& fault : run->faults)
      if (fault.node == node.name && same_control(*run) && fault.confirmed_at &&
          fault.outcome == FaultOutcome::held && fault.traits.has(FaultTrait::power_cut))
        return run;
  return nullptr;
}

bool runs_sbd(const RunRow& run, const Node& node) {
  return run.made_with->environment.contains("node: " + node.name + " unit sbd.service");
}

// Cut off from everyone, the node reset itself before the undo, and there were never two writers.
// One such run without a reset outweighs all others.
std::optional<RunFinding> judge_self_reset(const Rows& counted, const Node& node) {
  std::optional<RunFinding> answer;
  for (const Row& run : counted) {
    if (!runs_sbd(*run, node) || !is_run_of(*run, {NeedKind::data_isolated, node.name, {}}))
      continue;
    const FaultResult& fault = run->faults.front();
    if (!fault.reset_at || !fault.effect_at)
      return RunFinding{Verdict::fail, {Msg::evidence_no_self_fence, {node.name}}, run};
    const DurationValue after{to_ms(*fault.reset_at - *fault.effect_at)};
    if (judge_safety(AssessRule::one_primary, run, {}).verdict == Verdict::pass)
      answer = {Verdict::pass, {Msg::evidence_self_fenced, {node.name, after}}, run};
  }
  return answer;
}

std::vector<RunFinding> judge_power(const Rows& counted, const Cluster& cluster) {
  // A cluster file gets its power controls only when faults need them.
  const bool has_faults =
      std::ranges::any_of(counted, [](const Row& run) { return !run->rehearsal; });
  std::vector<RunFinding> statements;
  for (const Node* node : data_nodes(cluster)) {
    const std::string kind(power_kind_name(node->power.kind));
    const std::optional<RunFinding> watchdog = judge_self_reset(counted, *node);
    if (watchdog && (watchdog->verdict == Verdict::pass || !can_be_fenced(*node)))
      statements.push_back(*watchdog);
    else if (!can_be_fenced(*node) &&
             std::ranges::any_of(counted, [node](const Row& run) { return runs_sbd(*run, *node); }))
      statements.push_back({Verdict::unknown, {Msg::evidence_sbd_untested, {node->name}}});
    else if (node->power.kind == PowerConfig::Kind::none)
      statements.push_back(
          {has_faults ? Verdict::fail : Verdict::unknown, {Msg::evidence_no_power, {node->name}}});
    else if (says_unfenceable(*node))
      statements.push_back({Verdict::fail, {Msg::evidence_not_fenceable, {node->name}}});
    else if (const Row run = fenced_in(counted, *node))
      statements.push_back({Verdict::pass, {Msg::evidence_fenced, {node->name, kind}}, run});
    else
      statements.push_back({Verdict::unknown, {Msg::evidence_power_unproven, {node->name, kind}}});
  }
  return statements;
}

RunFinding judge_quorum_of(const Row& run, const std::string& node) {
  const auto& versions = run->versions;
  const auto it = versions.find("drbd@" + node);
  const QuorumSupport support =
      it == versions.end() ? QuorumSupport::unknown : quorum_support(it->second);
  if (support == QuorumSupport::unknown)
    return {Verdict::unknown, {Msg::evidence_drbd_unknown, {node}}, run};
  if (support == QuorumSupport::none)
    return {Verdict::fail, {Msg::evidence_drbd_old, {node, it->second}}, run};
  const auto quorum = quorum_option(run->made_with->environment, node);
  if (!quorum) return {Verdict::unknown, {Msg::evidence_quorum_unrecorded, {node}}, run};
  if (!is_drbd_quorum(
          *quorum, run->made_with->cluster.drbd ? run->made_with->cluster.drbd->nodes.size() : 0))
    return {Verdict::fail, {Msg::evidence_quorum_off, {node, *quorum}}, run};
  return {Verdict::pass, {Msg::evidence_quorum_on, {node, it->second, *quorum}}, run};
}

// A run that shows quorum off outweighs one that shows it on; one that recorded nothing says
// nothing.
bool outweighs(Verdict a, Verdict b) {
  const auto weight = [](Verdict state) {
    return state == Verdict::fail ? 2 : state == Verdict::pass ? 1 : 0;
  };
  return weight(a) > weight(b);
}

// One answer per node. Settings recorded before the fault are valid however the run ended, so runs
// that do not count serve as a fallback.
RunFinding judge_node_quorum(const Rows& counted, const Rows& readable, const std::string& node) {
  RunFinding answer{Verdict::unknown, {Msg::evidence_drbd_unknown, {node}}};
  for (const auto* runs : {&counted, &readable})
    if (answer.verdict == Verdict::unknown)
      for (const Row& run : *runs) {
        RunFinding here = judge_quorum_of(run, node);
        if (!answer.run || outweighs(here.verdict, answer.verdict)) answer = std::move(here);
      }
  return answer;
}

// No packet passes between the node and any other member.
bool cuts_every_member(const RunRow& run, const FaultResult& fault) {
  const FaultType* const type = find_fault(fault.fault);
  if (type == nullptr || !run.made_with->cluster.drbd || !fault.traits.has(FaultTrait::link_cut) ||
      !fault.traits.has(FaultTrait::peer_silent))
    return false;
  const auto param = [type](const FaultStep& step, const char* name) {
    const auto value = param_of(*type, step, name);
    return value ? value->text : std::string();
  };
  const auto& members = run.made_with->cluster.drbd->nodes;
  return std::ranges::any_of(run.made_with->scenario.faults, [&](const FaultStep& step) {
    if (step.fault != fault.fault || param(step, "ports") != "any" ||
        param(step, "direction") != "both")
      return false;
    const auto others = resolve_targets(param(step, "from"), run.made_with->cluster);
    return others && std::ranges::all_of(members, [&](const std::string& name) {
             return name == fault.node || contains(*others, name);
           });
  });
}

// The fault that took a node with data away from its quorum, if one of the run's did.
const FaultResult* quorum_cut(const RunRow& run, const Cluster& cluster) {
  for (const FaultResult& fault : run.faults) {
    const Node* node = cluster.find_node(fault.node);
    if (node == nullptr || fault.outcome != FaultOutcome::held) continue;
    if (!node->has_copy()) continue;
    if (fault.traits.has(FaultTrait::quorum_lost) || cuts_every_member(run, fault)) return &fault;
  }
  return nullptr;
}

// Two Primaries count whatever else is wrong with a run; only a run that counts proves their
// absence.
RunFinding judge_quorum_cut(const Rows& counted, const Rows& readable, const Cluster& cluster) {
  RunFinding answer{Verdict::unknown, Msg::evidence_quorum_unproven};
  for (const Row& run : readable) {
    const FaultResult* const fault = quorum_cut(*run, cluster);
    if (fault == nullptr) continue;
    const bool counts = contains(counted, run);
    const Verdict one_primary = judge_safety(AssessRule::one_primary, run, {}).verdict;
    if (one_primary == Verdict::fail)
      return {Verdict::fail, {Msg::evidence_quorum_failed, {fault->node}}, run};
    if (answer.verdict == Verdict::pass) continue;
    if (counts && one_primary == Verdict::pass)
      answer = {Verdict::pass, {Msg::evidence_quorum_proven, {fault->node}}, run};
    else if (!answer.run)
      answer = {
          Verdict::unknown,
          {counts ? Msg::evidence_quorum_unjudged : Msg::evidence_quorum_uncounted, {fault->node}},
          run};
  }
  return answer;
}

std::vector<RunFinding> judge_quorum(const Rows& counted, const Rows& readable,
                                     const Cluster& cluster) {
  std::vector<RunFinding> statements;
  for (const Node* node : data_nodes(cluster))
    statements.push_back(judge_node_quorum(counted, readable, node->name));
  const std::size_t members = cluster.drbd ? cluster.drbd->nodes.size() : 0;
  if (members < kQuorumMembers)
    statements.push_back({Verdict::fail, {Msg::evidence_quorum_voters, {std::to_string(members)}}});
  statements.push_back(judge_quorum_cut(counted, readable, cluster));
  return statements;
}

Verdict state_of(const std::vector<RunFinding>& statements) {
  return statements.empty() ? Verdict::pass
                            : std::ranges::max(pluck(statements, &RunFinding::verdict));
}

}  // namespace

bool can_be_fenced(const Node& node) {
  return node.power.kind != PowerConfig::Kind::none && !says_unfenceable(node);
}

RuleResult judge_fencing(const Rows& counted, const Rows& readable, const Cluster& cluster) {
  RuleResult result{AssessRule::fencing, Verdict::pass, judge_power(counted, cluster)};
  result.state = state_of(result.statements);
  if (is_moving_pod(cluster)) return result;
  const std::vector<RunFinding> quorum = judge_quorum(counted, readable, cluster);
  result.state = std::min(result.state, state_of(quorum));  // either is enough
  result.statements.insert(result.statements.end(), quorum.begin(), quorum.end());
  return result;
}

}  // namespace ernstfall
