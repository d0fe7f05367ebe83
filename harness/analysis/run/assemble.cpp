// assemble: from a history to a report. Pure: the same input gives the same report.
#include <algorithm>
#include <chrono>

#include "harness/analysis/run/advice.h"
#include "harness/analysis/run/classify.h"
#include "harness/analysis/run/first_alarm.h"
#include "harness/analysis/run/recovery/timeline.h"
#include "harness/analysis/run/recovery_results.h"
#include "harness/analysis/run/rehearsals.h"
#include "harness/analysis/run/run_report.h"
#include "harness/analysis/run/storage_trouble.h"
#include "harness/analysis/verdict/canary.h"
#include "harness/analysis/verdict/drbd_timeline.h"
#include "harness/analysis/verdict/observer.h"
#include "harness/analysis/verdict/rpo.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/core/units.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

void take_faults(RunReport& report, const RunFacts& facts, const History& history) {
  const std::vector<JournalLine> lines = journal_lines(history);
  report.start_skews = start_skews(facts);
  for (const FaultFacts& fault : facts.faults) {
    FaultResult result;
    result.fault = fault.fault;
    result.node = fault.node;
    result.node_fate = fault.node_fate;
    result.traits = fault.traits;
    result.intended = fault.intended;
    result.applied_at = fault.applied_at;
    result.confirmed_at = fault.confirmed_at;
    result.effect_at = fault.effect_from;
    result.undo_begin_at = fault.undo_begin_at;
    result.undone_at = fault.undone_at;
    result.confirmed_by = fault.confirmed_by;
    result.dirty = fault.dirty;
    result.problem = fault.problem;
    result.reset_at = reset_during(fault, lines);
    result.outcome = fault.skipped      ? FaultOutcome::skipped
                     : fault.dirty      ? FaultOutcome::dirty
                     : !fault.held()    ? FaultOutcome::not_seen
                     : !fault.undone_at ? FaultOutcome::cut_short
                                        : FaultOutcome::held;
    report.faults.push_back(std::move(result));
  }
}

void take_rpo(RunReport& report, const RpoMeasurement& rpo, const RunFacts& facts) {
  report.rpo = {rpo.acknowledged,    rpo.lost.size(),       rpo.indeterminate,  rpo.stuck,
                rpo.unaudited,       rpo.seconds,           rpo.rate_hz,        rpo.is_lower_bound,
                rpo.broken().size(), facts.evidence_folder, rpo.stuck_for_good, rpo.seen,
                rpo.unseen_because};
  report.evidence_level = rpo.acknowledged > rpo.unaudited ? "E5" : "E0";
}

void take_blocks(RunReport& report, const CanaryMeasurement& canary, const RunFacts& facts) {
  if (canary.stretches == 0) return;
  BlockResult& blocks = report.blocks.emplace();
  blocks.acknowledged = canary.acknowledged;
  blocks.lost = canary.lost.size();
  blocks.torn = canary.torn;
  blocks.indeterminate = canary.indeterminate;
  blocks.unaudited = canary.unaudited;
  blocks.out_of_order = canary.out_of_order.size();
  blocks.went_back = std::ranges::all_of(canary.out_of_order,
                                         [](const OrderViolation& v) { return v.other_stretch; });
  if (canary.last_before_effect && facts.effect_at())
    blocks.last_before_ms = to_ms(*facts.effect_at() - *canary.last_before_effect);
  blocks.longest_write_ms = canary.longest_write_ms;
}

void run_checks(RunReport& report, const AssembleInput& input) {
  const auto& wanted = input.scenario.checks;
  for (const CheckType* check : all_checks()) {
    const bool named = std::find(wanted.begin(), wanted.end(), check->name) != wanted.end();
    // No scenario can do without its observer, or allow a service off its volume.
    if ((!wanted.empty() && !named && check != &kObserver && check != &kOnVolume) ||
        !check->applies(input.cluster, input.scenario))
      continue;
    if (!named && check->has_data != nullptr && !check->has_data(input.history)) continue;
    report.checks.push_back(run_check(*check, {input.history, input.cluster, input.scenario}));
  }
}

ProbeSummary summary_of(const Source& source, const std::vector<const Sample*>& samples) {
  ProbeSummary summary;
  summary.name = source.name;
  summary.node = source.node;
  summary.period_ms = to_ms(source.period_ns);
  std::vector<TimeNs> latencies;
  latencies.reserve(samples.size());
  for (const Sample* sample : samples) {
    if (sample->outcome == Outcome::missed)
      ++summary.missed;
    else if (sample->outcome == Outcome::held_back)
      ++summary.held_back;
    else if (is_available(sample->outcome))
      latencies.push_back(sample->ended - sample->scheduled);
    else
      ++summary.bad;
  }
  summary.good = latencies.size();
  if (latencies.empty()) return summary;
  summary.p50_ms = quantile_ms(latencies, 0.5);
  summary.p99_ms = quantile_ms(latencies, 0.99);
  summary.max_ms = quantile_ms(latencies, 1);
  return summary;
}

