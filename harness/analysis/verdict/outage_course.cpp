// outage_course: compares an outage's bounds with the moments of faults, undos, steps and resyncs.
#include "harness/analysis/verdict/outage_course.h"

#include <utility>

namespace ernstfall {
namespace outage_course {
namespace {

// An outage that lasts into the next fault is judged with that.
bool is_of_sweeps_failback(const Outage& outage, const RunFacts& facts) {
  return facts.is_between_steps(outage.first_bad->ended) && outage.ended_by &&
         std::ranges::none_of(facts.faults, [&](const FaultFacts& fault) {
           return fault.effect_at > outage.first_bad->ended && fault.effect_at < outage.ended_by;
         });
}

// Of the restore steps that follow one another without a fault in between, the first.
TimeNs start_of_failback(const RunFacts& facts, TimeNs by) {
  TimeNs last_fault = 0;
  for (const FaultFacts& fault : facts.faults)
    if (fault.effect_at && *fault.effect_at <= by)
      last_fault = std::max(last_fault, *fault.effect_at);
  for (const OperatorFacts& step : facts.operator_steps)
    if (step.restore && step.begin >= last_fault) return step.begin;
  return by;
}

std::optional<TimeNs> effect_of(const FaultFacts& fault, const RunFacts& facts) {
  if (fault.effect_at || fault.skipped) return fault.effect_at;
  // Only a run without any confirmed fault counts from one that was merely tried.
  const auto tried = fault.intended_at ? fault.intended_at : fault.applied_at;
  return tried == facts.effect_at() ? tried : std::nullopt;
}

// Of the faults that had begun, the latest that was still in effect, or else the latest of all.
const FaultFacts* fault_before(const Outage& outage, const RunFacts& facts) {
  const auto rank = [&](const FaultFacts& fault) {
    return std::pair(fault.undo_begin_at.value_or(kForever) > outage.began_by,
                     effect_of(fault, facts));
  };
  const FaultFacts* latest = nullptr;
  for (const FaultFacts& fault : facts.faults)
    if (effect_of(fault, facts).value_or(kForever) <= outage.first_bad->ended &&
        (latest == nullptr || rank(fault) > rank(*latest)))
      latest = &fault;
  return latest;
}

// A fault that is undone at once may have ended between two requests, and is still the cause.
bool began_after_undo(const Outage& outage, const FaultFacts& fault) {
  const TimeNs undo_at = fault.undo_begin_at.value_or(kForever);
  return undo_at <= outage.began_by && outage.began_after >= fault.confirmed_at.value_or(undo_at);
}

// Only the span in which the node went down is known, so a fault that is in effect comes first.
bool follows_lost_node(const Outage& outage, const RunFacts& facts) {
  const auto may_explain = [&outage](const FaultFacts& fault) {
    return !fault.traits.has(FaultTrait::rehearsal) && fault.intended_at <= outage.began_by &&
           fault.undo_begin_at.value_or(kForever) >= outage.began_after;
  };
  const auto covers = [&outage](const LostNode& lost) {
    return lost.after <= outage.began_by && outage.began_after <= lost.by;
  };
  return std::ranges::any_of(facts.lost_nodes, covers) &&
         std::ranges::none_of(facts.faults, may_explain);
}

bool operator_was_at_work(const RunFacts& facts, TimeNs after, TimeNs before, bool restore) {
  return std::ranges::any_of(facts.operator_steps, [&](const OperatorFacts& step) {
    return step.restore == restore && step.begin <= before && step.end.value_or(before) >= after;
  });
}

}  // namespace
}  // namespace outage_course

bool after_recovery(const Outage& outage, const RunFacts& facts) {
  return outage_course::is_of_sweeps_failback(outage, facts) ||
         outage.began_by >= facts.first_restore_at().value_or(kForever) ||
         outage.began_by >= facts.judged_until().value_or(kForever);
}

void OutageCourses::take_next(OutageFigures& figures, const Outage& outage) {
  take_origin(figures, outage);
  take_end(figures, outage);
}

void OutageCourses::take_origin(OutageFigures& figures, const Outage& outage) {
  using namespace outage_course;
  const auto follows = [&figures](OutageOrigin what, TimeNs at) {
    figures.followed = what;
    figures.followed_at = at;
  };
  figures.is_judged = !after_recovery(outage, facts_);
  if (follows_lost_node(outage, facts_))
    return follows(OutageOrigin::node_lost, outage.began_after);
  if (const auto inspects = facts_.judged_until(); inspects && outage.began_by >= *inspects)
    return follows(OutageOrigin::own_load, *inspects);
  if (!figures.is_judged)
    return follows(OutageOrigin::failback, start_of_failback(facts_, outage.first_bad->ended));
  const FaultFacts* const fault = fault_before(outage, facts_);
  if (fault == nullptr) {
    const bool is_loaded =
        scenario_.has_user_load() && outage.began_by >= facts_.baseline_until.value_or(kForever);
    return is_loaded ? follows(OutageOrigin::own_load, *facts_.baseline_until)
                     : follows(OutageOrigin::nothing, outage.began_after);
  }
  const bool is_undone = began_after_undo(outage, *fault);
  const bool is_second = std::exchange(had_outage_, fault) == fault;
  const bool is_over = is_undone || (is_second && ends_without_undo(*fault));
  if (const RunPart* resync = is_over ? resync_at_start_of(outage) : nullptr)
    return follows(OutageOrigin::resync, resync->from);
  if (is_undone && !ends_without_undo(*fault))
    return follows(OutageOrigin::undo, *fault->undo_begin_at);
  follows(OutageOrigin::fault, *effect_of(*fault, facts_));
}

void OutageCourses::take_end(OutageFigures& figures, const Outage& outage) const {
  const TimeNs end = outage.ended_by.value_or(kForever);
  const auto lasted_ms = [&](TimeNs until) {
    const TimeNs before_break = std::min(outage.longest_before_ns, until - outage.began_by);
    const TimeNs proven =
        std::max(before_break, until - outage.seen_again_at.value_or(outage.began_by));
    return std::min(figures.lower_ms.value_or(0), to_ms(proven));
  };
  if (const FaultFacts* undone = undone_between(facts_, outage.began_by, end)) {
    figures.undo_at = undone->undo_begin_at;
    figures.until_undo_ms = lasted_ms(*figures.undo_at);
  }
  if (!outage.ended_by) return;
  figures.ended_by_test_at = test_stepped_in(facts_, outage.began_by, end);
  if (figures.ended_by_test_at) figures.ended_by_test_ms = lasted_ms(*figures.ended_by_test_at);
  const bool by_operator = outage_course::operator_was_at_work(
      facts_, outage.began_after, end, figures.followed == OutageOrigin::failback);
  figures.recovered_by = repaired_between(facts_, outage.began_by, end) ? RecoveredBy::repair
                         : figures.undo_at                              ? RecoveredBy::undo
                         : by_operator ? RecoveredBy::operator_steps
                                       : RecoveredBy::itself;
}

const RunPart* OutageCourses::resync_at_start_of(const Outage& outage) {
  if (!resyncs_) resyncs_ = resync_parts(history_);
  const auto found = std::ranges::find_if(*resyncs_, [&outage](const RunPart& resync) {
    return resync.from <= outage.began_by && resync.until >= outage.first_bad->started;
  });
  return found == resyncs_->end() ? nullptr : &*found;
}

}  // namespace ernstfall
