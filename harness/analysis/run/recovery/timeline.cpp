// timeline: where the time went, from events that prove each step.
#include "harness/analysis/run/recovery/timeline.h"

#include <algorithm>

#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

std::vector<FoundStep> seek_steps(StepSearch& search, const RunPart& within) {
  std::vector<FoundStep> steps;
  for (const StepType* type : step::kAll) {
    if (type->find == nullptr) continue;
    FoundStep& found = steps.emplace_back(type->find(search));
    found.step = type;
    if (found.milestone && within.has(found.milestone->at))
      search.before.push_back(*found.milestone);
  }
  return steps;
}

bool may_be_swapped(const Milestone& a, const Milestone& b) {
  return a.lower < b.upper && b.lower < a.upper;
}

std::vector<FoundStep> with_unordered(std::vector<FoundStep> steps) {
  for (FoundStep& one : steps)
    for (const FoundStep& other : steps)
      if (&other != &one && one.milestone && other.milestone &&
          may_be_swapped(*one.milestone, *other.milestone))
        one.unordered_with.push_back(other.step);
  return steps;
}

// In order of time.
std::vector<Milestone> milestones_of(const StepSearch& search) {
  std::vector<Milestone> milestones;
  for (const StepType* type : step::kAll)
    if (type->happened != nullptr)
      for (Milestone& milestone : type->happened(search))
        milestones.push_back(std::move(milestone));
  for (const Milestone& milestone : search.before)
    if (milestone.step != &step::kEffect) milestones.push_back(milestone);
  std::ranges::stable_sort(milestones, {}, &Milestone::at);
  return milestones;
}

// Something noticed the fault, but users were waiting for a later step: for a person, for the volume
// to move, or because no other pod was started.
bool is_beside(const std::vector<PhaseSpan>& phases, const PhaseSpan& phase) {
  const auto comes_later = [&](const StepType& step) {
    return std::ranges::any_of(phases, [&](const PhaseSpan& later) {
      return later.begin >= phase.end && later.until == &step;
    });
  };
  if (phase.until == &step::kDrbd)
    return comes_later(step::kOperatorBegins) && comes_later(step::kPromoted);
  if (phase.until != &step::kKubernetes && phase.until != &step::kEvicted) return false;
  const auto is_forced = [](const PhaseSpan& one) { return one.proof.id == Msg::proof_pod_forced; };
  const bool is_pod_replaced = comes_later(step::kEvicted) || comes_later(step::kScheduled);
  if (phase.until == &step::kKubernetes &&
      (!is_pod_replaced || std::ranges::any_of(phases, is_forced)))
    return true;
  return comes_later(step::kPromoted) || comes_later(step::kMounted) ||
         !comes_later(step::kStarted);
}

// Only the outage counts: users no longer wait once the service answers again.
void name_largest(Timeline& timeline) {
  const auto& phases = timeline.phases;
  const auto answered = std::ranges::find(phases, &step::kAnswers, &PhaseSpan::until);
  const auto end = answered == phases.end() ? phases.end() : std::next(answered);
  const auto counts = [](const PhaseSpan& phase) {
    return phase.until != &step::kBaseline && phase.until != &step::kStable;
  };
  std::vector<PhaseSpan> waits;  // one after the other
  for (auto it = phases.begin(); it != end; ++it) {
    if (!counts(*it)) continue;
    PhaseSpan wait = *it;
    if (!waits.empty() && waits.back().beside) {
      wait.begin = waits.back().begin;
      wait.lower_ns += waits.back().lower_ns;
      wait.upper_ns += waits.back().upper_ns;
      waits.pop_back();
    }
    waits.push_back(std::move(wait));
  }
  const auto largest = std::ranges::max_element(waits, [](const PhaseSpan& a, const PhaseSpan& b) {
    return a.end - a.begin < b.end - b.begin;
  });
  if (largest == waits.end()) return;
  timeline.recovery.largest = largest->until;
  timeline.recovery.largest_governed_by = largest->governed_by;
  for (auto it = waits.begin(); it != waits.end(); ++it)
    if (it != largest && it->upper_ns > largest->lower_ns)
      timeline.recovery.or_largest.push_back(it->until);
}

