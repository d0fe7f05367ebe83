// timeline: the phases of a run on its one axis.
#pragma once

#include "harness/analysis/run/recovery/steps.h"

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

}  // namespace ernstfall
