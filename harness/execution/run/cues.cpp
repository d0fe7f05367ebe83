// cues: a step that has waited for its moment asks the guards again.
#include "harness/execution/run/cues.h"

#include "harness/execution/run/state/targets.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/stored.h"

namespace ernstfall {
namespace cues {
namespace {

// Both scaled.
constexpr Nanos kPrepareAhead = std::chrono::seconds(15);
constexpr Nanos kCheckAhead = std::chrono::seconds(1);

tl::unexpected<Error> stopped() {
  return fail(Errc::cancelled, "stopped before its time had come");
}

}  // namespace
}  // namespace cues

Cues::Cues(RunContext& run) : run_(run) {
  for (std::size_t step = 0; step < steps_.size(); ++step)
    if (follows_closely(step)) ++unprepared_;
}

bool Cues::follows_closely(std::size_t step) const {
  return step != leader_ && steps_[step].at &&
         times_[step].begin <= run_.cluster.scaled(cues::kPrepareAhead);
}

bool Cues::wait_for(const std::stop_token& stop, const Condition::Done& done) {
  Condition::Lock lock(mutex_);
  return changed_.wait(lock, stop, done) && !stop.stop_requested();
}

void Cues::change(const std::function<void()>& what) {
  const std::lock_guard lock(mutex_);
  what();
  changed_.notify_all();
}

bool Cues::wait_to_prepare(std::size_t step, const std::stop_token& stop) {
  if (step == leader_) return sleep_until(Deadline::after(steps_[step].at.value_or(Nanos())), stop);
  if (follows_closely(step)) return wait_for(stop, [this] { return leader_is_prepared_; });
  if (!wait_for(stop, [this] { return origin_.has_value(); })) return false;
  const Nanos after = times_[step].begin - run_.cluster.scaled(cues::kPrepareAhead);
  return sleep_until(Deadline::at(origin_.value_or(steady_now()) + after), stop);
}

StepRole Cues::role_of(std::size_t step) {
  StepRole role{.is_attended = step == attended_step(run_.scenario, run_.cluster)};
  if (step == leader_) {
    role.wait_for_cue = std::bind_front(&Cues::lead, this);
    role.on_apply = [this] { change([this] { origin_ = steady_now(); }); };
  } else if (steps_[step].at) {
    role.wait_for_cue = std::bind_front(&Cues::follow, this, step);
  }
  return role;
}

Status Cues::check_again(const PlannedStep& planned, const std::stop_token& stop) {
  ERNSTFALL_TRY(const Argv targets,
                choose_targets(run_.nodes, planned.step, run_.options.seed, stop));
  if (targets != pluck(planned.plans, &FaultPlan::node))
    return fail_with(Errc::refused, Text(Msg::rec_target_moved, {planned.step.on}));
  return check_guards_now(run_, planned, stop);
}

Status Cues::lead(const PlannedStep& planned, const std::stop_token& stop) {
  const bool has_followers = unprepared_ > 0;
  change([this] { leader_is_prepared_ = true; });
  if (!has_followers) return {};
  if (!wait_for(stop, [this] { return unprepared_ == 0; })) return cues::stopped();
  return check_again(planned, stop);
}

Status Cues::follow(std::size_t step, const PlannedStep& planned, const std::stop_token& stop) {
  const Nanos ahead = run_.cluster.scaled(cues::kCheckAhead);
  const Deadline is_stale = Deadline::after(2 * ahead);
  if (follows_closely(step)) change([this] { --unprepared_; });
  if (!wait_for(stop, [this] { return origin_.has_value(); })) return cues::stopped();
  const SteadyTime moment = origin_.value_or(steady_now()) + times_[step].begin;
  if (!sleep_until(Deadline::at(moment - ahead), stop)) return cues::stopped();
  if (is_stale.expired()) ERNSTFALL_CHECK(check_again(planned, stop));
  if (!sleep_until(Deadline::at(moment), stop)) return cues::stopped();
  // Users need not be cut off for a test that has already gone wrong.
  const Nanos late = steady_now() - moment;
  if (late <= leeway_of(planned.step, run_.cluster)) return {};
  return fail_with(Errc::timeout, Text(Msg::rec_too_late, {duration_value(late)}));
}

}  // namespace ernstfall
