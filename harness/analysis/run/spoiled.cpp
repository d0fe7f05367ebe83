// spoiled: why a run whose faults all took effect is still not the test that its scenario describes.
#include <algorithm>
#include <numeric>

#include "harness/analysis/run/stages.h"
#include "harness/execution/suite/timetable.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace spoiled_run {
namespace {

TimeNs applied_at(const FaultFacts& fault) {
  return fault.begun_from.value_or(fault.effect_at.value_or(0));
}

// For each step of the scenario, the first target of its first time; null if it was not taken. The
// history does not name the step, so like ones are matched in the order in which they are due.
std::vector<const FaultFacts*> faults_of_steps(const CheckContext& run,
                                               const std::vector<WrittenTime>& times) {
  const std::vector<FaultStep>& steps = run.scenario.faults;
  std::vector<const FaultFacts*> left;
  for (const FaultFacts& fault : run.facts.faults)
    if (fault.effect_at) left.push_back(&fault);
  std::ranges::stable_sort(left, {}, [](const FaultFacts* one) { return applied_at(*one); });
  std::vector<std::size_t> order(steps.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_sort(order, {}, [&times](std::size_t i) { return times[i].begin; });
  std::vector<const FaultFacts*> found(steps.size());
  for (const std::size_t i : order) {
    const Argv nodes = resolve_targets(steps[i].on, run.cluster).value_or(Argv());
    const auto is_like = [&](const FaultFacts* one) {
      return one->fault == steps[i].fault && contains(nodes, one->node);
    };
    for (int round = 0; round < steps[i].repeat; ++round) {
      const auto first = std::ranges::find_if(left, is_like);
      if (first == left.end()) break;
      const FaultFacts* const taken = *first;
      if (round == 0) found[i] = taken;
      std::erase_if(left, [taken](const FaultFacts* one) {
        return one == taken || (one->step && one->step == taken->step);
      });
    }
  }
  return found;
}

TextValue name_of_fault(const FaultFacts& fault) {
  return inner({Msg::proof_fault, {fault.fault, fault.node}});
}

Text missed_timetable(const CheckContext& run) {
  const std::vector<FaultStep>& steps = run.scenario.faults;
  if (steps.size() < 2) return {};
  const std::vector<WrittenTime> times = written_times(steps);
  const std::vector<const FaultFacts*> faults = faults_of_steps(run, times);
  const FaultFacts* const leader = faults[leading_step(steps)];
  Text missed;
  for (std::size_t i = 0; i < steps.size() && leader != nullptr; ++i) {
    const FaultFacts* const fault = faults[i];
    if (fault == nullptr || !times[i].is_exact || fault == leader) continue;
    const Nanos after(fault->effect_at.value_or(0) - applied_at(*leader));
    if (std::chrono::abs(after - times[i].begin) > leeway_of(steps[i], run.cluster))
      missed = clauses(missed, {Msg::spoiled_time,
                                {name_of_fault(*fault), duration_value(std::max(after, Nanos())),
                                 duration_value(times[i].begin)}});
    for (std::size_t j = 0; j < steps.size(); ++j)
      if (j != i && faults[j] != nullptr && times[j].is_exact && times[j].overlaps(times[i]) &&
          faults[j]->undo_begin_at.value_or(kForever) <= applied_at(*fault))
        missed = clauses(
            missed, {Msg::spoiled_overlap, {name_of_fault(*faults[j]), name_of_fault(*fault)}});
  }
  return missed;
}

}  // namespace
}  // namespace spoiled_run

Text why_spoiled(const CheckContext& run) {
  Text why;
  for (const LostNode& lost : run.facts.lost_nodes) why = clauses(why, lost.what);
  return why.empty() ? spoiled_run::missed_timetable(run) : why;
}

}  // namespace ernstfall
