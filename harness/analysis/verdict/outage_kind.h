// outage_kind: tells a service that is down from one that is slow, and which requests it failed.
#pragma once

#include "harness/analysis/verdict/outage_figures.h"
#include "harness/analysis/verdict/probe_outages.h"

namespace ernstfall {

// Sets `kind`, `affected`, `sent` and `failed` for an outage that `own` saw.
// Needs to know what ended it.
void take_kind(OutageFigures& figures, const Outage& outage, const ProbeCourse& own,
               const std::vector<ProbeCourse>& all);

}  // namespace ernstfall