void add_baseline(Timeline& timeline, const RunFacts& facts, const Milestone& effect) {
  TimeNs begin = effect.at;
  for (const PhaseFact& phase : facts.phases)
    if (phase.name == "baseline") begin = std::min(begin, phase.at);
  if (begin < effect.at)
    timeline.phases.push_back({.until = &step::kBaseline,
                               .begin = begin,
                               .end = effect.at,
                               .proof = Msg::proof_takes_effect,
                               .lower_ns = effect.lower - begin,
                               .upper_ns = effect.upper - begin});
}

// No setting shortens the wait for a step that the fault holds up until its undo.
bool mostly_waits_for_undo(const RecoveryInput& run, const Milestone& milestone, TimeNs begin) {
  const bool needs_undo =
      milestone.step == &step::kRedundant ||
      (milestone.step == &step::kScheduled && run.rto.recovered_by == RecoveredBy::undo);
  return needs_undo && std::ranges::any_of(run.facts.faults, [&](const FaultFacts& fault) {
           const TimeNs undo = fault.undo_begin_at.value_or(begin);
           return fault.node_fate != NodeFate::restarts && undo < milestone.at &&
                  undo - begin > milestone.at - undo;
         });
}

Text what_governs(const RecoveryInput& run, const Milestone& milestone, TimeNs begin) {
  if (mostly_waits_for_undo(run, milestone, begin)) return Msg::gov_fault;
  if (!milestone.governed_by.empty() || milestone.step->governed_by == nullptr)
    return milestone.governed_by;
  return milestone.step->governed_by(run);
}

void add_phases(Timeline& timeline, const StepSearch& search, Milestone last, TimeNs until) {
  const RecoveryInput& input = search.run;
  for (const Milestone& milestone : milestones_of(search)) {
    if (milestone.at < last.at || milestone.at > until) continue;
    timeline.phases.push_back(
        {.until = milestone.step,
         .begin = last.at,
         .end = milestone.at,
         .proof = milestone.proof,
         .lower_ns = std::max<TimeNs>(0, milestone.lower - last.upper),
         .upper_ns = std::max<TimeNs>(0, milestone.upper - last.lower),
         .unordered = last.step != &step::kEffect && may_be_swapped(last, milestone),
         .governed_by = what_governs(input, milestone, last.at)});
    last = milestone;
  }
  // Whatever happened before the test stepped in did not bring users back.
  for (PhaseSpan& phase : timeline.phases)
    phase.beside = is_beside(timeline.phases, phase) || phase.end < input.rto.ended_by_test_at;
  name_largest(timeline);
}

}  // namespace

const Milestone* StepSearch::found(const StepType& step) const {
  return find_by(before, &Milestone::step, &step);
}

const Milestone* RecoverySteps::seen(const StepType& step) const {
  const FoundStep* found = find_by(boundaries, &FoundStep::step, &step);
  return found != nullptr && found->milestone ? &*found->milestone : nullptr;
}

Timeline timeline_of(const RecoveryInput& input) {
  Timeline timeline;
  const auto effect = effect_of(input.facts);
  if (!effect) return timeline;
  add_baseline(timeline, input.facts, *effect);
  StepSearch search{input, effect->lower};
  timeline.recovery.boundaries = with_unordered(seek_steps(search, {-kForever, kForever}));
  add_phases(timeline, search, *effect, input.facts.first_restore_at().value_or(kForever));
  return timeline;
}

Timeline timeline_of_outage(const RecoveryInput& input) {
  Timeline timeline;
  if (!input.rto.outage) return timeline;
  const Outage& outage = *input.rto.outage;
  const RunPart within{outage.began_after, outage.ended_by.value_or(kForever)};
  StepSearch search{input, within.from};
  std::vector<FoundStep> sought = seek_steps(search, within);
  std::erase_if(sought,
                [&search](const FoundStep& one) { return search.found(*one.step) == nullptr; });
  timeline.recovery.boundaries = with_unordered(sought);
  add_phases(timeline, search, {&step::kEffect, within.from, within.from, within.from},
             within.until);
  return timeline;
}

}  // namespace ernstfall
