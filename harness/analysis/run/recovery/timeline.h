// timeline: phases and marks of a run on its one axis.
#pragma once

#include <vector>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/analysis/run/run_report.h"
#include "harness/analysis/verdict/drbd_timeline.h"
#include "harness/analysis/verdict/node_time.h"
#include "harness/analysis/verdict/rto.h"
#include "harness/analysis/verdict/run_facts.h"

namespace ernstfall {

struct Timeline {
  // Contiguous spans from the baseline to the last milestone; each is named for what ended it.
  std::vector<PhaseSpan> phases;
  RecoverySteps recovery;
};

// From the fault until everything had recovered, with the steps of `input.rto`.
Timeline timeline_of(const RecoveryInput& input);
// Only from the start of `input.rto` to its end: for an outage that is not the run's main one.
Timeline timeline_of_outage(const RecoveryInput& input);

// In order of time. A lane holds at most kMaxMarksPerLane; one that flaps is cut, with a mark that
// says so.
constexpr std::size_t kMaxMarksPerLane = 60;
std::vector<TimelineMark> marks_of(const History& history, const RunFacts& facts,
                                   const DrbdTimeline& drbd);

}  // namespace ernstfall
