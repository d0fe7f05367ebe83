// assess: from runs to rules, from rules to the class.
#include <algorithm>
#include <set>

#include "harness/analysis/assess/assessment.h"
#include "harness/analysis/assess/everyday.h"
#include "harness/analysis/assess/gaps.h"
#include "harness/analysis/assess/nodes.h"
#include "harness/analysis/assess/plan.h"
#include "harness/analysis/assess/rules.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/text.h"

namespace ernstfall {
namespace {

// Describes a run, which may not test any of the required faults.
Text title_of(const RunRow& run, const std::vector<FaultNeed>& needs) {
  for (const FaultNeed& need : needs)
    if (is_run_of(run, need)) return need.title();
  return {Msg::evidence_other_fault, {run.scenario}};
}

// A run that cannot be read is judged by its scenario. Without that, it could be of anything.
bool may_be_run_of(const RunRow& run, const FaultNeed& need) {
  if (run.problem.empty()) return is_run_of(run, need);
  const MadeWith& made = *run.made_with;
  return made.scenario.faults.empty() || made.cluster.nodes.empty() ||
         is_run_of(as_run(made.scenario, made.cluster), need);
}

bool concerns(AssessRule rule, const FaultNeed& need) {
  return is_safety_rule(rule) || !need.is_pair();
}

// Recovery must hold in all unattended runs, or else in all attended ones. Automatic recovery looks
// only at unattended runs, and the other rules at all runs.
std::vector<RunFinding> statements_of(AssessRule rule, const Rows& runs, const Text& title,
                                      const AssessSettings& settings) {
  std::vector<RunFinding> alone;
  std::vector<RunFinding> with_operator;
  for (const Row& run : runs) {
    if (is_safety_rule(rule)) {
      alone.push_back(judge_safety(rule, run, title));
      continue;
    }
    const bool attended = run->attended && rule != AssessRule::redundancy;
    (attended ? with_operator : alone).push_back(judge_recovery(rule, run, title, settings));
  }
  if (rule != AssessRule::served_again || with_operator.empty()) return alone;
  const auto all_met = [](const std::vector<RunFinding>& list) {
    return !list.empty() && std::ranges::all_of(list, [](const RunFinding& statement) {
      return statement.verdict == Verdict::pass;
    });
  };
  return all_met(alone) ? alone : with_operator;
}

void judge_need(RuleResult& result, std::size_t index, const Assessment& assessment) {
  const NeedResult& need = assessment.needs[index];
  if (!concerns(result.rule, need.need)) return;
  const Text title = need.need.title();
  const TextValue titles = std::vector<Text>{title};
  std::vector<RunFinding> statements =
      statements_of(result.rule, need.runs, title, assessment.settings);
  if (std::ranges::all_of(statements,
                          [](const RunFinding& one) { return one.verdict == Verdict::unknown; }))
    if (auto predicted = predicted_miss(result.rule, index, assessment))
      statements.push_back(std::move(*predicted));
  if (std::ranges::any_of(need.left_out, [](const RunFinding& out) {
        return out.run->may_hide && out.run->problem.empty();
      }))
    statements.push_back({Verdict::unknown, {Msg::evidence_left_out, {titles}}});
  for (const RunFinding& out : need.left_out)
    if (!out.run->problem.empty())
      statements.push_back(
          {Verdict::unknown, {Msg::evidence_unreadable, {titles, out.run->problem}}, out.run});
  if (statements.empty())
    statements.push_back(
        {Verdict::unknown,
         {need.runs.empty() ? Msg::evidence_no_run : Msg::evidence_no_unattended_run, {titles}}});
  for (RunFinding& statement : statements) {
    statement.need = index;
    result.add(std::move(statement));
  }
}

// Broken invariants and lost writes count wherever they were seen.
void judge_other_runs(RuleResult& result, const Rows& runs, const std::vector<FaultNeed>& needs) {
  for (const Row& run : runs) {
    const RunFinding statement = judge_safety(result.rule, run, title_of(*run, needs));
    if (statement.verdict == Verdict::fail && !contains(result.statements, &RunFinding::run, run))
      result.add(statement);
  }
}

bool is_about_replicas(AssessRule rule) {
  return rule == AssessRule::no_split_brain || rule == AssessRule::block_loss ||
         rule == AssessRule::write_order;
}

RuleResult judge_rule(AssessRule rule, const Assessment& assessment, const Rows& runs,
                      const Cluster& cluster) {
  if (rule == AssessRule::fencing)
    return judge_fencing(counted(runs, CountedFor::assessment), runs, cluster);
  if (rule == AssessRule::everyday) return judge_everyday(assessment.everyday, runs);
  if (is_moving_pod(cluster) && is_about_replicas(rule))
    return {rule, Verdict::pass, {{Verdict::pass, Msg::evidence_no_replicas}}};
  RuleResult result{rule, Verdict::pass, {}};
  for (std::size_t i = 0; i < assessment.needs.size(); ++i) judge_need(result, i, assessment);
  if (is_safety_rule(rule))
    judge_other_runs(result, runs, pluck(assessment.needs, &NeedResult::need));
  if (rule == AssessRule::service_loss)
    if (auto loss = loss_on_copy(assessment)) result.add(std::move(*loss));
  if (rule == AssessRule::service_loss && result.state == Verdict::pass)
    if (auto doubt = too_few_cuts(assessment, runs)) result.add(std::move(*doubt));
  std::ranges::stable_sort(result.statements, std::greater(), &RunFinding::verdict);
  return result;
}

NeedOutcome outcome_of(const RunRow& run) {
  const OutageFigures& rto = run.worst_ended;
  if (!rto.problem.empty() || !rto.lower_ms) return NeedOutcome::unclear;
  if (!rto.outage_observed) return rto.upper_ms ? NeedOutcome::served : NeedOutcome::unclear;
  switch (rto.recovered_by) {
    case RecoveredBy::itself:
      return NeedOutcome::by_itself;
    case RecoveredBy::operator_steps:
      return NeedOutcome::by_operator;
    case RecoveredBy::undo:
      return NeedOutcome::by_undo;
    case RecoveredBy::repair:
    case RecoveredBy::nobody:
      return NeedOutcome::not_back;
  }
  return NeedOutcome::unclear;
}

double length_of(const OutageValue& outage) {
  return outage.upper_ms.value_or(outage.lower_ms.value_or(-1));
}

// An unbounded outage is the longest.
bool longer(const OutageValue& a, const OutageValue& b) {
  const bool open_a = a.observed && !a.upper_ms;
  const bool open_b = b.observed && !b.upper_ms;
  if (open_a != open_b) return open_a;
  return length_of(a) > length_of(b);
}

NeedResult result_of_need(const FaultNeed& need, const Rows& runs) {
  NeedResult result;
  result.need = need;
  const Rows own = where(runs, [&need](const Row& run) { return may_be_run_of(*run, need); });
  result.runs = counted(own, CountedFor::assessment);
  result.left_out = left_out(own, CountedFor::assessment);
  for (const Row& run : result.runs) {
    result.acknowledged += run->rpo.acknowledged;
    result.lost += run->rpo.unusable();
    result.unreadable += run->rpo.stuck_for_good;
    for (const RuleEntry& entry : assessment_rules())
      if (entry.breaks && judge_safety(entry.rule, run, {}).verdict == Verdict::fail)
        result.safe = false;
    if (run->attended) {
      result.attended = std::max(result.attended, outcome_of(*run));
      if (!result.with_operator || longer(run->outage, *result.with_operator))
        result.with_operator = run->outage;
      continue;
    }
    if (result.outcome == NeedOutcome::untested || longer(run->outage, result.worst)) {
      result.worst = run->outage;
      result.worst_scatter_ms = run->scatter_ms;
    }
    if (result.outcome == NeedOutcome::untested || longer(result.best, run->outage))
      result.best = run->outage;
    result.outcome = std::max(result.outcome, outcome_of(*run));
  }
  return result;
}

std::string rule_ids(const Assessment& assessment, Verdict state, ClusterClass up_to) {
  std::string ids;
  for (const RuleResult& result : assessment.rules) {
    const RuleEntry& entry = rule_entry(result.rule);
    if (result.state == state && class_rank(entry.needed) <= class_rank(up_to))
      ids += (ids.empty() ? "" : ", ") + std::string(entry.id);
  }
  return ids;
}

// The table decides: a class has to meet the rules that it needs and those of the classes below.
void decide(Assessment& assessment) {
  assessment.at_most = ClusterClass::ha;
  for (const RuleResult& result : assessment.rules) {
    if (result.state != Verdict::fail) continue;
    const RuleEntry& entry = rule_entry(result.rule);
    const ClusterClass below = entry.breaks                       ? ClusterClass::unsafe
                               : entry.needed == ClusterClass::ha ? ClusterClass::data_ha
                                                                  : ClusterClass::backup_like;
    if (entry.breaks) assessment.why.push_back({Msg::why_unsafe, {std::string(entry.id)}});
    if (class_rank(below) < class_rank(assessment.at_most)) assessment.at_most = below;
  }
  assessment.cluster_class = assessment.at_most;
  if (assessment.at_most == ClusterClass::unsafe) return;
  assessment.why = plain_reasons(assessment);
  const std::string not_met = rule_ids(assessment, Verdict::fail, ClusterClass::ha);
  if (!assessment.has_faults()) {
    assessment.cluster_class = ClusterClass::unknown;
    if (assessment.why.empty() && !not_met.empty())
      assessment.why.push_back({Msg::why_not_better, {not_met}});
    assessment.why.emplace_back(Msg::why_only_predicted);
    return;
  }
  const std::string missing = rule_ids(assessment, Verdict::unknown, assessment.at_most);
  if (!missing.empty()) {
    assessment.cluster_class = ClusterClass::unknown;
    assessment.why.push_back({Msg::why_ceiling, {std::string(name_of(assessment.at_most))}});
    assessment.why.push_back({Msg::why_untested, {missing}});
  } else {
    assessment.why.emplace_back(Msg::why_class);
  }
  if (!not_met.empty()) assessment.why.push_back({Msg::why_not_better, {not_met}});
  const bool blocks_untested = std::ranges::any_of(assessment.rules, [](const RuleResult& result) {
    return rule_entry(result.rule).breaks && result.state == Verdict::unknown;
  });
  if (assessment.cluster_class == ClusterClass::backup_like && blocks_untested)
    assessment.why.push_back({Msg::why_unsafe_not_excluded, {}});
}

void note_untested_events(Assessment& assessment) {
  std::vector<Text> titles;
  for (const EverydayResult& result : assessment.everyday)
    if (result.runs.empty()) titles.emplace_back(everyday_entry(result.kind).title);
  if (!titles.empty()) assessment.why.push_back({Msg::why_not_tested, {std::move(titles)}});
}

// As it is today, or else as the newest run that can be read has it.
Result<Cluster> assessed_cluster(const Rows& runs, const Survey* survey) {
  if (runs.empty() && survey == nullptr) return fail(Errc::usage, "an assessment needs runs");
  std::set<std::string> names;
  if (survey != nullptr) names.insert(survey->cluster.name);
  for (const Row& run : runs) names.insert(run->made_with->cluster.name);
  names.erase("");
  if (names.size() > 1)
    return fail(Errc::usage, "these runs are of more than one cluster: {}",
                join(Argv(names.begin(), names.end()), ", "));
  if (survey != nullptr) return survey->cluster;
  const Row& newest = *std::ranges::max_element(
      runs, {}, [](const Row& run) { return std::pair(run->problem.empty(), run->started_utc); });
  return newest->made_with->cluster;
}

// Versions and cluster file only: scenarios differ because they are different ones.
std::vector<EnvironmentDifference> differences_of(const Rows& runs) {
  const std::vector<const Environment*> environments = environments_of(runs);
  return where(
      environment_differences(environments, environments), [](const EnvironmentDifference& one) {
        return one.key.starts_with("version: drbd") ||
               (one.key.starts_with("cluster: ") && !one.key.starts_with("cluster: year."));
      });
}

void take_counted(Assessment& assessment, const Rows& runs) {
  assessment.counted = runs.size();
  assessment.differences = differences_of(runs);
  for (const Row& run : runs) {
    const std::string& started = run->started_utc;
    if (assessment.from_utc.empty() || started < assessment.from_utc) assessment.from_utc = started;
    assessment.to_utc = std::max(assessment.to_utc, started);
    if (run->rehearsal) continue;  // nothing failed in it
    if (judge_safety(AssessRule::service_loss, run, {}).verdict == Verdict::pass)
      ++assessment.loss_known;
    const auto has_it = [&run](const NeedResult& need) { return contains(need.runs, run); };
    if (std::ranges::none_of(assessment.needs, has_it) && !everyday_kind(*run))
      assessment.other_runs.push_back(run);
  }
}

// Takes them out of `runs`. One that cannot be read may have been made on anything, so it stays.
std::vector<RunFinding> take_outdated(Rows& runs, const Installed& today) {
  const auto is_outdated = [&today](const Row& run) {
    return run->problem.empty() && !today.is_that_of(*run);
  };
  std::vector<RunFinding> outdated;
  for (const Row& run : where(runs, is_outdated))
    outdated.push_back({Verdict::unknown, Msg::assess_outdated, run});
  std::erase_if(runs, is_outdated);
  return outdated;
}

}  // namespace

Result<Assessment> assess_runs(const Rows& given, const AssessSettings& settings) {
  ERNSTFALL_TRY(const Cluster cluster, assessed_cluster(given, settings.survey.get()));
  Rows runs = given;
  const std::vector<RunFinding> outdated =
      settings.installed ? take_outdated(runs, *settings.installed) : std::vector<RunFinding>();
  ERNSTFALL_TRY(const std::vector<FaultNeed> needs, needs_of(cluster));
  const Rows counting = counted(runs, CountedFor::assessment);
  // A broken invariant counts, whatever else is wrong with the run.
  const Rows whole = readable(runs);
  Assessment assessment;
  assessment.cluster = cluster.name;
  assessment.settings = settings;
  assessment.left_out = left_out(runs, CountedFor::assessment);
  assessment.left_out.insert(assessment.left_out.end(), outdated.begin(), outdated.end());
  for (const FaultNeed& need : needs) assessment.needs.push_back(result_of_need(need, runs));
  assessment.everyday = everyday_results(whole, cluster);
  take_counted(assessment, counting);
  cost_nodes(assessment, cluster, whole);
  for (const RuleEntry& entry : assessment_rules())
    assessment.rules.push_back(judge_rule(entry.rule, assessment, whole, cluster));
  decide(assessment);
  assessment.is_in_docker = cluster.is_in_docker();
  if (assessment.is_in_docker && assessment.cluster_class != ClusterClass::unsafe) {
    assessment.cluster_class = ClusterClass::unknown;
    assessment.why = {Msg::limit_docker};
  }
  if (assessment.has_faults()) note_untested_events(assessment);
  if (!outdated.empty())
    assessment.why.push_back({Msg::why_outdated, {CountValue{outdated.size()}}});
  assessment.year = year_of(assessment, cluster);
  find_single_points(assessment, cluster);
  find_gaps(assessment, cluster, counting);
  find_best_changes(assessment);
  const Survey* const survey = settings.survey.get();
  assessment.risks =
      sort_risks({risks_of_runs(summaries_of(whole)),
                  survey != nullptr ? risks_of_check(*survey, {}) : Risks()},
                 cluster.accepted_risks, survey != nullptr ? survey->utc : assessment.to_utc)
          .standing;
  return assessment;
}

bool Assessment::has_faults() const {
  const auto has_runs = [](const auto& result) { return !result.runs.empty(); };
  const auto has_left_out = [](const NeedResult& result) { return !result.left_out.empty(); };
  return std::ranges::any_of(needs, has_runs) || std::ranges::any_of(needs, has_left_out) ||
         std::ranges::any_of(everyday, has_runs);
}

ExitCode exit_code_for(const Assessment& assessment) {
  switch (assessment.cluster_class) {
    case ClusterClass::unsafe:
      return ExitCode::violated;
    case ClusterClass::unknown:
      return ExitCode::inconclusive;
    default:
      return ExitCode::pass;
  }
}

}  // namespace ernstfall
