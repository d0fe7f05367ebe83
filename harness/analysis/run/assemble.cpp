// assemble: from a history to a report. Pure: the same input gives the same report.
#include <algorithm>
#include <chrono>

#include "harness/analysis/run/advice.h"
#include "harness/analysis/run/recovery/steps.h"
#include "harness/analysis/run/stages.h"
#include "harness/analysis/verdict/observer.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/execution/faults/fault.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

FaultOutcome outcome_of(const FaultFacts& fault) {
  return fault.skipped      ? FaultOutcome::skipped
         : fault.dirty      ? FaultOutcome::dirty
         : !fault.held()    ? FaultOutcome::not_seen
         : !fault.undone_at ? FaultOutcome::cut_short
                            : FaultOutcome::held;
}

void run_checks(RunReport& report, const CheckContext& run) {
  const auto& wanted = run.scenario.checks;
  for (const CheckType* check : all_checks()) {
    const bool named = contains(wanted, check->name);
    // No scenario can do without its observer, or allow a service off its volume.
    if ((!wanted.empty() && !named && check != &kObserver && check != &kOnVolume) ||
        !check->applies(run.cluster, run.scenario))
      continue;
    if (named || check->has_data == nullptr || check->has_data(run))
      report.checks.push_back(run_check(*check, run));
  }
}

StorageTrouble storage_trouble(const CheckContext& run) {
  StorageTrouble trouble{{}, run.facts.refusing_volumes};
  for (const DrbdNodeTimeline& node : run.drbd.nodes)
    if (std::ranges::any_of(node.stream, &DrbdObservation::is_primary_without_quorum))
      trouble.without_quorum.push_back(node.node);
  for (RefusingVolume& volume : trouble.refusing)
    volume.journal_aborted = std::ranges::any_of(run.journal, [&volume](const JournalLine& line) {
      return line.kernel && line.node == volume.node &&
             line.message.find("Aborting journal") != std::string::npos;
    });
  return trouble;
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
  if (input.journal_dirty || std::ranges::any_of(report.faults, &FaultResult::dirty))
    return RunVerdict::dirty;
  // Whatever the scenario allows, the service has to come back when the fault is gone.
  if (!facts.was_taken_over && facts.lost_nodes.empty() &&
      (!facts.aftermath.repairs.empty() || !facts.aftermath.emergency.empty()))
    return RunVerdict::violated;
  const bool is_as_written = facts.baseline_ok.value_or(true) && report.spoiled.empty();
  const bool valid = is_as_written && (!input.scenario.touches_anything() || facts.all_confirmed());
  const bool can_fail = valid || (is_as_written && facts.is_confirmed_so_far());
  bool unknown =
      !valid || facts.aborted.has_value() || report.history_truncated || report.checks.empty();
  for (const CheckResult& check : report.checks) {
    const CheckType* const type = find_check(check.name);
    const bool needs_no_fault =
        type != nullptr &&
        (type->invariant != Invariant::none || (!type->needs_fault && facts.lost_nodes.empty()));
    if (check.verdict == Verdict::fail && (can_fail || needs_no_fault)) return RunVerdict::violated;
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
  const CheckContext eased_run{input.history, input.cluster, eased};
  for (CheckResult& check : report.checks) {
    const CheckType* type = find_check(check.name);
    if ((check.verdict != Verdict::pass || (lost_a_check && type == &kRto)) &&
        type->invariant == Invariant::none)
      check = run_check(*type, eased_run);
    if (check.verdict != Verdict::pass) accepted.worse.push_back(check.name);
  }
  accepted.state = by->until <= report.started_utc.substr(0, 10) ? Acceptance::State::ended
                   : verdict_of(report, input, facts) == RunVerdict::pass
                       ? Acceptance::State::holds
                       : Acceptance::State::worse;
  report.checks = own;
}

void take_user_load(RunReport& report, const CheckContext& run) {
  report.household = judge_household(run.history, run.scenario);
  report.capacity = judge_capacity(run);
  if (!run.scenario.has_user_load() || report.cluster_class == ClusterClass::unsafe) return;
  if (report.why.id == Msg::why_no_fault && !run.scenario.touches_anything()) report.why = {};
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
  const Expectations& expect = input.scenario.expect;
  const auto in_ms = [](const std::optional<Nanos>& limit) {
    return limit ? std::optional(to_ms(limit->count())) : std::nullopt;
  };
  report.rto_allowed_ms = in_ms(expect.rto_max);
  report.back_after_allowed_ms = in_ms(expect.back_after_max);
  report.redundancy_allowed_ms = in_ms(expect.redundancy_max);
  report.latency_allowed_ms = in_ms(expect.latency_max);
  report.lost_allowed = expect.lost_max.value_or(0);
  report.survival = facts.survival;
  report.has_replica = input.cluster.drbd.has_value();
  report.sibling = input.sibling;
  report.journal_problem = input.journal_problem;
  report.aborted = facts.aborted.value_or("");
}

}  // namespace

