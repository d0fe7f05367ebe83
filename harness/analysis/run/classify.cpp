// classify: applies the rubric. Worst first: what is unsafe cannot be anything better.
#include <algorithm>
#include <array>

#include "harness/analysis/run/stages.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

CheckResult rule_from(const CheckResult* check) {
  return check == nullptr ? unknown_because(Msg::reason_not_checked) : *check;
}

// What the class `ha` also needs, in the runs that have these checks.
constexpr std::array kFurtherRules{std::pair{&kUndisturbed, Msg::reason_undisturbed},
                                   std::pair{&kRecovers, Msg::reason_recovers},
                                   std::pair{&kOnVolume, Msg::reason_on_volume}};

Verdict holds_if(bool condition) {
  return condition ? Verdict::pass : Verdict::fail;
}

CheckResult fault_is_proven(const RunReport& report, const RunFacts& facts) {
  if (report.faults.empty()) return unknown_because(Msg::reason_no_fault);
  if (!report.spoiled.empty()) return unknown_because(report.spoiled);
  const FaultResult& fault = report.faults.front();
  const bool baseline_ok = facts.baseline_ok.value_or(true);
  // A later fault of the scenario was refused: what the earlier ones showed is not the whole answer.
  const bool lacks_a_fault = !report.soak && facts.all_confirmed() && facts.aborted &&
                             facts.aborted->id == Msg::rec_not_applied;
  return {{},
          facts.all_confirmed() && baseline_ok && !lacks_a_fault ? Verdict::pass : Verdict::unknown,
          !fault.problem.empty() && !fault.confirmed_at ? fault.problem
          : lacks_a_fault                               ? *facts.aborted
          : !baseline_ok ? Text(Msg::reason_no_baseline, {inner(facts.baseline_why)})
                         : fault.confirmed_by};
}

CheckResult nothing_is_lost(const RunReport& report) {
  // A stale read is a loss even if the ledger's own files all survived.
  const CheckResult* stale = check_of(report, kStaleReads);
  if (report.rpo.lost == 0 && stale != nullptr && !stale->evidence.empty())
    return fail_because(stale->message);
  const CheckResult rpo = rule_from(check_of(report, kRpo));
  if (report.rpo.lost + report.rpo.broken + report.rpo.cuts.all().bad() > 0)
    return fail_because(rpo.message);
  if (report.in_docker) return unknown_because(Msg::limit_docker);
  return rpo.verdict == Verdict::pass ? rpo : unknown_because(rpo.message);
}

bool is_recovery_known(const RunReport& report, const OutageResult& worst) {
  return worst.lower_ms && (worst.upper_ms || worst.outage_observed) && !was_blind_in_fault(report);
}

CheckResult recovered_in_fault(const RunReport& report, const RunFacts& facts) {
  const OutageResult& worst = report.worst_ended_outage();
  // Not recovered and the fault still active: the outcome is unknown.
  const bool may_have_ended = worst.answers_at_end && !worst.undo_at;
  const bool is_open =
      !worst.upper_ms && (!facts.undone_at() || report.history_truncated || may_have_ended);
  const Text cut_off(Msg::reason_cut_off,
                     {inner(outage_name(worst.number, report.outages.size())), worst.whole_length(),
                      inner(how_recovered(worst.recovered_by))});
  return {{},
          is_recovery_known(report, worst) && !is_open ? holds_if(!worst.needed_the_test())
                                                       : Verdict::unknown,
          !worst.problem.empty()  ? worst.problem
          : worst.outage_observed ? cut_off
                                  : Text(Msg::reason_no_outage)};
}

CheckResult recovered_unattended(const RunReport& report) {
  const OutageResult& worst = report.worst_ended_outage();
  const bool is_known = is_recovery_known(report, worst) && !worst.needed_the_test();
  return {{},
          is_known ? holds_if(worst.recovered_by != RecoveredBy::operator_steps) : Verdict::unknown,
          how_recovered(worst.recovered_by)};
}

}  // namespace

int class_rank(ClusterClass value) {
  switch (value) {
    case ClusterClass::ha:
      return 3;
    case ClusterClass::data_ha:
      return 2;
    case ClusterClass::backup_like:
      return 1;
    default:
      return 0;
  }
}

void classify(RunReport& report, const RunFacts& facts) {
  const auto rule = [&report](Msg title, const CheckResult& result) {
    report.class_reasons.push_back({title, result.verdict, result.message});
    return result.verdict;
  };
  const Verdict proven = rule(Msg::reason_effect, fault_is_proven(report, facts));
  const Verdict one_writer =
      rule(Msg::reason_invariants, rule_from(worst_check(report, Invariant::one_writer)));
  const CheckResult* canary = worst_check(report, Invariant::data);
  const Verdict blocks = canary == nullptr ? Verdict::pass : rule(Msg::reason_blocks, *canary);
  const Verdict kept = rule(Msg::reason_nothing_lost, nothing_is_lost(report));
  const Verdict served = rule(Msg::reason_served, recovered_in_fault(report, facts));
  const Verdict unattended = rule(Msg::reason_unattended, recovered_unattended(report));
  Verdict whole = rule(Msg::reason_redundant, rule_from(check_of(report, kConverged)));
  for (const auto& [type, title] : kFurtherRules)
    if (const CheckResult* check = check_of(report, *type))
      whole = merge(whole, rule(title, *check));

  report.cluster_class = [&] {
    if (merge(one_writer, blocks) == Verdict::fail) return ClusterClass::unsafe;
    // Even backup-like promises a second copy of the data, which nodes in Docker do not have.
    if (merge(proven, one_writer) != Verdict::pass || report.in_docker)
      return ClusterClass::unknown;
    if (merge(kept, served) == Verdict::fail) return ClusterClass::backup_like;
    if (merge(merge(kept, served), blocks) != Verdict::pass) return ClusterClass::unknown;
    if (merge(unattended, whole) == Verdict::fail) return ClusterClass::data_ha;
    return whole == Verdict::pass && !report.history_truncated ? ClusterClass::ha
                                                               : ClusterClass::unknown;
  }();
}

void unclassify_strain(RunReport& report) {
  const auto is_failure = [](const FaultResult& fault) {
    return fault.traits.has_any(kFailureTraits);
  };
  const auto is_loss = [](const ClassReason& reason) {
    return reason.rule.id == Msg::reason_nothing_lost && reason.verdict == Verdict::fail;
  };
  if (report.cluster_class == ClusterClass::unsafe ||
      report.cluster_class == ClusterClass::unknown ||
      std::ranges::any_of(report.faults, is_failure) ||
      std::ranges::any_of(report.class_reasons, is_loss))
    return;
  report.cluster_class = ClusterClass::unknown;
  report.class_reasons.push_back({Msg::reason_failure, Verdict::fail, Msg::reason_no_failure});
}

}  // namespace ernstfall
