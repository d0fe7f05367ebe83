// explain: why a run came out as it did, and what it did not measure.
#include <algorithm>

#include "harness/core/lists.h"
#include "harness/lang/messages.h"
#include "harness/lang/stored.h"
#include "reports/analysis/recovery/steps.h"
#include "reports/analysis/run/advice.h"
#include "reports/analysis/run/classify.h"
#include "reports/analysis/run/storage_trouble.h"

namespace ernstfall {
namespace {

// A node that was only cut off does not restart.
bool a_node_starts(const RunReport& report) {
  return std::ranges::any_of(
      report.faults, [](const FaultResult& fault) { return loses_memory(fault.node_fate); });
}

Text waiting_for(const PhaseSpan& phase, const RunReport& report) {
  const StepType* const until = phase.until;
  // The proof names the node, which need not be the fault's target.
  if (until == &step::kRedundant) return {Msg::wait_ready, phase.proof.values};
  if (until == &step::kHopBack) return {Msg::wait_hop, phase.proof.values};
  if (phase.governed_by.id == Msg::gov_slow) return Msg::wait_slow;
  if (phase.governed_by.id == Msg::gov_unexplained) return Msg::wait_unexplained;
  if (until == &step::kNodeReachable && !a_node_starts(report)) return Msg::wait_fault;
  const auto hangs = [](const FaultResult& fault) {
    return fault.traits.has(FaultTrait::process_hangs);
  };
  if (until == &step::kStarted && std::ranges::any_of(report.faults, hangs)) return Msg::wait_hang;
  if (until->waited_for) return {*until->waited_for, {inner(victim_text(report))}};
  return {Msg::wait_until, {inner(until->words)}};
}

// Whether anything had to be done before the phase could end: else the service was up all along,
// and users waited for the path to it.
bool is_repair(const PhaseSpan& phase) {
  return phase.until != &step::kFirstFailure && phase.until != &step::kDrbd &&
         phase.until != &step::kKubernetes && phase.until != &step::kAnswers;
}

bool has_phase_after(const RunReport& report, const PhaseSpan& phase, const StepType& step) {
  return std::ranges::any_of(report.phases, [&](const PhaseSpan& later) {
    return later.begin >= phase.end && later.until == &step;
  });
}

// "Of the outage 1 min 02.0 s were waiting for power, 30.0 s prod starting."
Text breakdown(const RunReport& report) {
  if (!report.rto.down_at || !report.rto.up_at) return {};
  struct Part {
    Text name;
    TimeNs ns;
  };
  std::vector<Part> parts;
  bool repaired = false;
  bool is_mounted = false;
  // The time until the test stepped in is not the cluster's.
  const TimeNs from = report.rto.ended_by_test_at.value_or(*report.rto.down_at);
  TimeNs told = from;  // up to here
  for (const PhaseSpan& phase : report.phases) {
    // Users do not wait for redundancy: that time was taken by the step after it. But a pod may wait for its node.
    const bool pod_waits = phase.until == &step::kRedundant &&
                           phase.proof.id == Msg::proof_ready_again &&
                           has_phase_after(report, phase, step::kScheduled);
    if (phase.until == &step::kBaseline || (phase.until == &step::kRedundant && !pod_waits))
      continue;
    // A node that has just booted tells of its promotion late, and nobody waited for that.
    if (phase.beside || (phase.until == &step::kPromoted && is_mounted)) continue;
    is_mounted = is_mounted || phase.until == &step::kMounted;
    const TimeNs end = std::min(phase.end, *report.rto.up_at);
    const TimeNs ns = end - told;
    if (ns <= 0) continue;
    told = end;
    repaired = repaired || is_repair(phase);
    const Text name = waiting_for(phase, report);
    const auto same = std::ranges::find(parts, name, &Part::name);
    if (same != parts.end())
      same->ns += ns;
    else
      parts.push_back({name, ns});
  }
  const TimeNs whole = *report.rto.up_at - from;
  std::erase_if(parts, [whole](const Part& part) { return part.ns < whole / 25; });
  if (parts.size() < 2 || !repaired) return {};
  std::vector<Text> list;
  for (const Part& part : parts)
    list.push_back({list.empty() ? Msg::part_first : Msg::part_next,
                    {duration_value(Nanos(part.ns)), inner(part.name)}});
  const Text last = list.back();
  list.pop_back();
  return {report.rto.ended_by_test_at ? Msg::of_that_time : Msg::of_the_outage,
          {inner({Msg::and_last, {std::move(list), inner(last)}})}};
}

// Says only what was seen: with a longer fault, something might have taken over.
Text undo_story(const RunReport& report, const RunFacts& facts, const Cluster& cluster) {
  const RtoResult& rto = report.rto;
  if (!rto.ended_by_test_ms) return Msg::why_undo;
  const DurationValue waited{*rto.ended_by_test_ms};
  const bool promoted_in_time = std::ranges::any_of(report.phases, [&](const PhaseSpan& phase) {
    return phase.until == &step::kPromoted && phase.end < *rto.ended_by_test_at;
  });
  Text first(Msg::why_not_back_within, {waited});
  if (const OperatorFacts* failed = failed_runbook_step(facts))
    first = {Msg::why_runbook_failed, {failed->step, failed->node, failed->detail}};
  else if (promotion_helps(report, cluster))
    first = {promoted_in_time ? Msg::why_takeover_unfinished : Msg::why_no_takeover,
             {survivor_of(report, cluster), waited}};
  const bool power = facts.faults.front().node_fate == NodeFate::off;
  OutageValue as_users_had_it = rto.outage();
  as_users_had_it.ended_by_test_ms.reset();
  return sentences(first,
                   {power ? Msg::why_served_after_power : Msg::why_served_after_undo,
                    {rto.outage().after_test(), inner(victim_text(report)), as_users_had_it}});
}

Text recovery_story(const RunReport& report, const RunFacts& facts, const Cluster& cluster) {
  const TextValue victim = inner(victim_text(report));
  const std::string survivor = survivor_of(report, cluster);
  const RtoResult& rto = report.rto;
  if (!cluster.service) return Msg::why_no_service;
  if (!rto.problem.empty()) return {Msg::why_unknown, {inner(rto.problem)}};
  if (!rto.outage_observed)
    return was_blind_in_fault(report) ? Msg::why_none_seen : Msg::why_served;
  Text story;
  // An outage that begins when the fault is over is not the fault's own.
  if (facts.undone_at() && rto.down_at && *rto.down_at > *facts.undone_at())
    return {Msg::why_afterwards, {duration_value(Nanos(*rto.down_at - *facts.undone_at()))}};
  if (facts.undo_begin_at() && rto.down_at && *rto.down_at > *facts.undo_begin_at())
    return Msg::why_while_undone;
  switch (rto.recovered_by) {
    case RecoveredBy::undo:
      story = undo_story(report, facts, cluster);
      break;
    case RecoveredBy::operator_steps:
      story = !takes_node_away(report) ? Text(Msg::why_operator_in_fault)
              : survivor.empty()       ? Text(Msg::why_operator, {victim})
                                       : Text(Msg::why_operator_on, {survivor, victim});
      break;
    case RecoveredBy::itself:
      story = Msg::why_itself;
      break;
    case RecoveredBy::repair:
      story = Msg::why_repair;
      break;
    case RecoveredBy::nobody:
      story = Msg::why_nobody;
      break;
  }
  if (report.past_ingress)
    story = sentences(
        story, {Msg::why_past_ingress,
                {DurationValue{report.past_ingress->answered_ms}, report.past_ingress->node}});
  // "That time" refers to the sentence about the test's undo.
  story = rto.ended_by_test_at ? sentences({story, breakdown(report), report.path.story})
                               : sentences({story, report.path.story, breakdown(report)});
  if (rto.failback && rto.failback->observed)
    story = sentences(story, {Msg::why_way_back, {*rto.failback}});
  if (rto.outages > 1 && !facts.first_restore_at())
    story = sentences(story, {Msg::why_several_outages, {plain_number(rto.outages)}});
  return story;
}

Text soak_story(const RunReport& report) {
  const auto count = [&](FaultOutcome outcome) {
    const auto n = std::ranges::count(report.faults, outcome, &FaultResult::outcome);
    return static_cast<std::uint64_t>(n);
  };
  Text others;
  for (const auto& [outcome, words] : {std::pair{FaultOutcome::skipped, Msg::soak_skipped},
                                       {FaultOutcome::not_seen, Msg::soak_not_seen},
                                       {FaultOutcome::cut_short, Msg::soak_cut_short},
                                       {FaultOutcome::dirty, Msg::soak_dirty}})
    if (const auto n = count(outcome); n > 0) others += {words, {plain_number(n)}};
  return {
      Msg::why_soak,
      {plain_number(report.faults.size()), plain_number(count(FaultOutcome::held)), inner(others)}};
}

Text series_story(const RunReport& report) {
  Text story(Msg::series_taken,
             {CountValue{report.impacts.size()}, CountValue{report.series.planned}});
  std::map<std::string, std::uint64_t> resets;
  for (const Impact& step : report.impacts)
    for (const std::string& node : step.reset) ++resets[node];
  for (const auto& [node, times] : resets)
    story = sentences(story, {Msg::series_node_reset, {node, CountValue{times}}});
  if (resets.empty() && std::ranges::all_of(report.impacts, &Impact::resets_known))
    story = sentences(story, Msg::series_no_reset);
  const CheckResult* stuck = failed_check(report, kRecovers);
  if (stuck != nullptr)
    story = sentences({Msg::series_not_recovered, {inner(stuck->evidence.front().source)}}, story);
  else if (!report.series.ended_because.empty() && report.impacts.size() < report.series.planned)
    story = sentences(story, {Msg::series_ended, {inner(report.series.ended_because)}});
  if (report.rto.failback && report.rto.failback->observed)
    story = sentences(story, {Msg::why_way_back, {*report.rto.failback}});
  return story;
}

Text disturbance_story(const RunReport& report) {
  const CheckResult* check = find_by(report.checks, &CheckResult::name, kUndisturbed.name);
  if (check == nullptr || check->verdict != Verdict::fail) return {};
  return {Msg::series_disturbed, {inner(check->message)}};
}

Text volume_story(const RunReport& report) {
  const CheckResult* check = failed_check(report, kOnVolume);
  return check == nullptr ? Text() : Text(Msg::why_off_volume, check->message.values);
}

Text files_story(const RunReport& report) {
  const RpoResult& rpo = report.rpo;
  Text story;
  for (const CheckResult& check : report.checks) {
    const bool tells_broken = check.name == kBrokenFiles.name && rpo.broken > 0;
    const bool tells_lost = rpo.lost > 0
                                ? check.name == kRpo.name
                                : check.name == kStaleReads.name && !check.evidence.empty();
    // Only a stuck file is broken without being lost.
    const bool is_subset = tells_broken && !story.empty() && rpo.stuck == 0;
    if (tells_broken || tells_lost)
      story = sentences(story,
                        {is_subset ? Msg::why_among_lost : Msg::why_lost, {inner(check.message)}});
  }
  return story;
}

// Whether the losses point at DRBD or at the service.
Text blocks_story(const RunReport& report) {
  if (!report.blocks) return {};
  const BlockResult& blocks = *report.blocks;
  const CountValue lost{blocks.lost};
  const CountValue acknowledged{blocks.acknowledged};
  if (blocks.out_of_order > 0 && blocks.went_back)
    return {Msg::why_blocks_end, {lost, acknowledged}};
  if (blocks.out_of_order > 0) return {Msg::why_blocks_order, {CountValue{blocks.out_of_order}}};
  if (blocks.lost > 0) return {Msg::why_blocks_lost, {lost, acknowledged}};
  if (report.rpo.lost == 0 || blocks.unaudited > 0 || blocks.acknowledged == 0) return {};
  return {Msg::why_blocks_kept, {acknowledged}};
}

// What kept a run whose fault held from a verdict.
Text open_questions(const RunReport& report) {
  Text text;
  if (report.verdict != RunVerdict::inconclusive && !was_blind_in_fault(report)) return text;
  // A blind observer is the reason for whatever else is unknown.
  for (const CheckResult& check : report.checks)
    if (check.name == kObserver.name && check.verdict == Verdict::unknown)
      return {Msg::why_blind, {inner(check.message)}};
  for (const CheckResult& check : report.checks)
    if (check.verdict == Verdict::unknown)
      text = sentences(text, {Msg::why_not_judged, {check.name, inner(check.message)}});
  return text;
}

Text why(const RunReport& report, const RunFacts& facts, const Cluster& cluster) {
  for (const CheckResult& check : report.checks)
    if (check.verdict == Verdict::fail && invariant_of(check.name) == Invariant::one_writer)
      return {check.name == kSinglePod.name ? Msg::why_two_pods : Msg::why_apart,
              {inner(check.message)}};
  if (facts.baseline_ok && !*facts.baseline_ok)
    return {facts.baseline_why.id == Msg::end_client_broke ? Msg::why_unknown : Msg::why_not_well,
            {inner(facts.baseline_why)}};
  if (facts.faults.empty()) return Msg::why_no_fault;
  if (report.soak) return sentences(soak_story(report), open_questions(report));
  if (report.faults.front().problem.id == Msg::rec_may_have_ended) return Msg::why_ended_early;
  if (!facts.all_confirmed())
    return report.faults.front().problem.empty()
               ? Text(Msg::why_not_seen)
               : Text(Msg::why_not_seen_because, {inner(report.faults.front().problem)});
  const Text outage =
      sentences(disturbance_story(report),
                report.is_series() ? series_story(report) : recovery_story(report, facts, cluster));
  const Text data = sentences({files_story(report), blocks_story(report), open_questions(report)});
  return data.empty() ? outage : Text(Msg::why_outage_and_data, {inner(outage), inner(data)});
}

void state_limits(RunReport& report, const RunFacts& facts, const Cluster& cluster,
                  const Scenario& scenario) {
  auto& list = report.not_measured;
  if (report.in_docker) list.emplace_back(Msg::limit_docker);
  list.push_back(Msg::limit_other_faults);
  list.push_back(Msg::limit_one_run);
  if (report.rates && report.rates->lowered() && !report.rto.probe.empty())
    list.push_back(
        {Msg::limit_period, {DurationValue{report.rto.probe_period_ms}, report.rto.probe}});
  if (cluster.drbd) list.push_back(Msg::limit_blocks);
  if (!report.blocks) list.push_back(Msg::limit_order);
  if (scenario.loads.empty() || report.rpo.acknowledged == 0)
    list.push_back(Msg::limit_no_ledger);
  else
    list.push_back(Msg::limit_changed);
  if (facts.metric_unknown > 0)
    list.push_back(facts.metric_unknown == 1
                       ? Text(Msg::limit_metric_once, {facts.metric_unknown_why})
                       : Text(Msg::limit_metric,
                              {plain_number(static_cast<std::uint64_t>(facts.metric_unknown)),
                               facts.metric_unknown_why}));
  if (scenario.soak) list.push_back(Msg::limit_soak);
}

}  // namespace

void explain(RunReport& report, const RunFacts& facts, const Cluster& cluster,
             const Scenario& scenario, const Environment& settings) {
  report.why = sentences(storage_story(report.storage), why(report, facts, cluster));
  report.why = sentences(volume_story(report), report.why);
  suggest(report, facts, cluster, settings);
  state_limits(report, facts, cluster, scenario);
}

}  // namespace ernstfall
