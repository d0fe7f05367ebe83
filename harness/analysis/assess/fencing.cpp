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
const AssessedRun* fenced_in(const std::vector<const AssessedRun*>& counted, const Node& node) {
  const auto same_control = [&node](const AssessedRun& run) {
    const Node* then = run.cluster.find_node(node.name);
    return then != nullptr && then->power.kind == node.power.kind;
  };
  for (const AssessedRun* run : counted)
    for (const FaultResult& fault : run->run.report.faults)
      if (fault.node == node.name && same_control(*run) && fault.confirmed_at &&
          fault.outcome == FaultOutcome::held && fault.traits.has(FaultTrait::power_cut))
        return run;
  return nullptr;
}

// Cut off from everyone, the node reset itself before the undo, and there were never two writers.
// One such run without a reset outweighs all others.
std::optional<Statement> judge_watchdog(const std::vector<const AssessedRun*>& counted,
                                        const Node& node) {
  std::optional<Statement> answer;
  for (const AssessedRun* run : counted) {
    if (!run->run.environment.contains("node: " + node.name + " unit sbd.service") ||
        !is_run_of(*run, {NeedKind::data_isolated, node.name, {}}))
      continue;
    const FaultResult& fault = run->run.report.faults.front();
    if (!fault.reset_at || !fault.effect_at)
      return Statement{
          RuleState::not_met, {}, {Msg::evidence_no_self_fence, {node.name}}, ref_of(*run)};
    const DurationValue after{to_ms(*fault.reset_at - *fault.effect_at)};
    if (judge_safety(AssessRule::one_primary, *run, {}).state == RuleState::met)
      answer = {RuleState::met, {}, {Msg::evidence_self_fenced, {node.name, after}}, ref_of(*run)};
  }
  return answer;
}

std::vector<Statement> judge_power(const std::vector<const AssessedRun*>& counted,
                                   const Cluster& cluster) {
  std::vector<Statement> statements;
  for (const Node* node : data_nodes(cluster)) {
    const std::string kind(power_kind_name(node->power.kind));
    const std::optional<Statement> watchdog = judge_watchdog(counted, *node);
    if (watchdog && (watchdog->state == RuleState::met || !can_be_fenced(*node)))
      statements.push_back(*watchdog);
    else if (node->power.kind == PowerConfig::Kind::none)
      statements.push_back({RuleState::not_met, {}, {Msg::evidence_no_power, {node->name}}, {}});
    else if (says_unfenceable(*node))
      statements.push_back(
          {RuleState::not_met, {}, {Msg::evidence_not_fenceable, {node->name}}, {}});
    else if (const AssessedRun* run = fenced_in(counted, *node))
      statements.push_back(
          {RuleState::met, {}, {Msg::evidence_fenced, {node->name, kind}}, ref_of(*run)});
    else
      statements.push_back(
          {RuleState::untested, {}, {Msg::evidence_power_unproven, {node->name, kind}}, {}});
  }
  return statements;
}

Statement judge_quorum_of(const AssessedRun& run, const std::string& node) {
  const auto& versions = run.run.report.versions;
  const auto it = versions.find("drbd@" + node);
  const QuorumSupport support =
      it == versions.end() ? QuorumSupport::unknown : quorum_support(it->second);
  if (support == QuorumSupport::unknown)
    return {RuleState::untested, {}, {Msg::evidence_drbd_unknown, {node}}, ref_of(run)};
  if (support == QuorumSupport::none)
    return {RuleState::not_met, {}, {Msg::evidence_drbd_old, {node, it->second}}, ref_of(run)};
  const auto quorum = quorum_option(run.run.environment, node);
  if (!quorum)
    return {RuleState::untested, {}, {Msg::evidence_quorum_unrecorded, {node}}, ref_of(run)};
  if (!is_drbd_quorum(*quorum, run.cluster.drbd ? run.cluster.drbd->nodes.size() : 0))
    return {RuleState::not_met, {}, {Msg::evidence_quorum_off, {node, *quorum}}, ref_of(run)};
  return {RuleState::met, {}, {Msg::evidence_quorum_on, {node, it->second, *quorum}}, ref_of(run)};
}

// A run that shows quorum off outweighs one that shows it on; one that recorded nothing says
// nothing.
bool outweighs(RuleState a, RuleState b) {
  const auto weight = [](RuleState state) {
    return state == RuleState::not_met ? 2 : state == RuleState::met ? 1 : 0;
  };
  return weight(a) > weight(b);
}

// One answer per node. Settings recorded before the fault are valid however the run ended, so runs
// that do not count serve as a fallback.
Statement judge_node_quorum(const std::vector<const AssessedRun*>& counted,
                            const std::vector<const AssessedRun*>& readable,
                            const std::string& node) {
  Statement answer{RuleState::untested, {}, {Msg::evidence_drbd_unknown, {node}}, {}};
  for (const auto* runs : {&counted, &readable})
    if (answer.state == RuleState::untested)
      for (const AssessedRun* run : *runs) {
        Statement here = judge_quorum_of(*run, node);
        if (!answer.run || outweighs(here.state, answer.state)) answer = std::move(here);
      }
  return answer;
}

