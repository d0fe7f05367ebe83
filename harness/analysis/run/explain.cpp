// explain: why a run came out as it did, and what it did not measure.
#include <algorithm>

#include "harness/analysis/run/advice.h"
#include "harness/analysis/run/stages.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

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
  return story;
}

// A watchdog or a fence device may restart a node that the fault only cut off or froze.
Text reset_story(const RunReport& report) {
  Text story;
  for (const FaultResult& fault : report.faults)
    if (fault.reset_at && fault.effect_at) {
      const DurationValue after{to_ms(*fault.reset_at - *fault.effect_at)};
      story = sentences(story, {Msg::why_node_reset, {fault.node, after}});
    }
  return story;
}

Text disturbance_story(const RunReport& report) {
  const CheckResult* check = failed_check(report, kUndisturbed);
  return check == nullptr ? Text() : Text(Msg::series_disturbed, {inner(check->message)});
}

Text storage_story(const StorageTrouble& trouble) {
  Text story;
  for (const std::string& node : trouble.without_quorum)
    story = sentences(story, {Msg::why_no_quorum, {node}});
  for (const RefusingVolume& volume : trouble.refusing)
    story = sentences(story, {volume.journal_aborted ? Msg::why_refuses_journal : Msg::why_refuses,
                              {volume.node, volume.what}});
  return story;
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
    const bool tells_lost =
        rpo.lost > 0 || (rpo.seen != LossSeen::on_cluster && failed_check(report, kRpo) != nullptr)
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
  const CanaryMeasurement& blocks = *report.blocks;
  const CountValue lost{blocks.lost.size()};
  const CountValue acknowledged{blocks.acknowledged};
  if (const auto& wrong = blocks.out_of_order; !wrong.empty())
    return std::ranges::all_of(wrong, &OrderViolation::other_stretch)
               ? Text(Msg::why_blocks_end, {lost, acknowledged})
               : Text(Msg::why_blocks_order, {CountValue{wrong.size()}});
  if (lost.count > 0) return {Msg::why_blocks_lost, {lost, acknowledged}};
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
  if (facts.was_taken_over) return {Msg::why_unknown, {inner(Msg::end_taken_over)}};
  if (!report.spoiled.empty())
    return sentences({Msg::why_spoiled, {inner(report.spoiled)}}, files_story(report));
  if (facts.faults.empty()) return Msg::why_no_fault;
  if (report.soak) return sentences(soak_story(report), open_questions(report));
  if (report.faults.front().problem.id == Msg::rec_may_have_ended) return Msg::why_ended_early;
  if (!facts.all_confirmed() &&
      !(report.verdict == RunVerdict::violated && facts.is_confirmed_so_far()))
    return report.faults.front().problem.empty()
               ? Text(Msg::why_not_seen)
               : Text(Msg::why_not_seen_because, {inner(report.faults.front().problem)});
  const Text course = report.is_series()
                          ? series_story(report)
                          : sentences(reset_story(report), outage_story(report, facts, cluster));
  const Text outage = sentences(disturbance_story(report), course);
  const Text data = sentences({files_story(report), blocks_story(report), open_questions(report)});
  return data.empty() ? outage : Text(Msg::why_outage_and_data, {inner(outage), inner(data)});
}

// A hypervisor or a crash lets pending writes finish. What an owner's power command switches is not known.
Text gentle_cut(const RunReport& report, const Cluster& cluster) {
  using Kind = PowerConfig::Kind;
  for (const FaultResult& fault : report.faults) {
    const Node* node = cluster.find_node(fault.node);
    if (!fault.effect_at || node == nullptr || (cluster.drbd && !node->has_copy())) continue;
    if (fault.traits.has(FaultTrait::timed_crash)) return {Msg::card_crash_cut, {node->name}};
    if (!fault.traits.has(FaultTrait::power_cut)) continue;
    if (node->power.kind == Kind::libvirt || node->power.kind == Kind::netcup)
      return {Msg::card_virtual_cut, {node->name}};
    if (node->power.kind == Kind::command) return {Msg::card_maybe_virtual_cut, {node->name}};
  }
  return {};
}

void state_limits(RunReport& report, const CheckContext& run) {
  const RunFacts& facts = run.facts;
  auto& list = report.not_measured;
  if (report.in_docker) list.emplace_back(Msg::limit_docker);
  list.push_back(Msg::limit_other_faults);
  list.push_back(Msg::limit_one_run);
  if (report.rates && report.rates->lowered() && !report.rto.probe.empty())
    list.push_back(
        {Msg::limit_period, {DurationValue{report.rto.probe_period_ms}, report.rto.probe}});
  if (run.cluster.drbd) list.push_back(Msg::limit_blocks);
  if (!report.blocks) list.push_back(Msg::limit_order);
  if (run.scenario.loads.empty() || report.rpo.acknowledged == 0)
    list.push_back(Msg::limit_no_ledger);
  else
    list.push_back(Msg::limit_changed);
  if (facts.metric_unknown > 0)
    list.push_back(facts.metric_unknown == 1
                       ? Text(Msg::limit_metric_once, {facts.metric_unknown_why})
                       : Text(Msg::limit_metric,
                              {plain_number(static_cast<std::uint64_t>(facts.metric_unknown)),
                               facts.metric_unknown_why}));
  if (report.soak) list.push_back(Msg::limit_soak);
}

}  // namespace

void explain(RunReport& report, const CheckContext& run, const Environment& settings) {
  report.why = sentences(storage_story(report.storage), why(report, run.facts, run.cluster));
  report.why = sentences(volume_story(report), report.why);
  suggest(report, run.facts, run.cluster, settings);
  state_limits(report, run);
  report.gentle_cut = gentle_cut(report, run.cluster);
}

}  // namespace ernstfall
