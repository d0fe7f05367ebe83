// service_steps: the fault's effect, and what the probes of the service saw of it.
#include <algorithm>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/analysis/verdict/samples.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

FoundStep first_failure(const StepSearch& search) {
  const RtoMeasurement& rto = search.run.rto;
  if (!rto.outage)
    return {std::nullopt, rto.probe == nullptr  ? Text(Msg::gap_no_probe)
                          : rto.problem.empty() ? Text(Msg::gap_answered)
                                                : rto.problem};
  Milestone milestone{.step = &step::kFirstFailure};
  milestone.proof = {Msg::proof_first_bad, {rto.probe->name}};
  milestone.at = std::max(rto.outage->first_bad_at, search.effect);
  milestone.lower = std::min(std::max(rto.outage->began_after, search.effect), milestone.at);
  milestone.upper = std::max(rto.outage->began_by, milestone.at);
  return {milestone};
}

// The application's start explains only the time from a start that was seen until a pod is Ready, or
// the health page answers.
Text what_governs_answers(const StepSearch& search) {
  const PathCause* path = search.run.path;
  const RtoMeasurement& rto = search.run.rto;
  const bool has_started = search.found(step::kStarted) != nullptr;
  if (waited_for_undo(search.run) && !outlasted_its_pods(search)) return Msg::gov_fault;
  if (rto.kind == OutageKind::slow || (path != nullptr && path->slow_from)) return Msg::gov_slow;
  if (page_answers_early(search))
    return ran_into_timeout(*rto.outage->last_bad, *rto.probe) ? Msg::gov_slow
                                                               : Msg::gov_unexplained;
  if (outlasted_its_pods(search)) return Msg::gov_unexplained;
  if (path != nullptr && path->cause && path->back_at && path->cause->kind == HopKind::ingress)
    return Msg::gov_hop;
  return has_started ? Msg::gov_application : Msg::gov_unexplained;
}

FoundStep service_answers(const StepSearch& search) {
  const RtoMeasurement& rto = search.run.rto;
  if (!rto.outage) return {std::nullopt, Msg::gap_no_outage};
  if (!rto.outage->ended_by) return {std::nullopt, Msg::gap_not_before_end};
  Milestone milestone{.step = &step::kAnswers};
  milestone.proof = {Msg::proof_lasting, {rto.probe->name}};
  milestone.at = milestone.upper = *rto.outage->ended_by;
  milestone.lower = std::min(rto.outage->ended_after, milestone.at);
  milestone.governed_by = what_governs_answers(search);
  return {milestone};
}

FoundStep stable(const StepSearch& search) {
  const FoundStep answers = service_answers(search);
  if (!answers.milestone) return answers;
  const TimeNs held = search.run.scenario.stable.count();
  Milestone milestone = *answers.milestone;
  milestone.step = &step::kStable;
  milestone.proof = Msg::proof_stable;
  milestone.governed_by = {};
  milestone.at += held;
  milestone.lower += held;
  milestone.upper += held;
  return {milestone};
}

}  // namespace

bool waited_for_undo(const RecoveryInput& run) {
  static constexpr FaultTraits kStops{FaultTrait::node_dies, FaultTrait::node_restarts,
                                      FaultTrait::process_dies, FaultTrait::pods_deleted};
  static constexpr FaultTraits kHolds{FaultTrait::node_isolated, FaultTrait::node_hangs,
                                      FaultTrait::link_cut,      FaultTrait::disk_fails,
                                      FaultTrait::volume_full,   FaultTrait::process_hangs};
  if (run.facts.faults.empty() || run.rto.recovered_by != RecoveredBy::undo) return false;
  const FaultTraits& traits = main_fault(run.facts.faults).traits;
  return traits.has_any(kHolds) && !traits.has_any(kStops);
}

std::optional<Milestone> effect_of(const RunFacts& facts) {
  const auto at = facts.main_effect_at();
  if (!at) return std::nullopt;
  Milestone milestone{&step::kEffect, *at, *at, *at, {}};
  for (const FaultFacts& fault : facts.faults) {
    const auto from = fault.effect_at     ? fault.effect_at
                      : fault.intended_at ? fault.intended_at
                                          : fault.applied_at;
    if (from != at) continue;
    milestone.proof = {Msg::proof_fault, {fault.fault, fault.node}};
    if (!fault.confirmed_by.empty())
      milestone.proof = {Msg::proof_fault_by, {fault.fault, fault.node, inner(fault.confirmed_by)}};
    // With no time from the node, it began before the command returned.
    if (const auto until = fault.begun_until ? fault.begun_until : fault.applied_at)
      milestone.upper = std::max(*at, *until);
    break;
  }
  return milestone;
}

const StepType step::kBaseline{.name = "baseline", .words = Msg::step_baseline};

const StepType step::kEffect{
    .name = "effect",
    .words = Msg::step_effect,
    .find =
        [](const StepSearch& search) {
          return FoundStep{effect_of(search.run.facts), {}};
        },
};

const StepType step::kFirstFailure{
    .name = "first failure",
    .words = Msg::step_first_failure,
    .waited_for = Msg::wait_failure,
    .find = first_failure,
    .governed_by = [](const RecoveryInput& run) -> Text {
      if (run.rto.probe == nullptr) return {};
      return {Msg::gov_probe, {run.rto.probe->name, DurationValue{run.rto.probe_period_ms}}};
    },
};

const StepType step::kAnswers{
    .name = "service answers",
    .words = Msg::step_answers,
    .waited_for = Msg::wait_service,
    .find = service_answers,
};

const StepType step::kStable{
    .name = "stable",
    .words = Msg::step_stable,
    .find = stable,
    .governed_by = [](const RecoveryInput& run) -> Text {
      return {Msg::gov_stable, {duration_value(run.scenario.stable)}};
    },
};

}  // namespace ernstfall
