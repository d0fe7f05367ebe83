// classify: applies the rubric. Worst first: what is unsafe cannot be anything better.
#include "harness/analysis/run/classify.h"

#include <algorithm>
#include <array>

#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

const CheckResult* check_of(const RunReport& report, std::string_view name) {
  for (const CheckResult& check : report.checks)
    if (check.name == name) return &check;
  return nullptr;
}

// The worst result among an invariant's checks.
const CheckResult* worst_check(const RunReport& report, Invariant invariant) {
  const CheckResult* worst = nullptr;
  for (const CheckResult& check : report.checks)
    if (invariant_of(check.name) == invariant &&
        (worst == nullptr || check.verdict > worst->verdict))
      worst = &check;
  return worst;
}

Verdict verdict_of(const CheckResult* check) {
  return check == nullptr ? Verdict::unknown : check->verdict;
}

Text message_of(const CheckResult* check) {
  return check == nullptr ? Text(Msg::reason_not_checked) : check->message;
}

// A stale read is a loss even if the ledger's own files all survived. nullptr: there is no such case.
const CheckResult* loss_by_stale_read(const RunReport& report) {
  const CheckResult* check = check_of(report, kStaleReads.name);
  return report.rpo.lost == 0 && check != nullptr && !check->evidence.empty() ? check : nullptr;
}

// What the class `ha` also needs, in the runs that have these checks.
constexpr std::array kFurtherRules{std::pair{&kUndisturbed, Msg::reason_undisturbed},
                                   std::pair{&kRecovers, Msg::reason_recovers},
                                   std::pair{&kOnVolume, Msg::reason_on_volume}};

struct Rules {
  Verdict fault_proven = Verdict::unknown;
  Verdict invariants = Verdict::unknown;
  Verdict blocks = Verdict::unknown;
  bool canary = false;  // blocks were watched at all
  Verdict nothing_lost = Verdict::unknown;
  Verdict recovered_in_fault = Verdict::unknown;
  Verdict unattended = Verdict::unknown;
  Verdict redundant = Verdict::unknown;
  Verdict further = Verdict::pass;  // the worst of kFurtherRules
  bool cut = false;                 // the end of the run is not recorded
};

Verdict holds_if(bool condition) {
  return condition ? Verdict::pass : Verdict::fail;
}

// A later fault of the scenario was refused: what the earlier ones showed is not the whole answer.
bool lacks_a_fault(const RunReport& report, const RunFacts& facts) {
  return !report.soak && facts.all_confirmed() && facts.aborted &&
         facts.aborted->id == Msg::rec_not_applied;
}

Rules judge(const RunReport& report, const RunFacts& facts) {
  Rules rules;
  const bool baseline_ok = facts.baseline_ok.value_or(true);
  if (facts.all_confirmed() && baseline_ok && !lacks_a_fault(report, facts))
    rules.fault_proven = Verdict::pass;
  rules.invariants = verdict_of(worst_check(report, Invariant::one_writer));
  rules.canary = std::any_of(
      report.checks.begin(), report.checks.end(),
      [](const CheckResult& check) { return invariant_of(check.name) == Invariant::data; });
  rules.blocks = verdict_of(worst_check(report, Invariant::data));
  if (report.rpo.lost + report.rpo.broken > 0 || loss_by_stale_read(report) != nullptr)
    rules.nothing_lost = Verdict::fail;
  else if (verdict_of(check_of(report, kRpo.name)) == Verdict::pass && !report.in_docker)
    rules.nothing_lost = Verdict::pass;
  const OutageResult& worst = report.worst_ended_outage();
  if (worst.lower_ms && (worst.upper_ms || worst.outage_observed)) {
    rules.recovered_in_fault = holds_if(!worst.needed_the_test());
    // Not recovered and the fault still active: the outcome is unknown.
    const bool may_have_ended = worst.answers_at_end && !worst.undo_at;
    if (!worst.upper_ms && (!facts.undone_at() || report.history_truncated || may_have_ended))
      rules.recovered_in_fault = Verdict::unknown;
    if (!worst.needed_the_test())
      rules.unattended = holds_if(worst.recovered_by != RecoveredBy::operator_steps);
  }
  if (was_blind_in_fault(report)) rules.recovered_in_fault = rules.unattended = Verdict::unknown;
  rules.redundant = verdict_of(check_of(report, kConverged.name));
  for (const auto& [type, reason] : kFurtherRules)
    if (const CheckResult* check = check_of(report, type->name))
      rules.further = merge(rules.further, check->verdict);
  rules.cut = report.history_truncated;
  return rules;
}

