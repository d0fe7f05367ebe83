// outage_story: says only what the outage's own figures and phases show.
#include <algorithm>

#include "harness/analysis/run/advice.h"
#include "harness/analysis/run/recovery/steps.h"
#include "harness/analysis/run/stages.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace story_of_outage {
namespace {

// A node that was only cut off does not restart, unless it is reset.
bool a_node_starts(const RunReport& report) {
  return std::ranges::any_of(report.faults, [](const FaultResult& fault) {
    return loses_memory(fault.node_fate) || fault.reset_at;
  });
}

Text waiting_for(const PhaseSpan& phase, const RunReport& report) {
  const StepType* const until = phase.until;
  // The proof names the node, which need not be the fault's target.
  if (until == &step::kRedundant) return {Msg::wait_ready, phase.proof.values};
  if (until == &step::kHopBack) return {Msg::wait_hop, phase.proof.values};
  if (phase.governed_by.id == Msg::gov_pod_forced) return Msg::wait_pod_deleted;
  if (phase.governed_by.id == Msg::gov_slow) return Msg::wait_slow;
  if (phase.governed_by.id == Msg::gov_unexplained) return Msg::wait_unexplained;
  if (until == &step::kNodeReachable && !a_node_starts(report))
    return {report.rto.undo_at ? Msg::wait_reachable : Msg::wait_fault,
            {inner(victim_text(report))}};
  if (phase.governed_by.id == Msg::gov_hang) return Msg::wait_hang;
  const bool started_nothing = until == &step::kPathWhole && phase.governed_by.id == Msg::gov_fault;
  if (until->waited_for && !started_nothing)
    return {*until->waited_for, {inner(victim_text(report))}};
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

// Shorter waits only lengthen the sentence; the table of phases has them.
constexpr TimeNs kShortestWaitTold = kNsPerSecond / 2;

struct Wait {
  Text name;
  TimeNs ns = 0;
  bool is_upper_bound = false;
};

// What users waited for, one after the other; empty if the service only had to be reached again.
std::vector<Wait> waits_from(TimeNs from, const RunReport& report) {
  const RtoResult& rto = report.rto;
  std::vector<Wait> waits;
  bool repaired = false;
  bool is_mounted = false;
  TimeNs told = from;  // up to here
  for (const PhaseSpan& phase : rto.phases) {
    // Users do not wait for redundancy: that time was taken by the step after it. But a pod may wait for its node.
    const bool pod_waits = phase.until == &step::kRedundant &&
                           phase.proof.id == Msg::proof_ready_again &&
                           has_phase_after(report, phase, step::kScheduled);
    if (phase.until == &step::kRedundant && !pod_waits) continue;
    // A node that has just booted tells of its promotion late, and nobody waited for that.
    if (phase.beside || (phase.until == &step::kPromoted && is_mounted)) continue;
    is_mounted = is_mounted || phase.until == &step::kMounted;
    if (phase.end <= told) continue;
    repaired = repaired || is_repair(phase);
    const Text name = waiting_for(phase, report);
    Wait* wait = find_by(waits, &Wait::name, name);
    if (wait == nullptr) wait = &waits.emplace_back(Wait{name});
    wait->ns += phase.end - std::exchange(told, phase.end);
    // The last wait ends with a slow first answer, although the service was back earlier.
    wait->is_upper_bound =
        phase.until == &step::kAnswers && rto.upper_ms > rto.lower_ms.value_or(0) + 1000;
  }
  return repaired ? waits : std::vector<Wait>();
}

// "The outage included 1 min 02.0 s waiting for power and 30.0 s waiting for prod to boot."
Text breakdown(const RunReport& report) {
  const RtoResult& rto = report.rto;
  if (!rto.down_at || !rto.up_at || rto.kind != OutageKind::down) return {};
  // The time until the test stepped in is not the cluster's.
  const TimeNs from = rto.ended_by_test_at.value_or(*rto.down_at);
  std::vector<Text> list;
  for (const Wait& wait : waits_from(from, report))
    if (wait.ns >= std::max((*rto.up_at - from) / 25, kShortestWaitTold))
      list.push_back({wait.is_upper_bound ? Msg::part_up_to : Msg::part_of_outage,
                      {duration_value(Nanos(wait.ns)), inner(wait.name)}});
  if (list.size() < 2) return {};
  const Text last = list.back();
  list.pop_back();
  return {rto.ended_by_test_at ? Msg::of_that_time : Msg::of_the_outage,
          {inner({Msg::and_last, {std::move(list), inner(last)}})}};
}

bool was_promoted_by(TimeNs at, const RtoResult& rto) {
  return rto.promoted_at && *rto.promoted_at <= at;
}

// Says only what was seen: with a longer fault, something might have taken over.
Text until_the_undo(const RunReport& report, const RunFacts& facts, const Cluster& cluster) {
  const RtoResult& rto = report.rto;
  if (const OperatorFacts* failed = failed_runbook_step(facts))
    return {Msg::why_runbook_failed, {failed->step, failed->node, failed->detail}};
  if (!rto.undo_at || rto.until_undo_ms <= 0) return {};
  const DurationValue waited{rto.until_undo_ms.value_or(0)};
  // The standby may have taken over long before a later fault.
  const bool is_of_later_step = std::ranges::any_of(facts.faults, [&](const FaultFacts& fault) {
    return fault.step != main_fault(facts.faults).step && fault.effect_at == rto.followed_at;
  });
  if (is_of_later_step || !promotion_helps(report, cluster))
    return {Msg::why_not_back_within, {waited}};
  return {was_promoted_by(*rto.undo_at, rto) ? Msg::why_takeover_unfinished : Msg::why_no_takeover,
          {survivor_of(report, cluster), waited}};
}

Text after_the_test(const RunReport& report) {
  const RtoResult& rto = report.rto;
  if (rto.recovered_by == RecoveredBy::repair)
    return {rto.undo_at ? Msg::why_repair_after_undo : Msg::why_repair,
            {rto.outage_after_test(), rto.whole_length()}};
  const FaultResult* fault = find_by(report.faults, &FaultResult::undo_begin_at, rto.undo_at);
  return {
      fault->node_fate == NodeFate::off ? Msg::why_served_after_power : Msg::why_served_after_undo,
      {rto.outage_after_test(), fault->node, rto.whole_length()}};
}

Text how_it_ended(const RunReport& report, const RunFacts& facts, const Cluster& cluster) {
  const RtoResult& rto = report.rto;
  switch (rto.recovered_by) {
    case RecoveredBy::undo:
    case RecoveredBy::repair:
      return sentences(until_the_undo(report, facts, cluster), after_the_test(report));
    case RecoveredBy::operator_steps:
      if (!promotion_helps(report, cluster) || !was_promoted_by(rto.up_at.value_or(0), rto))
        return Msg::why_operator_in_fault;
      return {Msg::why_operator_on, {survivor_of(report, cluster), inner(victim_text(report))}};
    case RecoveredBy::itself:
      return rto.kind == OutageKind::down ? Msg::why_itself : Msg::why_passed;
    case RecoveredBy::nobody:
      break;
  }
  return rto.answers_at_end ? Msg::why_end_unseen : Msg::why_nobody;
}

Text own_story(const RunReport& report, const RunFacts& facts, const Cluster& cluster) {
  const RtoResult& rto = report.rto;
  const Text ended = how_it_ended(report, facts, cluster);
  Text bypassed;
  if (rto.past_ingress)
    bypassed = {Msg::why_past_ingress,
                {DurationValue{rto.past_ingress->answered_ms}, rto.past_ingress->node}};
  // "That time" refers to the sentence about the test's undo.
  const Text story = rto.ended_by_test_at
                         ? sentences({ended, breakdown(report), bypassed, rto.cause.story})
                         : sentences({ended, bypassed, rto.cause.story, breakdown(report)});
  if (report.outages.size() < 2) return story;
  return {Msg::why_of_outage, {plain_number(rto.number), inner(story)}};
}

// Of the other outages, the one that the class rests on, or else the one that the limit is about.
Text further_story(const RunReport& report) {
  const OutageResult* other = &report.worst_ended_outage();
  if (other == &report.rto) other = &report.longest_outage();
  if (other == &report.rto || (!other->needed_the_test() && other->cause.story.empty())) return {};
  const Text ended = other->recovered_by == RecoveredBy::undo     ? Msg::why_undo
                     : other->recovered_by == RecoveredBy::repair ? Msg::why_only_repair
                     : !other->needed_the_test()                  ? Text()
                     : other->answers_at_end                      ? Msg::why_end_unseen
                                                                  : Msg::why_nobody;
  return {Msg::why_of_outage,
          {plain_number(other->number), inner(sentences(ended, other->cause.story))}};
}

}  // namespace
}  // namespace story_of_outage

Text outage_story(const RunReport& report, const RunFacts& facts, const Cluster& cluster) {
  using namespace story_of_outage;
  const RtoResult& rto = report.rto;
  if (!cluster.service) return Msg::why_no_service;
  if (!rto.problem.empty()) return {Msg::why_unknown, {inner(rto.problem)}};
  if (rto.outage_observed)
    return sentences(own_story(report, facts, cluster), further_story(report));
  const bool has_gaps = was_blind_in_fault(report) || rto.upper_ms > 0;
  if (report.outages.empty()) return has_gaps ? Msg::why_none_seen : Msg::why_served;
  return sentences(has_gaps ? Msg::run_no_outage_in_fault : Msg::why_none_of_fault,
                   further_story(report));
}

}  // namespace ernstfall