void take_probes(RunReport& report, const History& history) {
  const auto by_source = samples_by_source(history);
  for (const Source& source : history.sources)
    if (source.id < by_source.size() && !by_source[source.id].empty())
      report.probes.push_back(summary_of(source, by_source[source.id]));
}

// dirty > violated > inconclusive > pass. A run whose fault or baseline is not proven cannot fail
// an expectation; a broken invariant is a finding all the same.
RunVerdict verdict_of(const RunReport& report, const AssembleInput& input, const RunFacts& facts) {
  const bool fault_dirty =
      std::ranges::any_of(report.faults, [](const FaultResult& fault) { return fault.dirty; });
  if (input.journal_dirty || fault_dirty) return RunVerdict::dirty;
  // Whatever the scenario allows, the service has to come back when the fault is gone.
  if (!facts.was_taken_over &&
      (!facts.aftermath.repairs.empty() || !facts.aftermath.emergency.empty()))
    return RunVerdict::violated;
  const bool valid = facts.baseline_ok.value_or(true) &&
                     (!input.scenario.touches_anything() || facts.all_confirmed());
  bool unknown =
      !valid || facts.aborted.has_value() || report.history_truncated || report.checks.empty();
  for (const CheckResult& check : report.checks) {
    const CheckType* const type = find_check(check.name);
    const bool needs_no_fault =
        type != nullptr && (type->invariant != Invariant::none || !type->needs_fault);
    if (check.verdict == Verdict::fail && (valid || needs_no_fault)) return RunVerdict::violated;
    unknown = unknown || check.verdict != Verdict::pass;
  }
  return unknown ? RunVerdict::inconclusive : RunVerdict::pass;
}

// Reruns the checks with the accepted limits. Invariants have no limits, and a check that passed a
// stricter limit still passes.
void take_accepted(RunReport& report, const AssembleInput& input, const RunFacts& facts) {
  const AcceptedOutcome* by = input.cluster.find_accepted(input.scenario.name);
  if (by == nullptr || report.verdict == RunVerdict::pass) return;
  Scenario eased = input.scenario;
  const auto ease = [](auto& limit, const auto& accepted, auto without) {
    if (accepted && limit.value_or(without) < *accepted) limit = accepted;
  };
  ease(eased.expect.rto_max, by->rto_max, Nanos::max());
  // An accepted outage is one of that whole length, whoever ends it.
  if (by->rto_max) {
    eased.expect.rto_max = eased.expect.rto_max.value_or(*by->rto_max);
    eased.expect.back_after_max.reset();
    eased.expect.survives = Survives::no;
  }
  ease(eased.expect.lost_max, by->lost_max, std::uint64_t{0});
  ease(eased.expect.redundancy_max, by->redundancy_max, Nanos::max());
  Acceptance& accepted = report.accepted.emplace();
  accepted.by = *by;
  const std::vector<CheckResult> own = report.checks;
  std::erase_if(report.checks, [&](const CheckResult& check) {
    return !find_check(check.name)->applies(input.cluster, eased);
  });
  // Without the expectation to survive, the whole outage has to be held against what was accepted.
  const bool lost_a_check = report.checks.size() < own.size();
  for (CheckResult& check : report.checks) {
    const CheckType* type = find_check(check.name);
    if ((check.verdict != Verdict::pass || (lost_a_check && type == &kRto)) &&
        type->invariant == Invariant::none)
      check = run_check(*type, {input.history, input.cluster, eased});
    if (check.verdict != Verdict::pass) accepted.worse.push_back(check.name);
  }
  accepted.state = by->until <= report.started_utc.substr(0, 10) ? Acceptance::State::ended
                   : verdict_of(report, input, facts) == RunVerdict::pass
                       ? Acceptance::State::holds
                       : Acceptance::State::worse;
  report.checks = own;
}

void take_user_load(RunReport& report, const AssembleInput& input) {
  report.household = judge_household(input.history, input.scenario);
  report.capacity = judge_capacity({input.history, input.cluster, input.scenario});
  if (!input.scenario.has_user_load() || report.cluster_class == ClusterClass::unsafe) return;
  if (report.why.id == Msg::why_no_fault && !input.scenario.touches_anything()) report.why = {};
  for (const CheckResult& check : report.checks)
    if ((check.name == kHousehold.name || check.name == kCapacity.name) &&
        (report.why.empty() || check.verdict == Verdict::fail))
      report.why = sentences(Text(check.message) += ".", report.why);
  // The overload is the run's own, so it says nothing about the cluster's class.
  report.cluster_class = ClusterClass::unknown;
  if (!report.steps_seek_verdict) drop_advice(report);
}

