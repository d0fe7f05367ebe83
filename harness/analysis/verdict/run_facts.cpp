// run_facts: the moments that checks ask a run's facts for.
#include "harness/analysis/verdict/run_facts.h"

#include <algorithm>

namespace ernstfall {

std::optional<TimeNs> RunFacts::effect_at() const {
  std::optional<TimeNs> earliest;
  const auto take = [&earliest](std::optional<TimeNs> at) {
    if (at && (!earliest || *at < *earliest)) earliest = at;
  };
  for (const FaultFacts& fault : faults) take(fault.effect_at);
  if (earliest) return earliest;
  for (const FaultFacts& fault : faults)
    take(fault.intended_at ? fault.intended_at : fault.applied_at);
  return earliest;
}

std::optional<TimeNs> RunFacts::main_effect_at() const {
  if (faults.empty() || &main_fault(faults) == &faults.front()) return effect_at();
  return main_fault(faults).effect_at;
}

bool RunFacts::all_confirmed() const {
  bool any = false;
  for (const FaultFacts& fault : faults) {
    if (fault.skipped) continue;
    if (!fault.held()) return false;
    any = true;
  }
  return any && !was_taken_over;
}

bool RunFacts::is_confirmed_so_far() const {
  if (was_taken_over || faults.empty() || !faults.front().held()) return false;
  return std::ranges::none_of(faults, [this](const FaultFacts& fault) {
    return fault.not_confirmed || (!fault.held() && fault.step == faults.front().step);
  });
}

std::optional<TimeNs> RunFacts::undo_begin_at() const {
  std::optional<TimeNs> earliest;
  for (const FaultFacts& fault : faults)
    if (fault.undo_begin_at && (!earliest || *fault.undo_begin_at < *earliest))
      earliest = fault.undo_begin_at;
  return earliest;
}

std::optional<TimeNs> RunFacts::undone_at() const {
  std::optional<TimeNs> latest;
  for (const FaultFacts& fault : faults) {
    if (fault.skipped) continue;
    if (!fault.undone_at) return std::nullopt;
    latest = std::max(latest.value_or(*fault.undone_at), *fault.undone_at);
  }
  return latest;
}

std::optional<TimeNs> RunFacts::first_operator_step_at() const {
  for (const OperatorFacts& step : operator_steps)
    if (!step.restore) return step.begin;
  return std::nullopt;
}

std::optional<TimeNs> RunFacts::first_restore_at() const {
  for (const OperatorFacts& step : operator_steps)
    if (step.restore && !is_between_steps(step.begin)) return step.begin;
  return std::nullopt;
}

bool RunFacts::is_between_steps(TimeNs at) const {
  if (series.planned == 0) return false;
  std::optional<TimeNs> failback;
  for (const OperatorFacts& step : operator_steps)
    if (step.restore && step.begin <= at) failback = step.begin;
  if (!failback) return false;
  for (const FaultFacts& fault : faults)
    if (fault.effect_at > failback) return fault.effect_at > at;
  return false;
}

std::optional<TimeNs> RunFacts::judged_until() const {
  for (const PhaseFact& phase : phases)
    if (phase.name == "verify" || phase.name == "collect") return phase.at;
  return std::nullopt;
}

std::vector<StartSkew> start_skews(const RunFacts& facts) {
  std::map<int, std::vector<const FaultFacts*>> steps;
  for (const FaultFacts& fault : facts.faults)
    if (fault.step && fault.begun_from && fault.begun_until) steps[*fault.step].push_back(&fault);
  std::vector<StartSkew> skews;
  for (const auto& [step, targets] : steps) {
    if (targets.size() < 2) continue;
    StartSkew skew;
    skew.step = step;
    skew.fault = targets.front()->fault;
    skew.by_nodes = true;
    std::optional<TimeNs> least;
    std::optional<TimeNs> most;
    for (const FaultFacts* target : targets) {
      skew.nodes.push_back(target->node);
      skew.by_nodes = skew.by_nodes && target->begun_by_node;
      for (const FaultFacts* other : targets) {
        if (other == target) continue;
        least = std::max(least.value_or(0), *target->begun_from - *other->begun_until);
        most = std::max(most.value_or(0), *target->begun_until - *other->begun_from);
      }
    }
    skew.skew_ns = *least + (*most - *least) / 2;
    skew.uncertainty_ns = *most - skew.skew_ns;
    skews.push_back(std::move(skew));
  }
  return skews;
}

}  // namespace ernstfall
