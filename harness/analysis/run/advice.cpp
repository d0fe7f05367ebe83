// advice: picks the next steps from the class, the fault and the recorded settings.
#include "harness/analysis/run/advice.h"

#include <algorithm>
#include <utility>

#include "harness/analysis/remedy/advice.h"
#include "harness/analysis/run/drbd_quorum.h"
#include "harness/analysis/run/protocol_advice.h"
#include "harness/foundation/core/text.h"
#include "harness/foundation/drbd/managers.h"
#include "harness/foundation/drbd/options.h"
#include "harness/foundation/lang/messages.h"
#include "harness/input/cluster/pods_runbook.h"

namespace ernstfall {
namespace {

std::string victim_of(const RunReport& report) {
  return report.faults.empty() ? "the node" : main_fault(report.faults).node;
}

bool held_the_data(const RunReport& report, const Cluster& cluster) {
  const Node* const node = cluster.find_node(victim_of(report));
  return node != nullptr && node->has_role("drbd-primary");
}
// The node is up, but has lost quorum and DRBD fails its writes. If they only wait instead
// (on-no-quorum suspend-io), it continues by itself and a promotion does not help.
bool outvoted(const RunReport& report, const Cluster& cluster) {
  const bool waits = report.storage.refusing.empty() &&
                     report.worst_ended_outage().recovered_by == RecoveredBy::undo;
  return !report.faults.empty() && main_fault(report.faults).traits.has(FaultTrait::quorum_lost) &&
         !waits && held_the_data(report, cluster) && !survivor_of(report, cluster).empty();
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
  // Something promotes already; what kept the class down is elsewhere.
  if (survivor.empty() || report.worst_ended_outage().recovered_by == RecoveredBy::itself) return;
  const TextValue victim = inner(victim_text(report));
  const bool attended_known =
      report.sibling && report.sibling->attended && report.sibling->outage.upper_ms;
  const bool no_failover = report.worst_ended_outage().recovered_by != RecoveredBy::operator_steps;
  const bool lacks_advice = no_failover && report.path.first_advice.empty();
  if (lacks_advice && report.attended && cluster.serves_from_pods())
    report.next_steps.push_back(advice_of("pod-follows-volume").change);
  else if (lacks_advice)
    report.next_steps.push_back(
        attended_known
            ? Text(Msg::next_runbook_at_hand, {report.sibling->outage, report.sibling->scenario})
        : has_runbook(cluster) ? Text(Msg::next_try_runbook)
                               : advice_of("runbook").change);
  for (const DrbdManager& manager : kDrbdManagers)
    if (settings.contains(fmt::format("node: {} unit {}", survivor, manager.unit))) {
      report.next_steps.push_back({no_failover ? Msg::next_manager_log : Msg::next_manager_alone,
                                   {std::string(manager.name), survivor}});
      return;
    }
  const Quorum quorum = quorum_of(report, cluster, settings, survivor);
  if (quorum == Quorum::on) {
    report.next_steps.push_back(advice_of("drbd-reactor").change);
    return;
  }
  const Node* const away = cluster.find_node(victim_of(report));
  const bool no_power = away != nullptr && away->power.kind == PowerConfig::Kind::none;
  std::vector<Text> steps{
      quorum_advice(quorum, survivor, victim, cluster.drbd->nodes.size()),
      with_note({Msg::next_promoter, {inner(advice_of("drbd-reactor").change), victim}},
                no_power ? Text(Msg::next_no_power) : Text())};
  if (quorum == Quorum::unsupported) {
    report.alternative.steps = std::exchange(
        steps, {advice_of("third-vote").change, advice_of("automatic-promotion").change});
    report.alternative.first = report.next_steps.size() + 1;
    report.alternative.last = report.next_steps.size() + steps.size();
  }
  report.next_steps.insert(report.next_steps.end(), steps.begin(), steps.end());
}

// If reads fail too, the service is not just waiting for a replica.
bool reads_failed_too(const RunReport& report) {
  const OutageResult& outage = report.worst_ended_outage();
  return outage.affected == Affected::users && outage.kind == OutageKind::down;
}

// What an owner can do about a fault that leaves the node up.
void suggest_for_area(RunReport& report, const Cluster& cluster) {
  const FaultResult& fault = main_fault(report.faults);
  const std::string area = fault.fault.substr(0, fault.fault.find('.'));
  const Text second_way =
      labelled(Msg::next_way, cluster.has_second_ingress() ? Text(Msg::next_second_unused)
                                                           : advice_of("second-ingress").change);
  if (report.past_ingress)
    report.next_steps.push_back(second_way);
  else if (fault.traits.has(FaultTrait::volume_full))
    report.next_steps.push_back(Msg::next_full);
  else if (area == "disk")
    report.next_steps.push_back(Msg::next_disk);
  else if (area == "net")
    report.next_steps.push_back(reads_failed_too(report) ? second_way : Text(Msg::next_net));
  else if (area == "unit" && report.worst_ended_outage().recovered_by == RecoveredBy::undo)
    report.next_steps.push_back(Msg::next_unit);
  else if (area == "resource")
    report.next_steps.push_back(Msg::next_resource);
}

// Advice by the kind of fault is about the first one, and would blame it for another's outage.
bool followed_another_fault(const RunReport& report) {
  const TimeNs followed_at = report.worst_ended_outage().followed_at;
  return std::ranges::any_of(report.faults, [&](const FaultResult& fault) {
    return fault.fault != main_fault(report.faults).fault && fault.effect_at &&
           *fault.effect_at <= followed_at;
  });
}

bool promoted_twice(const RunReport& report) {
  return std::ranges::any_of(report.checks, [](const CheckResult& check) {
    return check.verdict == Verdict::fail && invariant_of(check.name) == Invariant::one_writer;
  });
}

// Returns whether a recorded DRBD protocol explains the loss.
bool suggest_protocol(RunReport& report, const Environment& settings) {
  if (!lost_acknowledged_data(report)) return false;
  const std::vector<EarlyProtocol> early = early_protocols(settings);
  for (const EarlyProtocol& one : early) report.next_steps.push_back(protocol_advice(one));
  return !early.empty();
}

Text with_cost(const Text& change, const Text& cost) {
  return {Msg::next_with_cost, {inner(change), inner(cost)}};
}

void suggest_for_losses(RunReport& report, const Cluster& cluster, bool protocol_explains) {
  // Both disks hold that damage, so no failover helps, and this comes before all other advice.
  if (report.rpo.cuts.all().does_not_start > 0) report.next_steps.push_back(Msg::opt_no_zeros);
  if (report.rpo.lost + report.rpo.broken == 0) return;
  const bool drbd_kept_all = report.blocks && report.blocks->acknowledged > 0 &&
                             report.blocks->lost.empty() && report.blocks->unaudited == 0;
  const bool is_opencloud = report.product == kOpenCloudProduct;
  const RemedyAdvice durable = advice_of("durable-uploads");
  if (drbd_kept_all)
    report.next_steps.push_back(cluster.has_web_service()
                                    ? with_cost(durable.change, durable.cost)
                                    : with_cost(Msg::opt_flush_first, Msg::opt_flush_first_cost));
  else
    report.next_steps.push_back(protocol_explains ? Msg::next_lost_again : Msg::next_lost);
  if (!is_opencloud || report.rpo.broken == 0 || report.rpo.seen != LossSeen::on_cluster) return;
  // The step may be in place already.
  if (drbd_kept_all) report.next_steps.push_back(durable.limit);
  report.next_steps.push_back(Msg::next_resume_uploads);
}

// Only the first obstacle is named, because it causes the later ones.
Text way_to_a_verdict(const RunReport& report, const RunFacts& facts) {
  if (!facts.baseline_ok.value_or(true)) return Msg::next_get_healthy;
  if (!facts.lost_nodes.empty()) return Msg::next_after_lost_node;
  if (!report.spoiled.empty()) return Msg::next_keep_time;
  if (was_blind_in_fault(report)) return Msg::next_see_better;
  for (const FaultResult& fault : report.faults)
    if (fault.outcome == FaultOutcome::not_seen)
      return fault.confirmed_at ? Text(Msg::next_fault_ended, {fault.fault, fault.node})
                                : Text(Msg::next_try_fault, {fault.fault, fault.node});
  if (facts.aborted && facts.aborted->id == Msg::rec_not_applied) return Msg::next_allow_fault;
  std::vector<std::string> open;
  for (const CheckResult& check : report.checks)
    if (check.verdict == Verdict::unknown) open.push_back(check.name);
  if (open.empty() || facts.aborted || report.history_truncated) return Msg::next_run_whole;
  return {Msg::next_feed_checks, {join(open, ", ")}};
}

}  // namespace

Text victim_text(const RunReport& report) {
  return report.faults.empty() ? Text(Msg::the_node) : Text(main_fault(report.faults).node);
}

std::string survivor_of(const RunReport& report, const Cluster& cluster) {
  if (!cluster.drbd) return {};
  std::string other;
  for (const std::string& name : cluster.drbd->nodes) {
    if (name == victim_of(report)) continue;
    const Node* const node = cluster.find_node(name);
    if (node != nullptr && node->has_copy()) return name;
    if (other.empty()) other = name;
  }
  return other;
}

bool takes_node_away(const RunReport& report) {
  return !report.faults.empty() && main_fault(report.faults).node_fate != NodeFate::stays;
}
bool promotion_helps(const RunReport& report, const Cluster& cluster) {
  return takes_node_away(report) && held_the_data(report, cluster) &&
         !survivor_of(report, cluster).empty();
}

const OperatorFacts* failed_runbook_step(const RunFacts& facts) {
  const auto step = std::ranges::find_if(
      facts.operator_steps, [](const OperatorFacts& one) { return one.failed && !one.restore; });
  return step == facts.operator_steps.end() ? nullptr : &*step;
}

Text title_of(const Alternative& alternative) {
  return {Msg::heading_instead, {plain_number(alternative.first), plain_number(alternative.last)}};
}

std::vector<Text> steps_in_one_list(const RunReport& report) {
  std::vector<Text> steps = report.next_steps;
  const Alternative& other = report.alternative;
  if (other.steps.empty()) return steps;
  const auto first = steps.insert(steps.begin() + static_cast<std::ptrdiff_t>(other.last),
                                  other.steps.begin(), other.steps.end());
  *first = labelled(title_of(other), *first);
  return steps;
}

void drop_advice(RunReport& report) {
  report.next_steps.clear();
  report.outage_step = 0;
  report.alternative = {};
  report.steps_seek_verdict = false;
}

void suggest(RunReport& report, const RunFacts& facts, const Cluster& cluster,
             const Environment& settings) {
  if (failed_check(report, kOnVolume) != nullptr) {
    report.next_steps.push_back(Msg::next_off_volume);
    if (report.cluster_class != ClusterClass::unsafe) return;
  }
  if (failed_check(report, kSinglePod) != nullptr) {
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
  if (report.verdict == RunVerdict::inconclusive || !report.spoiled.empty()) {
    report.next_steps.push_back(way_to_a_verdict(report, facts));
    report.steps_seek_verdict = true;
    return;
  }
  if (report.faults.empty()) return;
  // All other advice is about DRBD or the machines.
  if (report.in_docker) {
    if (!report.path.first_advice.empty()) report.next_steps.push_back(report.path.first_advice);
    return;
  }
  const bool protocol = suggest_protocol(report, settings);
  if (report.cluster_class == ClusterClass::unknown) {
    for (const ClassReason& reason : report.class_reasons)
      if (reason.verdict == Verdict::unknown)
        report.next_steps.push_back(
            {Msg::next_evidence, {inner(reason.rule), inner(reason.evidence)}});
    return;
  }
  suggest_for_losses(report, cluster, protocol);
  if (failed_check(report, kUndisturbed) != nullptr) {
    report.next_steps.push_back(Msg::series_advice);
  } else if (report.longest_outage().outage_observed && report.cluster_class != ClusterClass::ha) {
    const bool is_first_faults = !followed_another_fault(report);
    const std::size_t first = report.next_steps.size();
    const OperatorFacts* failed = failed_runbook_step(facts);
    if (failed == nullptr && !report.path.first_advice.empty())
      report.next_steps.push_back(report.path.first_advice);
    if (failed != nullptr)
      report.next_steps.push_back({Msg::next_mend_runbook, {failed->step}});
    else if (is_first_faults && (promotion_helps(report, cluster) || outvoted(report, cluster)))
      suggest_recovery(report, cluster, settings);
    else if (is_first_faults)
      suggest_for_area(report, cluster);
    for (const Text& advice : report.path.further_advice) report.next_steps.push_back(advice);
    if (report.next_steps.size() > first) report.outage_step = first;
  }
  if (outvoted(report, cluster) && !report.storage.refusing.empty())
    report.next_steps.push_back({Msg::next_suspend, {inner(victim_text(report))}});
  if (const CheckResult* check = failed_check(report, kConverged))
    report.next_steps.push_back({Msg::next_redundancy, {inner(check->message)}});
}

}  // namespace ernstfall