Text truncation_text(const History& history) {
  if (!history.damage.empty()) return {Msg::limit_truncated_because, {history.damage}};
  if (history.unfinished) return {Msg::limit_truncated_because, {inner(Msg::rec_harness_ended)}};
  return Msg::limit_truncated;
}

void take_identity(RunReport& report, const AssembleInput& input, const RunFacts& facts) {
  report.run_id = input.history.header.run_id;
  report.cluster = input.cluster.name;
  report.in_docker = input.cluster.is_in_docker();
  report.twin = input.cluster.twin;
  report.scenario = input.scenario.name;
  report.title = input.scenario.title.empty() ? input.scenario.name : input.scenario.title;
  report.cause = input.scenario.cause;
  report.effect = input.scenario.effect;
  report.attended = input.scenario.is_attended();
  report.soak = input.scenario.soak.has_value();
  report.started_utc = format_utc(std::chrono::system_clock::time_point(
      std::chrono::duration_cast<std::chrono::system_clock::duration>(
          Nanos(input.history.header.wall_base_unix_ns))));
  report.duration_s = to_seconds(facts.end);
  report.watched_s = to_seconds(facts.watched_until);
  report.seed = input.seed;
  report.versions = facts.versions;
  for (const Node& node : input.cluster.nodes)
    report.power.push_back({node.name, std::string(power_kind_name(node.power.kind))});
  report.history_truncated = is_cut(input.history);
  report.blind = input.history.blind;
  report.product = facts.product;
  if (input.scenario.expect.rto_max)
    report.rto_allowed_ms = to_ms(input.scenario.expect.rto_max->count());
  if (input.scenario.expect.back_after_max)
    report.back_after_allowed_ms = to_ms(input.scenario.expect.back_after_max->count());
  report.survival = facts.survival;
  report.has_replica = input.cluster.drbd.has_value();
  report.lost_allowed = input.scenario.expect.lost_max.value_or(0);
  if (input.scenario.expect.redundancy_max)
    report.redundancy_allowed_ms = to_ms(input.scenario.expect.redundancy_max->count());
  if (input.scenario.expect.latency_max)
    report.latency_allowed_ms = to_ms(input.scenario.expect.latency_max->count());
  report.sibling = input.sibling;
  report.journal_problem = input.journal_problem;
  report.aborted = facts.aborted.value_or("");
}

}  // namespace

bool is_whole_at_end(const RunReport& report) {
  return std::ranges::any_of(report.checks, [](const CheckResult& check) {
    return check.name == kConverged.name && check.verdict == Verdict::pass;
  });
}

const CheckResult* failed_check(const RunReport& report, const CheckType& type) {
  const CheckResult* check = find_by(report.checks, &CheckResult::name, type.name);
  return check != nullptr && check->verdict == Verdict::fail ? check : nullptr;
}

bool was_blind_in_fault(const RunReport& report) {
  const CheckResult* check = find_by(report.checks, &CheckResult::name, kObserver.name);
  return check != nullptr && check->verdict != Verdict::pass;
}

RunReport assemble(const AssembleInput& input) {
  const RunFacts facts = read_facts(input.history);
  const DrbdTimeline drbd = fold_drbd(input.history, input.cluster, facts);
  RunReport report;
  take_identity(report, input, facts);
  take_faults(report, facts, input.history);
  report.series = facts.series;
  if (!report.soak)
    report.impacts = impacts_of({input.history, input.cluster, input.scenario}, facts, drbd);
  report.latencies = measure_latency(input.history, input.scenario, facts);
  report.alarm = first_alarm(facts);
  take_rpo(report, measure_rpo(input.history, facts), facts);
  take_blocks(report, measure_canary(input.history, facts), facts);
  run_checks(report, input);
  take_probes(report, input.history);
  report.rates = facts.rates;
  report.aftermath = facts.aftermath;
  take_recovery(report, input, facts, drbd);
  report.marks = marks_of(input.history, facts, drbd);
  report.storage = storage_trouble(input.history, facts, drbd);
  report.verdict = verdict_of(report, input, facts);
  take_accepted(report, input, facts);
  classify(report, facts);
  explain(report, facts, input.cluster, input.scenario, input.settings);
  take_rehearsals(report, input, facts, drbd);
  take_user_load(report, input);
  if (!report.blind.empty())
    report.not_measured.insert(report.not_measured.begin(),
                               {Msg::obs_unknown, {inner(blind_text(report.blind))}});
  if (report.history_truncated)
    report.not_measured.insert(report.not_measured.begin(), truncation_text(input.history));
  return report;
}

}  // namespace ernstfall
