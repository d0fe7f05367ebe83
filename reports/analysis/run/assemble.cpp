// assemble: from a history to a report. Pure: the same input gives the same report.
#include <algorithm>
#include <chrono>

#include "harness/core/lists.h"
#include "harness/core/units.h"
#include "harness/faults/fault.h"
#include "harness/lang/messages.h"
#include "probes/checks/canary.h"
#include "probes/checks/drbd_timeline.h"
#include "probes/checks/observer.h"
#include "probes/checks/rpo.h"
#include "probes/checks/rto.h"
#include "probes/checks/samples.h"
#include "reports/analysis/path/cause.h"
#include "reports/analysis/recovery/predict.h"
#include "reports/analysis/recovery/timeline.h"
#include "reports/analysis/run/advice.h"
#include "reports/analysis/run/classify.h"
#include "reports/analysis/run/first_alarm.h"
#include "reports/analysis/run/past_ingress.h"
#include "reports/analysis/run/rehearsals.h"
#include "reports/analysis/run/run_report.h"
#include "reports/analysis/run/storage_trouble.h"
#include "reports/analysis/run/test_limits.h"

namespace ernstfall {
namespace {

std::optional<TimeNs> reset_during(const FaultFacts& fault, const std::vector<JournalLine>& lines) {
  if (!fault.confirmed_at || !fault.undo_begin_at || loses_memory(fault.node_fate))
    return std::nullopt;
  for (const TimeNs boot : boots_of(fault.node, lines))
    if (boot > *fault.confirmed_at && boot < *fault.undo_begin_at) return boot;
  return std::nullopt;
}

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

RecoveredBy who_recovered(const RtoMeasurement& rto, const RunFacts& facts) {
  if (!rto.outage_observed) return rto.upper_ms ? RecoveredBy::itself : RecoveredBy::nobody;
  if (!rto.outage->ended_by) return RecoveredBy::nobody;
  const TimeNs up = *rto.outage->ended_by;
  const std::vector<OperatorFacts>& repairs = facts.aftermath.repairs;
  if (!repairs.empty() && up > repairs.front().begin) return RecoveredBy::repair;
  const auto passes = [](const FaultFacts& fault) { return fault.traits.has(FaultTrait::passes); };
  if (facts.series.planned > 0 || std::ranges::all_of(facts.faults, passes))
    return test_stepped_in(facts, rto.outage->began_by, up) ? RecoveredBy::undo
                                                            : RecoveredBy::itself;
  if (facts.undo_begin_at() && up > *facts.undo_begin_at() && !rto.follows_recovery &&
      !std::ranges::all_of(facts.faults, only_kills_pods))
    return RecoveredBy::undo;
  const auto first_step = facts.first_operator_step_at();
  return first_step && *first_step <= up ? RecoveredBy::operator_steps : RecoveredBy::itself;
}

void take_rto(RunReport& report, const RtoMeasurement& rto, const RunFacts& facts) {
  RtoResult& result = report.rto;
  result.probe = rto.probe == nullptr ? "" : rto.probe->name;
  result.lower_ms = rto.lower_ms;
  result.upper_ms = rto.upper_ms;
  result.probe_period_ms = rto.period_ms;
  result.outage_observed = rto.outage_observed;
  result.outages = rto.outages;
  result.problem = rto.problem;
  result.recovered_by = who_recovered(rto, facts);
  if (rto.outage) {
    result.down_at = rto.outage->first_bad_at;
    result.up_at = rto.outage->ended_by;
  }
  if (rto.lower_ms && rto.upper_ms && rto.outage && !report.soak) {
    const Outage& outage = *rto.outage;
    result.ended_by_test_at = test_stepped_in(facts, outage.began_by, *outage.ended_by);
    if (result.ended_by_test_at)
      result.ended_by_test_ms =
          std::min(*rto.lower_ms, to_ms(*result.ended_by_test_at - outage.began_by));
  }
  // In a soak, an outage cannot be attributed to one fault; and an outage without a fault,
  // on a cluster that was already unhealthy, is not a recovery time.
  if (report.soak || !facts.effect_at()) {
    result.lower_ms.reset();
    result.upper_ms.reset();
    result.recovered_by = RecoveredBy::nobody;
    result.problem = report.soak ? Msg::rto_soak : Msg::rto_nothing;
  }
}

void take_operator(RunReport& report, const AssembleInput& input, const RunFacts& facts) {
  if (input.scenario.attended && report.rto.recovered_by == RecoveredBy::operator_steps)
    report.rto.reaction_ms = to_ms(input.scenario.attended->reaction.count());
  if (const auto back = measure_failback(input.history, input.scenario, facts))
    report.rto.failback = {back->lower_ms, back->upper_ms, back->outage_observed};
}

void take_rpo(RunReport& report, const RpoMeasurement& rpo, const RunFacts& facts) {
  report.rpo = {rpo.acknowledged,    rpo.lost.size(),      rpo.indeterminate, rpo.stuck,
                rpo.unaudited,       rpo.seconds,          rpo.rate_hz,       rpo.is_lower_bound,
                rpo.broken().size(), facts.evidence_folder};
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

// From the recovery steps. The check `converged` covers a loss after the last poll.
std::optional<Bounds> redundancy_in(const RecoverySteps& recovery, const RunFacts& facts,
                                    bool is_whole) {
  const Boundary* boundary = find_by(recovery.boundaries, &Boundary::step, &step::kRedundant);
  if (boundary == nullptr) return std::nullopt;
  if (!boundary->at)
    return boundary->gap.id == Msg::gap_redundancy_kept && is_whole ? std::optional(Bounds{0, 0})
                                                                    : std::nullopt;
  const TimeNs effect = *facts.effect_at();
  Bounds restored{to_ms(boundary->lower - effect), to_ms(boundary->upper - effect)};
  // Neither a repair nor the undo of a fault that has ended by itself brings a copy back.
  RunFacts undos;
  std::ranges::copy_if(facts.faults, std::back_inserter(undos.faults), [](const FaultFacts& fault) {
    return !fault.traits.has(FaultTrait::ends_by_itself);
  });
  if (const auto undone = test_stepped_in(undos, effect, boundary->upper))
    restored.ended_by_test = std::min(restored.lower, to_ms(*undone - effect));
  return restored;
}

void take_recovery(RunReport& report, const AssembleInput& input, const RunFacts& facts,
                   const DrbdTimeline& drbd, const RtoMeasurement& rto) {
  const NodeTimes times(input.history);
  const std::vector<JournalLine> journal = journal_lines(input.history);
  report.clocks = times.summaries();
  std::map<std::string, std::string> settings = input.settings;
  settings.insert(facts.settings.begin(), facts.settings.end());
  RecoveryInput recovery{input.history, input.cluster, input.scenario, facts,   drbd,
                         rto,           times,         journal,        settings};
  report.path = judge_path(recovery, report.rto,
                           report.has_many_faults() ? Timeline() : timeline_of(recovery));
  if (report.has_many_faults()) return;
  recovery.path = &report.path;
  Timeline timeline = timeline_of(recovery, report.rto.ended_by_test_at);
  report.phases = std::move(timeline.phases);
  report.recovery = std::move(timeline.recovery);
  std::optional<Bounds>& restored = report.rto.redundancy_ms;
  restored = redundancy_in(report.recovery, facts, is_whole_at_end(report));
  for (const Cluster& view : input.cluster.further_resources()) {
    const DrbdTimeline its = fold_drbd(input.history, view, facts);
    const auto other = redundancy_in(timeline_of({input.history, view, input.scenario, facts, its,
                                                  rto, times, journal, settings})
                                         .recovery,
                                     facts, is_whole_at_end(report));
    if (!other || (restored && other->upper > restored->upper)) restored = other;
  }
  report.predictions = predict(recovery, report.recovery);
}

// dirty > violated > inconclusive > pass. A run whose fault or baseline is not proven cannot fail
// an expectation; a broken invariant is a finding all the same.
RunVerdict verdict_of(const RunReport& report, const AssembleInput& input, const RunFacts& facts) {
  const bool fault_dirty =
      std::ranges::any_of(report.faults, [](const FaultResult& fault) { return fault.dirty; });
  if (input.journal_dirty || fault_dirty) return RunVerdict::dirty;
  // Whatever the scenario allows, the service has to come back when the fault is gone.
  if (!facts.aftermath.repairs.empty() || !facts.aftermath.emergency.empty())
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
  ease(eased.expect.lost_max, by->lost_max, std::uint64_t{0});
  ease(eased.expect.redundancy_max, by->redundancy_max, Nanos::max());
  Acceptance& accepted = report.accepted.emplace();
  accepted.by = *by;
  const std::vector<CheckResult> own = report.checks;
  for (CheckResult& check : report.checks) {
    const CheckType* type = find_check(check.name);
    if (check.verdict != Verdict::pass && type != nullptr && type->invariant == Invariant::none)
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
  const RtoMeasurement rto = measure_rto(input.history, input.scenario, facts);
  const DrbdTimeline drbd = fold_drbd(input.history, input.cluster, facts);
  RunReport report;
  take_identity(report, input, facts);
  take_faults(report, facts, input.history);
  take_rto(report, rto, facts);
  report.series = facts.series;
  if (!report.soak)
    report.impacts = impacts_of({input.history, input.cluster, input.scenario}, facts, drbd);
  report.past_ingress = past_ingress(input.history, report.rto);
  report.latencies = measure_latency(input.history, input.scenario, facts);
  report.alarm = first_alarm(facts);
  take_operator(report, input, facts);
  take_rpo(report, measure_rpo(input.history, facts), facts);
  take_blocks(report, measure_canary(input.history, facts), facts);
  run_checks(report, input);
  take_probes(report, input.history);
  report.rates = facts.rates;
  report.aftermath = facts.aftermath;
  take_recovery(report, input, facts, drbd, rto);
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
