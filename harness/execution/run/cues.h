// cues: lets the steps with an `at` begin on time. Preparing a step takes seconds, so each is prepared
// ahead and then waits for its moment. The leading step waits for those that follow it closely.
#pragma once

#include "harness/execution/run/phases.h"
#include "harness/execution/suite/timetable.h"

namespace ernstfall {

class Cues {
 public:
  explicit Cues(RunContext& run);

  // Waits until it is time to prepare that step. False: the run has ended.
  bool wait_to_prepare(std::size_t step, const std::stop_token& stop);
  StepRole role_of(std::size_t step);

 private:
  bool follows_closely(std::size_t step) const;
  Status lead(const PlannedStep& planned, const std::stop_token& stop);
  Status follow(std::size_t step, const PlannedStep& planned, const std::stop_token& stop);
  Status check_again(const PlannedStep& planned, const std::stop_token& stop);
  bool wait_for(const std::stop_token& stop, const Condition::Done& done);
  void change(const std::function<void()>& what);

  RunContext& run_;
  const std::vector<FaultStep>& steps_ = run_.scenario.faults;
  const std::vector<WrittenTime> times_ = written_times(steps_);
  const std::size_t leader_ = leading_step(steps_);
  Mutex mutex_;
  Condition changed_;
  bool leader_is_prepared_ = false;
  int unprepared_ = 0;  // of those that follow closely
  std::optional<SteadyTime> origin_;
};

}  // namespace ernstfall