// No packet passes between the node and any other member.
bool cuts_every_member(const AssessedRun& run, const FaultResult& fault) {
  const FaultType* const type = find_fault(fault.fault);
  if (type == nullptr || !run.cluster.drbd || !fault.traits.has(FaultTrait::link_cut) ||
      !fault.traits.has(FaultTrait::peer_silent))
    return false;
  const auto param = [type](const FaultStep& step, const char* name) {
    const auto value = param_of(*type, step, name);
    return value ? value->text : std::string();
  };
  const auto& members = run.cluster.drbd->nodes;
  return std::ranges::any_of(run.scenario.faults, [&](const FaultStep& step) {
    if (step.fault != fault.fault || param(step, "ports") != "any" ||
        param(step, "direction") != "both")
      return false;
    const auto others = resolve_targets(param(step, "from"), run.cluster);
    return others && std::ranges::all_of(members, [&](const std::string& name) {
             return name == fault.node || contains(*others, name);
           });
  });
}

// The fault that took a node with data away from its quorum, if one of the run's did.
const FaultResult* quorum_cut(const AssessedRun& run, const Cluster& cluster) {
  for (const FaultResult& fault : run.run.report.faults) {
    const Node* node = cluster.find_node(fault.node);
    if (node == nullptr || fault.outcome != FaultOutcome::held) continue;
    if (!node->has_copy()) continue;
    if (fault.traits.has(FaultTrait::quorum_lost) || cuts_every_member(run, fault)) return &fault;
  }
  return nullptr;
}

// Two Primaries count whatever else is wrong with a run; only a run that counts proves their
// absence.
Statement judge_quorum_cut(const std::vector<const AssessedRun*>& counted,
                           const std::vector<const AssessedRun*>& readable,
                           const Cluster& cluster) {
  Statement answer{RuleState::untested, {}, {Msg::evidence_quorum_unproven, {}}, {}};
  for (const AssessedRun* run : readable) {
    const FaultResult* const fault = quorum_cut(*run, cluster);
    if (fault == nullptr) continue;
    const bool counts = contains(counted, run);
    const RuleState one_primary = judge_safety(AssessRule::one_primary, *run, {}).state;
    if (one_primary == RuleState::not_met)
      return {RuleState::not_met, {}, {Msg::evidence_quorum_failed, {fault->node}}, ref_of(*run)};
    if (answer.state == RuleState::met) continue;
    if (counts && one_primary == RuleState::met)
      answer = {RuleState::met, {}, {Msg::evidence_quorum_proven, {fault->node}}, ref_of(*run)};
    else if (!answer.run)
      answer = {
          RuleState::untested,
          {},
          {counts ? Msg::evidence_quorum_unjudged : Msg::evidence_quorum_uncounted, {fault->node}},
          ref_of(*run)};
  }
  return answer;
}

std::vector<Statement> judge_quorum(const std::vector<const AssessedRun*>& counted,
                                    const std::vector<const AssessedRun*>& readable,
                                    const Cluster& cluster) {
  std::vector<Statement> statements;
  for (const Node* node : data_nodes(cluster))
    statements.push_back(judge_node_quorum(counted, readable, node->name));
  const std::size_t members = cluster.drbd ? cluster.drbd->nodes.size() : 0;
  if (members < kQuorumMembers)
    statements.push_back(
        {RuleState::not_met, {}, {Msg::evidence_quorum_voters, {std::to_string(members)}}, {}});
  statements.push_back(judge_quorum_cut(counted, readable, cluster));
  return statements;
}

RuleState state_of(const std::vector<Statement>& statements) {
  RuleState state = RuleState::met;
  for (const Statement& statement : statements) state = merge(state, statement.state);
  return state;
}

}  // namespace

bool can_be_fenced(const Node& node) {
  return node.power.kind != PowerConfig::Kind::none && !says_unfenceable(node);
}

RuleResult judge_fencing(const std::vector<const AssessedRun*>& counted,
                         const std::vector<const AssessedRun*>& readable, const Cluster& cluster) {
  RuleResult result{AssessRule::fencing, RuleState::untested, judge_power(counted, cluster)};
  const RuleState power = state_of(result.statements);
  if (is_moving_pod(cluster)) {
    result.state = power;
    return result;
  }
  std::vector<Statement> quorum = judge_quorum(counted, readable, cluster);
  const RuleState by_quorum = state_of(quorum);
  // Either is enough.
  if (power == RuleState::met || by_quorum == RuleState::met)
    result.state = RuleState::met;
  else if (power == RuleState::not_met && by_quorum == RuleState::not_met)
    result.state = RuleState::not_met;
  for (Statement& statement : quorum) result.statements.push_back(std::move(statement));
  return result;
}

}  // namespace ernstfall
