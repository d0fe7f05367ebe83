// explain: why it came out as it did, what would close the gap, and what was not looked at.
#include <algorithm>

#include "harness/core/lists.h"
#include "harness/drbd/options.h"
#include "harness/lang/messages.h"
#include "harness/lang/stored.h"
#include "reports/analysis/recovery/steps.h"
#include "reports/analysis/recovery/timeline.h"
#include "reports/analysis/run/classify.h"
#include "reports/analysis/run/drbd_quorum.h"
#include "reports/analysis/run/protocol_advice.h"
#include "reports/analysis/run/storage_trouble.h"

namespace ernstfall {
namespace {

std::string victim_of(const RunReport& report) {
  return report.faults.empty() ? "the node" : report.faults.front().node;
}

// The same in a sentence.
Text victim_text(const RunReport& report) {
  return report.faults.empty() ? Text(Msg::the_node) : Text(report.faults.front().node);
}

// The DRBD node with the other copy. Roles, if set, rule out diskless members.
std::string survivor_of(const RunReport& report, const Cluster& cluster) {
  if (!cluster.drbd) return {};
  std::string other;
  for (const std::string& name : cluster.drbd->nodes) {
    if (name == victim_of(report)) continue;
    const Node* const node = cluster.find_node(name);
    if (node != nullptr && (node->has_role("drbd-primary") || node->has_role("drbd-secondary")))
      return name;
    if (other.empty()) other = name;
  }
  return other;
}

// Whether the fault took a node away as a whole, and with it what runs there; else the node is
// still there, and promoting another one is no answer.
bool takes_node_away(const RunReport& report) {
  return !report.faults.empty() && report.faults.front().node_fate != NodeFate::stays;
}
bool held_the_data(const RunReport& report, const Cluster& cluster) {
  const Node* const node = cluster.find_node(victim_of(report));
  return node != nullptr && contains(node->roles, "drbd-primary");
}
// A promotion of the other copy would have helped.
bool promotion_helps(const RunReport& report, const Cluster& cluster) {
  return takes_node_away(report) && held_the_data(report, cluster) &&
         !survivor_of(report, cluster).empty();
}
// The same of a node that is there, and whose writes DRBD refuses: the others have the quorum. One
// whose writes wait (on-no-quorum suspend-io) goes on by itself, and not when another was promoted.
bool outvoted(const RunReport& report, const Cluster& cluster) {
  const bool waits =
      report.storage.refusing.empty() && report.rto.recovered_by == RecoveredBy::undo;
  return !report.faults.empty() && report.faults.front().traits.has(FaultTrait::quorum_lost) &&
         !waits && held_the_data(report, cluster) && !survivor_of(report, cluster).empty();
}

// A node that was only cut off does not restart.
bool a_node_starts(const RunReport& report) {
  return std::ranges::any_of(
      report.faults, [](const FaultResult& fault) { return loses_memory(fault.node_fate); });
}

Text waiting_for(const PhaseSpan& phase, const RunReport& report) {
  const StepType* const until = phase.until;
  // The proof names the node, which need not be the one that the fault was made on.
  if (until == &step::kRedundant) return {Msg::wait_ready, phase.proof.values};
  if (until == &step::kNodeReachable && !a_node_starts(report)) return Msg::wait_fault;
  const auto hangs = [](const FaultResult& fault) {
    return fault.traits.has(FaultTrait::process_hangs);
  };
  if (until == &step::kStarted && std::ranges::any_of(report.faults, hangs)) return Msg::wait_hang;
  if (until->waited_for) return {*until->waited_for, {inner(victim_text(report))}};
  return {Msg::wait_until, {inner(until->words)}};
}

// Whether anything had to be done before the phase could end: else the service was there all the
// time, and users waited for the way to it.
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
  TimeNs told = *report.rto.down_at;  // up to here
  for (const PhaseSpan& phase : report.phases) {
    // Users do not wait for redundancy: that time was taken by the step after it. But a pod may wait for its node.
    const bool pod_waits = phase.until == &step::kRedundant &&
                           phase.proof.id == Msg::proof_ready_again &&
                           has_phase_after(report, phase, step::kScheduled);
    if (phase.until == &step::kBaseline || (phase.until == &step::kRedundant && !pod_waits))
      continue;
    if (is_beside(report.phases, phase)) continue;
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
  const TimeNs whole = *report.rto.up_at - *report.rto.down_at;
  std::erase_if(parts, [whole](const Part& part) { return part.ns < whole / 25; });
  if (parts.size() < 2 || !repaired) return {};
  std::vector<Text> list;
  for (const Part& part : parts)
    list.push_back({list.empty() ? Msg::part_first : Msg::part_next,
                    {duration_value(Nanos(part.ns)), inner(part.name)}});
  const Text last = list.back();
  list.pop_back();
  return {Msg::of_the_outage, {inner({Msg::and_last, {std::move(list), inner(last)}})}};
}

Text recovery_story(const RunReport& report, const RunFacts& facts, const Cluster& cluster) {
  const TextValue victim = inner(victim_text(report));
  const std::string survivor = survivor_of(report, cluster);
  const RtoResult& rto = report.rto;
  if (!rto.problem.empty()) return {Msg::why_unknown, {inner(rto.problem)}};
  if (!rto.outage_observed) return Msg::why_served;
  Text story;
  const bool power = !facts.faults.empty() && facts.faults.front().node_fate == NodeFate::off;
  const bool promoted_in_time = std::ranges::any_of(report.phases, [&](const PhaseSpan& phase) {
    return phase.until == &step::kPromoted &&
           (!facts.undo_begin_at() || phase.end < *facts.undo_begin_at());
  });
  // An outage that begins when the fault is over is not the fault's own.
  if (facts.undone_at() && rto.down_at && *rto.down_at > *facts.undone_at())
    return {Msg::why_afterwards, {duration_value(Nanos(*rto.down_at - *facts.undone_at()))}};
  if (facts.undo_begin_at() && rto.down_at && *rto.down_at > *facts.undo_begin_at())
    return Msg::why_while_undone;
  switch (rto.recovered_by) {
    case RecoveredBy::undo:
      if (promotion_helps(report, cluster) && !promoted_in_time)
        story = {power ? Msg::why_nobody_promotes_power : Msg::why_nobody_promotes,
                 {survivor, victim}};
      else
        story = Msg::why_undo;
      break;
    case RecoveredBy::operator_steps:
      story = !takes_node_away(report) ? Text(Msg::why_operator_in_fault)
              : survivor.empty()       ? Text(Msg::why_operator, {victim})
                                       : Text(Msg::why_operator_on, {survivor, victim});
      break;
    case RecoveredBy::itself:
      story = Msg::why_itself;
      break;
    case RecoveredBy::nobody:
      story = Msg::why_nobody;
      break;
  }
  if (report.past_ingress)
    story = sentences(
        story, {Msg::why_past_ingress,
                {DurationValue{report.past_ingress->answered_ms}, report.past_ingress->node}});
  story = sentences(story, breakdown(report));
  // A runbook's way back is always a second outage.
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

// Whom the losses accuse.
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
  if (report.verdict != RunVerdict::inconclusive) return text;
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
    return {Msg::why_not_well, {inner(facts.baseline_why)}};
  if (facts.faults.empty()) return Msg::why_no_fault;
  if (report.soak) return sentences(soak_story(report), open_questions(report));
  if (!facts.all_confirmed())
    return report.faults.front().problem.empty()
               ? Text(Msg::why_not_seen)
               : Text(Msg::why_not_seen_because, {inner(report.faults.front().problem)});
  Text text = recovery_story(report, facts, cluster);
  for (const CheckResult& check : report.checks)
    if (report.rpo.lost > 0 ? check.name == kRpo.name
                            : check.name == kStaleReads.name && !check.evidence.empty())
      text = sentences(text, {Msg::why_lost, {inner(check.message)}});
  return sentences(sentences(text, blocks_story(report)), open_questions(report));
}

// On the node that could be promoted. Quorum is what stops the other node from writing.
enum class Quorum { unsupported, too_few, off, unrecorded, on };
Quorum quorum_of(const RunReport& report, const Cluster& cluster, const Environment& settings,
                 const std::string& node) {
  const auto version = report.versions.find("drbd@" + node);
  if (version != report.versions.end() && quorum_support(version->second) == QuorumSupport::none)
    return Quorum::unsupported;
  if (cluster.drbd->nodes.size() < kQuorumMembers) return Quorum::too_few;
  const auto option = quorum_option(settings, node);
  if (!option) return Quorum::unrecorded;
  return is_drbd_quorum(*option, cluster.drbd->nodes.size()) ? Quorum::on : Quorum::off;
}

Text quorum_advice(Quorum quorum, const std::string& survivor, const TextValue& victim,
                   std::size_t members) {
  if (quorum == Quorum::unsupported) return {Msg::next_drbd_nine, {survivor, victim}};
  if (quorum == Quorum::too_few) return {Msg::next_quorum, {survivor, victim}};
  return {quorum == Quorum::off ? Msg::next_quorum_on : Msg::next_quorum_check,
          {survivor, victim, plain_number(members)}};
}

void suggest_recovery(RunReport& report, const Cluster& cluster, const Environment& settings) {
  const std::string survivor = survivor_of(report, cluster);
  if (survivor.empty()) return;
  const TextValue victim = inner(victim_text(report));
  const bool attended_known =
      report.sibling && report.sibling->attended && report.sibling->outage.upper_ms;
  if (report.rto.recovered_by == RecoveredBy::undo ||
      report.rto.recovered_by == RecoveredBy::nobody)
    report.next_steps.push_back(
        attended_known
            ? Text(Msg::next_runbook_at_hand, {report.sibling->outage, report.sibling->scenario})
            : Text(Msg::next_write_runbook, {survivor}));
  const Quorum quorum = quorum_of(report, cluster, settings, survivor);
  if (quorum == Quorum::on) {
    report.next_steps.push_back({Msg::next_promoter_quorum, {survivor, victim}});
    return;
  }
  report.next_steps.push_back(quorum_advice(quorum, survivor, victim, cluster.drbd->nodes.size()));
  const Node* const away = cluster.find_node(victim_of(report));
  const bool no_power = away != nullptr && away->power.kind == PowerConfig::Kind::none;
  report.next_steps.push_back(
      {no_power ? Msg::next_promoter_no_power : Msg::next_promoter, {survivor, victim}});
}

// If reads fail too, the service is not just waiting for a replica.
bool reads_failed_too(const RunReport& report) {
  const auto bad = [](const ProbeSummary& probe) {
    return static_cast<double>(probe.bad) /
           static_cast<double>(std::max<std::uint64_t>(probe.good + probe.bad, 1));
  };
  double writes = 0;
  std::optional<double> reads;
  for (const ProbeSummary& probe : report.probes) {
    if (!probe.node.empty()) continue;
    if (probe.name == report.rto.probe)
      writes = bad(probe);
    else
      reads = std::min(reads.value_or(1), bad(probe));
  }
  return reads && *reads > 0 && *reads >= writes / 2;
}

// What an owner can do about a fault that leaves the node there.
void suggest_for_area(RunReport& report) {
  const FaultResult& fault = report.faults.front();
  const std::string area = fault.fault.substr(0, fault.fault.find('.'));
  if (report.past_ingress)
    report.next_steps.push_back(Msg::next_way);
  else if (fault.traits.has(FaultTrait::volume_full))
    report.next_steps.push_back(Msg::next_full);
  else if (area == "disk")
    report.next_steps.push_back(Msg::next_disk);
  else if (area == "net")
    report.next_steps.push_back(reads_failed_too(report) ? Msg::next_way : Msg::next_net);
  else if (area == "unit" && report.rto.recovered_by == RecoveredBy::undo)
    report.next_steps.push_back(Msg::next_unit);
  else if (area == "resource")
    report.next_steps.push_back(Msg::next_resource);
}

bool has_failed(const RunReport& report, const CheckType& type) {
  return std::ranges::any_of(report.checks, [&](const CheckResult& check) {
    return check.name == type.name && check.verdict == Verdict::fail;
  });
}

bool promoted_twice(const RunReport& report) {
  return std::ranges::any_of(report.checks, [](const CheckResult& check) {
    return check.verdict == Verdict::fail && invariant_of(check.name) == Invariant::one_writer;
  });
}

// The setting that explains a loss, where one was recorded that does; true: it was.
bool suggest_protocol(RunReport& report, const Environment& settings) {
  if (!lost_acknowledged_data(report)) return false;
  const std::vector<EarlyProtocol> early = early_protocols(settings);
  for (const EarlyProtocol& one : early) report.next_steps.push_back(protocol_advice(one));
  return !early.empty();
}

void suggest(RunReport& report, const Cluster& cluster, const Environment& settings) {
  if (has_failed(report, kSinglePod)) {
    report.next_steps.push_back(Msg::next_two_pods);
    report.next_steps.push_back(Msg::next_fence_node);
    return;
  }
  if (report.cluster_class == ClusterClass::unsafe) {
    report.next_steps.push_back(Msg::next_stop);
    if (!suggest_protocol(report, settings) || promoted_twice(report))
      report.next_steps.push_back(Msg::next_find_promoter);
    return;
  }
  const bool protocol = suggest_protocol(report, settings);
  if (report.cluster_class == ClusterClass::unknown) {
    for (const ClassReason& reason : report.class_reasons)
      if (!reason.known)
        report.next_steps.push_back(
            {Msg::next_evidence, {inner(reason.rule), inner(reason.evidence)}});
    return;
  }
  const bool drbd_kept_all = report.blocks && report.blocks->acknowledged > 0 &&
                             report.blocks->lost == 0 && report.blocks->unaudited == 0;
  if (report.rpo.lost > 0)
    report.next_steps.push_back(drbd_kept_all ? Msg::next_flush
                                : protocol    ? Msg::next_lost_again
                                              : Msg::next_lost);
  if (report.rto.outage_observed && report.cluster_class != ClusterClass::ha) {
    if (promotion_helps(report, cluster) || outvoted(report, cluster))
      suggest_recovery(report, cluster, settings);
    else
      suggest_for_area(report);
  }
  if (outvoted(report, cluster) && !report.storage.refusing.empty())
    report.next_steps.push_back({Msg::next_suspend, {inner(victim_text(report))}});
  for (const CheckResult& check : report.checks)
    if (check.name == kConverged.name && check.verdict == Verdict::fail)
      report.next_steps.push_back({Msg::next_redundancy, {inner(check.message)}});
}

void state_limits(RunReport& report, const RunFacts& facts, const Cluster& cluster,
                  const Scenario& scenario) {
  auto& list = report.not_measured;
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
                       ? Text(Msg::limit_metric_once, {inner(diagnostic(facts.metric_unknown_why))})
                       : Text(Msg::limit_metric,
                              {plain_number(static_cast<std::uint64_t>(facts.metric_unknown)),
                               inner(diagnostic(facts.metric_unknown_why))}));
  if (scenario.soak) list.push_back(Msg::limit_soak);
}

}  // namespace

void explain(RunReport& report, const RunFacts& facts, const Cluster& cluster,
             const Scenario& scenario, const Environment& settings) {
  report.why = sentences(storage_story(report.storage), why(report, facts, cluster));
  suggest(report, cluster, settings);
  state_limits(report, facts, cluster, scenario);
}

}  // namespace ernstfall
