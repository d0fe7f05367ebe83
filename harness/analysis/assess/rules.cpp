// rules: the rubric as a table, and what one run shows about each rule.
#include "harness/analysis/assess/rules.h"

namespace ernstfall {
namespace {

RunFinding judge_check(const CheckType& type, const Row& run, const Text& title) {
  const std::string name(type.name);
  const CheckResult* check = run->check(type);
  if (check == nullptr) {
    const bool canary = type.invariant == Invariant::data;
    return {Verdict::unknown,
            {canary ? Msg::evidence_no_canary : Msg::evidence_check_missing, {inner(title), name}},
            run};
  }
  if (check->verdict == Verdict::unknown)
    return {Verdict::unknown,
            {Msg::evidence_check_unknown, {inner(title), name, inner(check->message)}},
            run};
  if (check->verdict == Verdict::fail)
    return {Verdict::fail,
            {Msg::evidence_check_broken, {inner(title), name, inner(check->message)}},
            run};
  return {Verdict::pass, {Msg::evidence_check_held, {inner(title), name}}, run};
}

// Two Primaries, or two pods that write to the same files.
RunFinding judge_one_writer(const Row& run, const Text& title) {
  if (!run->made_with->cluster.serves_from_pods()) return judge_check(kSinglePrimary, run, title);
  RunFinding pods = judge_check(kSinglePod, run, title);
  if (!run->made_with->cluster.drbd) return pods;
  RunFinding primaries = judge_check(kSinglePrimary, run, title);
  const bool pods_are_worse = merge(pods.verdict, primaries.verdict) == pods.verdict;
  return pods_are_worse ? pods : primaries;
}

RunFinding judge_service_loss(const Row& run, const Text& title) {
  const RpoResult& rpo = run->rpo;
  if (const std::uint64_t lost = rpo.unusable(); lost > 0)
    return {Verdict::fail,
            {rpo.stuck_for_good > 0 ? Msg::evidence_unusable : Msg::evidence_lost,
             {inner(title), CountValue{lost}, CountValue{rpo.acknowledged}}},
            run};
  if (rpo.acknowledged == 0)
    return {Verdict::unknown, {Msg::evidence_no_ledger, {inner(title)}}, run};
  if (rpo.not_read_back() > 0)
    return {Verdict::unknown,
            {Msg::evidence_not_audited,
             {inner(title), CountValue{rpo.acknowledged}, CountValue{rpo.unaudited},
              CountValue{rpo.stuck}}},
            run};
  return {
      Verdict::pass, {Msg::evidence_none_lost, {inner(title), CountValue{rpo.acknowledged}}}, run};
}

// `by_operator`: whether being served again by the operator is enough.
RunFinding judge_served(const Row& run, const Text& title, bool by_operator) {
  const OutageFigures& rto = run->worst_ended;
  const OutageValue outage = rto.outage();
  if (!rto.problem.empty() || !rto.lower_ms)
    return {
        Verdict::unknown, {Msg::evidence_outage_unknown, {inner(title), inner(rto.problem)}}, run};
  if (!run->blind.empty())
    return {
        Verdict::unknown, {Msg::evidence_outage_unknown, {inner(title), inner(run->blind)}}, run};
  if (!rto.outage_observed)
    return rto.upper_ms
               ? RunFinding{Verdict::pass, {Msg::evidence_served, {inner(title), outage}}, run}
               : RunFinding{Verdict::unknown,
                            {Msg::evidence_outage_unknown, {inner(title), std::string("-")}},
                            run};
  switch (rto.recovered_by) {
    case RecoveredBy::itself:
      return {Verdict::pass, {Msg::evidence_by_itself, {inner(title), outage}}, run};
    case RecoveredBy::operator_steps:
      return {by_operator ? Verdict::pass : Verdict::fail,
              {Msg::evidence_by_operator, {inner(title), outage}},
              run};
    case RecoveredBy::undo:
      return {
          Verdict::fail,
          {Msg::evidence_by_undo, {inner(title), rto.whole_length(), DurationValue{held_ms(*run)}}},
          run};
    case RecoveredBy::repair:
      return {Verdict::fail, {Msg::evidence_by_repair, {inner(title), rto.whole_length()}}, run};
    case RecoveredBy::nobody:
      break;
  }
  return {Verdict::fail, {Msg::evidence_not_back, {inner(title), outage}}, run};
}

RunFinding judge_target(const Row& run, const Text& title, const AssessSettings& settings) {
  const OutageFigures& rto = run->longest;
  const OutageValue outage = rto.outage();
  const auto allowed = settings.target_ms ? settings.target_ms : run->outage_allowed_ms;
  if (!rto.problem.empty() || !rto.lower_ms)
    return {
        Verdict::unknown, {Msg::evidence_outage_unknown, {inner(title), inner(rto.problem)}}, run};
  if (!allowed) return {Verdict::unknown, {Msg::evidence_no_target, {inner(title), outage}}, run};
  const std::vector<TextValue> values{inner(title), outage, DurationValue{*allowed}};
  if (*rto.lower_ms > *allowed) return {Verdict::fail, {Msg::evidence_within, values}, run};
  // An outage that only the test ended proves no upper limit.
  if (rto.upper_ms && *rto.upper_ms <= *allowed && !rto.ended_by_test_ms)
    return {Verdict::pass, {Msg::evidence_within, values}, run};
  return {
      Verdict::unknown,
      {rto.ended_by_test_ms ? Msg::evidence_ended_by_test : Msg::evidence_within_unknown, values},
      run};
}

RunFinding judge_redundancy(const Row& run, const Text& title) {
  const CheckResult* check = run->check(kConverged);
  if (check == nullptr || check->verdict == Verdict::unknown)
    return {Verdict::unknown, {Msg::evidence_redundancy_unknown, {inner(title)}}, run};
  if (check->verdict == Verdict::fail)
    return {
        Verdict::fail, {Msg::evidence_not_redundant, {inner(title), inner(check->message)}}, run};
  const auto& restored = run->redundancy_ms;
  if (!restored) return {Verdict::pass, {Msg::evidence_redundant_end, {inner(title)}}, run};
  if (restored->upper <= 0)
    return {Verdict::pass, {Msg::evidence_redundant_kept, {inner(title)}}, run};
  return {Verdict::pass, {Msg::evidence_redundant, {inner(title), time_value(*restored)}}, run};
}

}  // namespace

const std::vector<RuleEntry>& assessment_rules() {
  static const std::vector<RuleEntry> kRules{
      {AssessRule::one_primary, "one-primary", ClusterClass::backup_like, true,
       Msg::rule_one_primary, Msg::rule_one_primary_how},
      {AssessRule::no_split_brain, kNoSplitBrain.name, ClusterClass::backup_like, true,
       Msg::rule_no_split_brain, Msg::rule_no_split_brain_how},
      {AssessRule::block_loss, kBlockLoss.name, ClusterClass::data_ha, true, Msg::rule_block_loss,
       Msg::rule_block_loss_how},
      {AssessRule::write_order, kWriteOrder.name, ClusterClass::data_ha, true,
       Msg::rule_write_order, Msg::rule_write_order_how},
      {AssessRule::service_loss, "service-loss", ClusterClass::data_ha, false,
       Msg::rule_service_loss, Msg::rule_service_loss_how},
      {AssessRule::served_again, "served-again", ClusterClass::data_ha, false,
       Msg::rule_served_again, Msg::rule_served_again_how},
      {AssessRule::unattended, "unattended", ClusterClass::ha, false, Msg::rule_unattended,
       Msg::rule_unattended_how},
      {AssessRule::target, "target", ClusterClass::ha, false, Msg::rule_target,
       Msg::rule_target_how},
      {AssessRule::redundancy, "redundancy", ClusterClass::ha, false, Msg::rule_redundancy,
       Msg::rule_redundancy_how},
      {AssessRule::fencing, "fencing", ClusterClass::ha, false, Msg::rule_fencing,
       Msg::rule_fencing_how},
      {AssessRule::everyday, "everyday", ClusterClass::ha, false, Msg::rule_everyday,
       Msg::rule_everyday_how}};
  return kRules;
}

const RuleEntry& rule_entry(AssessRule rule) {
  return assessment_rules()[static_cast<std::size_t>(rule)];
}

double held_ms(const RunRow& run) {
  // A run that waits for the cluster to recover keeps its fault for longer than the scenario says.
  const FaultResult& fault = run.faults.front();
  if (fault.effect_at && fault.undo_begin_at) return to_ms(*fault.undo_begin_at - *fault.effect_at);
  const std::vector<FaultStep>& steps = run.made_with->scenario.faults;
  return steps.empty() ? 0 : to_ms(steps.front().hold.count());
}

bool is_safety_rule(AssessRule rule) {
  return rule_entry(rule).breaks || rule == AssessRule::service_loss;
}

RunFinding judge_safety(AssessRule rule, const Row& run, const Text& title) {
  switch (rule) {
    case AssessRule::one_primary:
      return judge_one_writer(run, title);
    case AssessRule::no_split_brain:
      return judge_check(kNoSplitBrain, run, title);
    case AssessRule::block_loss:
      return judge_check(kBlockLoss, run, title);
    case AssessRule::write_order:
      return judge_check(kWriteOrder, run, title);
    default:
      return judge_service_loss(run, title);
  }
}

RunFinding judge_recovery(AssessRule rule, const Row& run, const Text& title,
                          const AssessSettings& settings) {
  switch (rule) {
    case AssessRule::served_again:
      return judge_served(run, title, true);
    case AssessRule::unattended:
      return judge_served(run, title, false);
    case AssessRule::target:
      return judge_target(run, title, settings);
    default:
      return judge_redundancy(run, title);
  }
}

}  // namespace ernstfall