ClusterClass class_of(const Rules& rules) {
  if (rules.invariants == Verdict::fail || rules.blocks == Verdict::fail)
    return ClusterClass::unsafe;
  if (rules.fault_proven != Verdict::pass || rules.invariants != Verdict::pass)
    return ClusterClass::unknown;
  if (rules.nothing_lost == Verdict::fail || rules.recovered_in_fault == Verdict::fail)
    return ClusterClass::backup_like;
  if (rules.nothing_lost != Verdict::pass || rules.recovered_in_fault != Verdict::pass)
    return ClusterClass::unknown;
  if (rules.canary && rules.blocks != Verdict::pass) return ClusterClass::unknown;
  if (rules.unattended == Verdict::fail || rules.redundant == Verdict::fail ||
      rules.further == Verdict::fail)
    return ClusterClass::data_ha;
  if (rules.cut || rules.further == Verdict::unknown) return ClusterClass::unknown;
  return rules.redundant == Verdict::pass ? ClusterClass::ha : ClusterClass::unknown;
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
  const Rules rules = judge(report, facts);
  report.cluster_class = class_of(rules);
  // Even backup-like promises a second copy of the data.
  if (report.in_docker && report.cluster_class != ClusterClass::unsafe)
    report.cluster_class = ClusterClass::unknown;
  const auto add = [&](Msg rule, Verdict verdict, Text evidence) {
    report.class_reasons.push_back(
        {rule, verdict == Verdict::pass, std::move(evidence), verdict != Verdict::unknown});
  };
  const FaultResult* fault = report.faults.empty() ? nullptr : &report.faults.front();
  add(Msg::reason_effect, rules.fault_proven,
      fault == nullptr                                  ? Text(Msg::reason_no_fault)
      : !fault->problem.empty() && !fault->confirmed_at ? fault->problem
      : lacks_a_fault(report, facts)                    ? *facts.aborted
      : !facts.baseline_ok.value_or(true)
          ? Text(Msg::reason_no_baseline, {inner(facts.baseline_why)})
          : fault->confirmed_by);
  add(Msg::reason_invariants, rules.invariants,
      message_of(worst_check(report, Invariant::one_writer)));
  if (rules.canary)
    add(Msg::reason_blocks, rules.blocks, message_of(worst_check(report, Invariant::data)));
  const CheckResult* stale = loss_by_stale_read(report);
  add(Msg::reason_nothing_lost, rules.nothing_lost,
      report.in_docker && rules.nothing_lost == Verdict::unknown
          ? Text(Msg::limit_docker)
          : message_of(stale != nullptr ? stale : check_of(report, kRpo.name)));
  const OutageResult& worst = report.worst_ended_outage();
  const Text recovered = how_recovered(worst.recovered_by);
  const Text name = outage_name(worst.number, report.outages.size());
  add(Msg::reason_served, rules.recovered_in_fault,
      !worst.problem.empty() ? worst.problem
      : worst.outage_observed
          ? Text(Msg::reason_cut_off, {inner(name), worst.whole_length(), inner(recovered)})
          : Text(Msg::reason_no_outage));
  add(Msg::reason_unattended, rules.unattended, recovered);
  add(Msg::reason_redundant, rules.redundant, message_of(check_of(report, kConverged.name)));
  for (const auto& [type, reason] : kFurtherRules)
    if (const CheckResult* check = check_of(report, type->name))
      add(reason, check->verdict, check->message);
}

}  // namespace ernstfall
