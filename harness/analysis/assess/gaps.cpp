// gaps: single points of failure, and what blocks each better class.
#include "harness/analysis/assess/gaps.h"

#include <algorithm>
#include <set>

#include "harness/analysis/assess/everyday.h"
#include "harness/analysis/assess/nodes.h"
#include "harness/analysis/assess/options.h"
#include "harness/analysis/check/lint.h"
#include "harness/analysis/run/drbd_quorum.h"
#include "harness/analysis/run/protocol_advice.h"
#include "harness/analysis/run/recovery/settings.h"
#include "harness/foundation/core/lists.h"

namespace ernstfall {
namespace {

std::vector<Text> roles_of(const Cluster& cluster, const FaultNeed& need) {
  if (need.kind == NeedKind::link) return {{Msg::role_link, {}}};
  if (need.kind == NeedKind::disk) return {{Msg::role_disk, {}}};
  const bool process = need.kind == NeedKind::process_dies || need.kind == NeedKind::process_hangs;
  if (process) return {{Msg::role_service, {}}};
  std::vector<Text> roles;
  const Node* node = cluster.find_node(need.node);
  if (node == nullptr) return {{Msg::role_node, {}}};
  if (node->has_role("drbd-primary")) roles.push_back({Msg::role_data, {}});
  if (node->has_role("drbd-secondary")) roles.push_back({Msg::role_replica, {}});
  if (node->has_role("ingress")) roles.push_back({Msg::role_ingress, {}});
  if (node->has_role("control")) roles.push_back({Msg::role_control, {}});
  if (roles.empty()) roles.push_back({Msg::role_node, {}});
  return roles;
}

std::string component_of(const FaultNeed& need) {
  return need.kind == NeedKind::link ? need.node + " - " + need.peer : need.node;
}

const RuleResult& result_of(const Assessment& assessment, AssessRule rule) {
  return assessment.rules[static_cast<std::size_t>(rule)];
}

bool meets(const Assessment& assessment, AssessRule rule, std::size_t need) {
  for (const RunFinding& statement : result_of(assessment, rule).statements)
    if (statement.need == need && statement.verdict != Verdict::pass) return false;
  return true;
}

// A part is named once for each kind of it: a node, its disk, the service on it.
std::string key_of(const Cluster& cluster, const FaultNeed& need) {
  return component_of(need) + "/" +
         say(Language::english, {Msg::evidence_other_fault, {roles_of(cluster, need)}});
}

// Its power is not proven to be cut.
bool is_open(const RuleResult& result, const Node& node) {
  return std::ranges::any_of(result.statements, [&](const RunFinding& statement) {
    const Msg id = statement.text.id;
    const bool power = id == Msg::evidence_no_power || id == Msg::evidence_not_fenceable ||
                       id == Msg::evidence_power_unproven || id == Msg::evidence_sbd_untested;
    return power && std::get<std::string>(statement.text.values.front()) == node.name;
  });
}

// Enabled on every data node, with enough members; just not yet shown to work.
bool quorum_is_on(const RuleResult& fencing) {
  const auto said = [&fencing](std::initializer_list<Msg> ids) {
    return std::ranges::any_of(fencing.statements, [&](const RunFinding& statement) {
      return contains(ids, statement.text.id);
    });
  };
  return said({Msg::evidence_quorum_on}) &&
         !said({Msg::evidence_drbd_unknown, Msg::evidence_drbd_old, Msg::evidence_quorum_unrecorded,
                Msg::evidence_quorum_off, Msg::evidence_quorum_voters,
                Msg::evidence_quorum_failed});
}

bool is_seen_synchronous(const Assessment& assessment) {
  const auto& survey = assessment.settings.survey;
  return survey && std::ranges::any_of(survey->check->outcomes, [](const LintOutcome& one) {
           return one.rule->id == "drbd.protocol" && one.state == LintOutcome::State::passed;
         });
}

// The cause of a loss comes first, except that "stop" leads if the copies cannot be trusted.
void add_data_options(Gap& gap, const Assessment& assessment, const Cluster& cluster,
                      const std::vector<EarlyProtocol>& protocols) {
  const bool of_loss = gap.rule == AssessRule::service_loss || gap.rule == AssessRule::block_loss ||
                       gap.rule == AssessRule::write_order;
  std::vector<GapOption> settings;
  if (of_loss)
    for (const EarlyProtocol& early : protocols)
      settings.push_back({protocol_advice(early), Msg::opt_protocol_cost});
  if (!rule_entry(gap.rule).breaks) add_options(gap.options, settings);
  std::vector<GapOption> general = data_options(gap.rule, cluster);
  // A flush before the answer does nothing for the files that the service writes for itself.
  if (const auto on_copy = loss_on_copy(assessment);
      gap.rule == AssessRule::service_loss && on_copy && on_copy->text.has(Msg::cuts_no_start))
    general.front().what = clauses(Msg::opt_no_zeros, general.front().what);
  add_options(gap.options, general);
  add_options(gap.options, settings);
  const bool drbd_kept_all = assessment.has(AssessRule::block_loss, Verdict::pass);
  if (gap.rule == AssessRule::service_loss && !drbd_kept_all && !is_seen_synchronous(assessment))
    add_options(gap.options, {{Msg::opt_protocol, Msg::opt_protocol_cost}});
}

bool lacks_canary(const RuleResult& result) {
  return std::ranges::any_of(result.statements, [](const RunFinding& statement) {
    return statement.text.id == Msg::evidence_no_canary;
  });
}

// Whether DRBD already pings as often as the remedy faster-detection would make it.
bool pings_often(const Rows& runs, const Cluster& cluster) {
  constexpr double kPingOfFasterDetectionMs = 3000;
  return std::ranges::all_of(runs, [&cluster](const Row& run) {
    return drbd_setting(run->made_with->environment, cluster, "ping-int").value <=
           kPingOfFasterDetectionMs;
  });
}

// `miss` is about a fault. What was seen to be its cause comes before the usual ways.
std::vector<GapOption> options_of_miss(AssessRule rule, const RunFinding& miss,
                                       const Assessment& assessment, const Cluster& cluster,
                                       const Rows& runs, bool drbd_nine) {
  const std::size_t index = miss.need.value_or(0);
  const FaultNeed& need = assessment.needs[index].need;
  std::vector<GapOption> options;
  if (const NodeCost* cost = cost_of_need(assessment, index);
      !miss.run && cost != nullptr && cost->predicted.mend && rule == AssessRule::served_again)
    return {*cost->predicted.mend};
  if (rule == AssessRule::served_again || rule == AssessRule::target)
    for (const Row& run : runs)
      if (!run->path_advice.empty() && is_run_of(*run, need))
        add_options(options, {{run->path_advice, Msg::opt_hop_cost}});
  if (rule == AssessRule::target && pings_often(runs, cluster))
    add_options(options, {{Msg::opt_longest_phase, Msg::opt_reading_cost}});
  else
    add_options(options, options_for(rule, need, cluster, drbd_nine));
  return options;
}

Gap gap_of(const RuleResult& result, const Assessment& assessment, const Cluster& cluster,
           const Rows& runs, const std::vector<EarlyProtocol>& protocols, bool drbd_nine) {
  Gap gap{result.rule, result.state, {}, {}, {}};
  const bool missed = result.state == Verdict::fail;
  std::set<std::size_t> needs;
  std::vector<Text> titles;
  for (std::size_t i = 0; i < result.statements.size(); ++i) {
    const RunFinding& statement = result.statements[i];
    if (statement.verdict != result.state) continue;
    gap.evidence.push_back(i);
    if (!statement.need || !needs.insert(*statement.need).second) continue;
    const FaultNeed& need = assessment.needs[*statement.need].need;
    titles.push_back(need.title());
    if (!missed || is_safety_rule(result.rule)) continue;
    const auto own = options_of_miss(result.rule, statement, assessment, cluster, runs, drbd_nine);
    add_options(gap.options, own);
    if (!own.empty()) gap.first_options.push_back({*statement.need, own.front().what});
  }
  const bool canary = lacks_canary(result);
  if (result.rule == AssessRule::fencing) {
    std::vector<Text> nodes;
    for (const Node& node : cluster.nodes) {
      if (!is_open(result, node)) continue;
      nodes.push_back({Msg::name_only, {node.name}});
      add_options(gap.options, fencing_options(node, cluster, quorum_is_on(result), drbd_nine));
    }
    gap.missing = {Msg::gap_fencing, {nodes}};
    return gap;
  }
  if (missed)
    add_data_options(gap, assessment, cluster, protocols);
  else
    gap.options.push_back(canary ? GapOption{Msg::opt_canary, Msg::opt_canary_cost}
                                 : GapOption{Msg::opt_run, Msg::opt_run_cost});
  if (result.rule == AssessRule::everyday) {
    for (const EverydayResult& event : assessment.everyday)
      if (const EverydayEntry& entry = everyday_entry(event.kind);
          entry.is_judged && event.runs.empty())
        titles.emplace_back(entry.title);
    gap.missing =
        missed ? result.statements[gap.evidence.front()].text : Text(Msg::gap_untested, {titles});
    return gap;
  }
  const Msg id = !missed                          ? (canary ? Msg::gap_canary : Msg::gap_untested)
                 : rule_entry(result.rule).breaks ? Msg::gap_broken
                 : result.rule == AssessRule::service_loss ? Msg::gap_lost
                 : result.rule == AssessRule::served_again ? Msg::gap_served
                 : result.rule == AssessRule::unattended   ? Msg::gap_unattended
                 : result.rule == AssessRule::target       ? Msg::gap_target
                                                           : Msg::gap_redundancy;
  gap.missing = {id, {titles}};
  return gap;
}

}  // namespace

void find_single_points(Assessment& assessment, const Cluster& cluster) {
  std::set<std::string> named;
  for (std::size_t i = 0; i < assessment.needs.size(); ++i) {
    const NeedResult& result = assessment.needs[i];
    const bool down = result.outcome == NeedOutcome::by_undo ||
                      result.outcome == NeedOutcome::not_back ||
                      result.outcome == NeedOutcome::by_operator;
    if (!down || result.need.is_pair()) continue;
    // The worst run is the evidence.
    Row worst;
    for (const Row& run : result.runs) {
      if (run->attended || !run->outage.observed) continue;
      if (!worst || run->outage.upper_ms.value_or(1e18) > worst->outage.upper_ms.value_or(1e18))
        worst = run;
    }
    if (!worst || !named.insert(key_of(cluster, result.need)).second) continue;
    const bool operator_helps = meets(assessment, AssessRule::served_again, i);
    std::vector<Text> parts = roles_of(cluster, result.need);
    if (const auto hops = worst->lone_hops.find(result.need.node); hops != worst->lone_hops.end())
      parts.insert(parts.end(), hops->second.begin(), hops->second.end());
    std::vector<TextValue> values{component_of(result.need), parts, worst->outage};
    if (!operator_helps) values.emplace_back(DurationValue{held_ms(*worst)});
    assessment.single_points.push_back(
        {i,
         component_of(result.need),
         {operator_helps ? Msg::sp_operator : Msg::sp_undo, std::move(values)},
         operator_helps,
         worst});
  }
  for (const NodeCost& cost : assessment.nodes) {
    if (!cost.need || !cost.time.is_single_point()) continue;
    const NeedResult& result = assessment.needs[*cost.need];
    if (!cost.predicted.is_single_point() || !named.insert(key_of(cluster, result.need)).second)
      continue;
    assessment.single_points.push_back(
        {*cost.need,
         cost.node,
         {Msg::sp_predicted,
          {cost.node, roles_of(cluster, result.need), inner(cost.predicted.words)}},
         cost.time.until == TimeCost::Until::person,
         nullptr});
  }
}

void find_gaps(Assessment& assessment, const Cluster& cluster, const Rows& runs) {
  std::vector<EarlyProtocol> protocols;
  bool drbd_nine = false;
  for (const Row& run : runs) {
    if (run->lost_data || (run == assessment.rehearsal && loss_on_copy(assessment)))
      add_protocols(protocols, early_protocols(run->made_with->environment));
    for (const auto& [program, version] : run->versions)
      if (program.starts_with("drbd@") && quorum_support(version) == QuorumSupport::there)
        drbd_nine = true;
  }
  for (const ClusterClass value :
       {ClusterClass::backup_like, ClusterClass::data_ha, ClusterClass::ha}) {
    NextClass next{value, {}};
    for (const RuleResult& result : assessment.rules)
      if (rule_entry(result.rule).needed == value && result.state != Verdict::pass)
        next.gaps.push_back(gap_of(result, assessment, cluster, runs, protocols, drbd_nine));
    if (!next.gaps.empty()) assessment.next.push_back(std::move(next));
  }
}

}  // namespace ernstfall