const CheckResult* check_of(const RunReport& report, const CheckType& type) {
  return find_by(report.checks, &CheckResult::name, type.name);
}

const CheckResult* failed_check(const RunReport& report, const CheckType& type) {
  const CheckResult* check = check_of(report, type);
  return check != nullptr && check->verdict == Verdict::fail ? check : nullptr;
}

const CheckResult* worst_check(const RunReport& report, Invariant invariant) {
  const CheckResult* worst = nullptr;
  for (const CheckResult& check : report.checks)
    if (invariant_of(check.name) == invariant &&
        (worst == nullptr || check.verdict > worst->verdict))
      worst = &check;
  return worst;
}

bool is_whole_at_end(const RunReport& report) {
  const CheckResult* check = check_of(report, kConverged);
  return check != nullptr && check->verdict == Verdict::pass;
}

bool was_blind_in_fault(const RunReport& report) {
  const CheckResult* check = check_of(report, kObserver);
  return check != nullptr && check->verdict != Verdict::pass;
}

RunReport assemble(const AssembleInput& input) {
  const CheckContext run{input.history, input.cluster, input.scenario};
  const RunFacts& facts = run.facts;
  RunReport report;
  take_identity(report, input, facts);
  for (const FaultFacts& fault : facts.faults)
    report.faults.push_back({fault, outcome_of(fault), reset_during(fault, run.journal)});
  report.start_skews = start_skews(facts);
  report.spoiled = why_spoiled(run);
  report.has_lost_node = !facts.lost_nodes.empty();
  report.series = facts.series;
  report.rates = facts.rates;
  report.aftermath = facts.aftermath;
  if (!report.soak) report.impacts = impacts_of(run);
  report.latencies = measure_latency(input.history, input.scenario, facts);
  report.rpo = measure_rpo(input.history, facts);
  if (!facts.cuts_on_copy.empty()) report.power_cuts = power_cuts_of(facts);
  report.evidence_level = report.rpo.acknowledged > report.rpo.unaudited ? "E5" : "E0";
  if (CanaryMeasurement canary = measure_canary(input.history, facts); canary.stretches > 0)
    report.blocks = std::move(canary);
  report.storage = storage_trouble(run);
  take_probes(report, input.history);
  run_checks(report, run);
  report.verdict = verdict_of(report, input, facts);
  take_accepted(report, input, facts);
  report.alarm = first_alarm(facts);
  take_recovery(report, run, input.settings);
  report.marks = marks_of(run);
  classify(report, facts);
  explain(report, run, input.settings);
  take_rehearsals(report, run, input);
  take_user_load(report, run);
  unclassify_strain(report);
  if (!report.blind.empty())
    report.not_measured.insert(report.not_measured.begin(),
                               {Msg::obs_unknown, {inner(blind_text(report.blind))}});
  if (report.history_truncated)
    report.not_measured.insert(report.not_measured.begin(), truncation_text(input.history));
  return report;
}

}  // namespace ernstfall
