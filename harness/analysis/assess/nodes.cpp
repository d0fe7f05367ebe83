// nodes: a measured figure replaces a predicted one, except that no run outweighs a loss.
#include "harness/analysis/assess/nodes.h"

#include "harness/analysis/check/lint.h"
#include "harness/foundation/core/lists.h"
#include "harness/input/cluster/roles.h"

namespace ernstfall {
namespace node_costs {
namespace {

using Until = TimeCost::Until;

// The fault that stands for the node's loss, by the roles that the runs were made with.
std::optional<std::size_t> need_of_node(const Assessment& assessment, const std::string& node) {
  for (const NeedKind kind : {NeedKind::data_power, NeedKind::node_lost, NeedKind::data_isolated})
    for (std::size_t i = 0; i < assessment.needs.size(); ++i)
      if (const FaultNeed& need = assessment.needs[i].need; need.kind == kind && need.node == node)
        return i;
  return std::nullopt;
}

Until until_of(NeedOutcome outcome) {
  switch (outcome) {
    case NeedOutcome::served:
      return Until::no_outage;
    case NeedOutcome::by_itself:
      return Until::by_itself;
    case NeedOutcome::by_operator:
      return Until::person;
    case NeedOutcome::by_undo:
    case NeedOutcome::not_back:
      return Until::node_back;
    default:
      return Until::unknown;
  }
}

std::optional<TimeCost> measured_time(const NeedResult& result) {
  const Until alone = until_of(result.outcome);
  const Until helped = until_of(result.attended);
  const bool needs_help = alone == Until::unknown || alone > Until::by_itself;
  const bool is_attended =
      result.with_operator && needs_help && helped != Until::unknown && helped != Until::node_back;
  const NeedOutcome outcome = is_attended ? result.attended : result.outcome;
  if (until_of(outcome) == Until::unknown) return std::nullopt;
  const OutageValue outage = is_attended ? *result.with_operator : result.worst;
  // A good attended run does not make up for one that nobody attended.
  const Until until = is_attended && alone > Until::by_itself ? Until::person : until_of(outcome);
  if (outage.has_bound())
    return TimeCost{
        Basis::measured,
        until,
        Msg::card_not_by_itself,
        {outcome == NeedOutcome::not_back ? Msg::status_back_after_repair : Msg::status_back_after,
         {outage.after_test()}},
        outage.upper_ms};
  return TimeCost{Basis::measured, until, outage, words_for(outcome), outage.upper_ms};
}

// "None lost" needs every write of every run read back.
std::optional<DataCost> measured_data(const NeedResult& result) {
  const auto is_read_back = [](const Row& run) {
    const bool is_enough =
        run->loss_seen == LossSeen::on_cluster || run->rpo.cuts.all().rules_out_loss();
    return run->knows_loss() && run->rpo.not_read_back() == 0 && is_enough;
  };
  if (result.runs.empty() || (result.lost == 0 && !std::ranges::all_of(result.runs, is_read_back)))
    return std::nullopt;
  const auto is_on_copy = [](const Row& run) { return run->loss_seen == LossSeen::on_copy; };
  return DataCost{Basis::measured,
                  {Msg::cost_lost, {CountValue{result.lost}, CountValue{result.acknowledged}}},
                  std::ranges::any_of(result.runs, is_on_copy) ? Msg::loss_on_copy : Text(),
                  result.lost,
                  result.acknowledged};
}

void take_measured(NodeCost& cost, const NeedResult& result) {
  cost.time = measured_time(result).value_or(cost.predicted);
  if (cost.predicted.is_single_point() && cost.predicted.until > cost.time.until)
    cost.time.note =
        clauses(cost.time.note, {Msg::cost_check_expects, {inner(cost.predicted.words)}});
  if (const auto data = measured_data(result); data && (data->lost > 0 || cost.data.lost == 0))
    cost.data = *data;
}

// An earlier one may be from before a change, so it never stands in for today's.
Row rehearsal_of(const Survey* survey, const Rows& runs) {
  if (survey != nullptr) return survey->rehearsal;
  Row newest;
  for (const Row& run : runs)
    if (!run->standbys.empty() && (!newest || run->started_utc > newest->started_utc)) newest = run;
  return newest;
}

bool misses(const Assessment& assessment, AssessRule rule, std::optional<std::size_t> need) {
  return need && std::ranges::any_of(assessment.rules[static_cast<std::size_t>(rule)].statements,
                                     [need](const RunFinding& one) {
                                       return one.need == need && one.verdict == Verdict::fail;
                                     });
}

}  // namespace
}  // namespace node_costs

void cost_nodes(Assessment& assessment, const Cluster& cluster, const Rows& runs) {
  using namespace node_costs;
  const Survey* const survey = assessment.settings.survey.get();
  assessment.rehearsal = rehearsal_of(survey, runs);
  assessment.path = survey != nullptr && !survey->check->path.hops.empty() ? survey->check->path
                                                                           : path_of(cluster);
  const std::string& primary = assessment.path.primary;
  // The runs of a node that has changed its role since say nothing about its loss today.
  const bool has_moved = primary != node_with_role(cluster, "drbd-primary");
  for (const Node& node : cluster.nodes) {
    NodeCost cost{node.name, need_of_node(assessment, node.name)};
    cost.time = cost.predicted = predict_time(node.name, primary, survey, assessment.rehearsal);
    cost.data = predict_data(node.name, primary, survey, assessment.rehearsal);
    if (has_moved && node.has_copy()) cost.need.reset();
    if (cost.need) take_measured(cost, assessment.needs[*cost.need]);
    if (!cost.need && cost.time.is_single_point()) {
      cost.need = assessment.needs.size();
      assessment.needs.emplace_back().need = {
          node.name == primary ? NeedKind::data_power : NeedKind::node_lost, node.name, {}};
    }
    assessment.nodes.push_back(std::move(cost));
  }
}

const NodeCost* cost_of_need(const Assessment& assessment, std::size_t need) {
  return find_by(assessment.nodes, &NodeCost::need, std::optional(need));
}

std::optional<RunFinding> predicted_miss(AssessRule rule, std::size_t need,
                                         const Assessment& assessment) {
  const NodeCost* const cost = cost_of_need(assessment, need);
  if (cost == nullptr) return std::nullopt;
  const TimeCost& time = cost->predicted;
  // An attended run shows that users come back, but not that a person is needed for it.
  const bool is_missed = rule == AssessRule::served_again
                             ? time.until == TimeCost::Until::node_back
                             : rule == AssessRule::unattended && time.is_single_point() &&
                                   cost->time.is_single_point();
  if (!is_missed) return std::nullopt;
  return RunFinding{
      Verdict::fail,
      {Msg::evidence_predicted,
       {inner(assessment.needs[need].need.title()), inner(with_note(time.words, time.note))}}};
}

std::optional<RunFinding> loss_on_copy(const Assessment& assessment) {
  if (!assessment.rehearsal) return std::nullopt;
  for (const RehearsedStandby& standby : assessment.rehearsal->standbys)
    if (standby.cut.unusable() > 0 || standby.cut.cuts.all().bad() > 0)
      return RunFinding{Verdict::fail, standby.cut_words, assessment.rehearsal};
  return std::nullopt;
}

std::optional<RunFinding> too_few_cuts(const Assessment& assessment, const Rows& runs) {
  // A run's count includes those of the runs before it.
  std::uint64_t cuts = 0;
  for (const Row& run : runs) {
    cuts = std::max(cuts, run->rpo.cuts.all().whole);
    for (const RehearsedStandby& standby : run->standbys)
      cuts = std::max(cuts, standby.cut.cuts.all().whole);
  }
  for (std::size_t i = 0; i < assessment.needs.size(); ++i) {
    const NeedResult& result = assessment.needs[i];
    if (result.need.kind != NeedKind::data_power) continue;
    for (const Row& run : result.runs)
      if (run->loss_seen == LossSeen::on_cluster) ++cuts;
    if (cuts >= kCutsForNoLoss) break;
    return RunFinding{Verdict::unknown,
                      {Msg::evidence_few_cuts, {CountValue{cuts}, CountValue{kCutsForNoLoss}}},
                      {},
                      i};
  }
  return std::nullopt;
}

std::vector<Text> plain_reasons(const Assessment& assessment) {
  std::vector<Text> reasons;
  const std::optional<RunFinding> on_copy = loss_on_copy(assessment);
  if (on_copy && on_copy->text.has(Msg::cuts_no_start))
    reasons.emplace_back(Msg::why_no_start_on_copy);
  else if (assessment.has(AssessRule::service_loss, Verdict::fail))
    reasons.emplace_back(on_copy ? Msg::why_lost_on_copy : Msg::why_writes_lost);
  for (const NodeCost& cost : assessment.nodes) {
    if (node_costs::misses(assessment, AssessRule::served_again, cost.need))
      reasons.push_back({Msg::why_stays_down, {cost.node}});
    else if (node_costs::misses(assessment, AssessRule::unattended, cost.need))
      reasons.push_back({Msg::why_needs_person, {cost.node}});
  }
  return reasons;
}

}  // namespace ernstfall
