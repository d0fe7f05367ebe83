// outage_story: how the fault's own outage ended, and where its time went, in sentences.
#pragma once

#include "harness/analysis/run/run_report.h"

namespace ernstfall {

// For a run whose faults were all confirmed, and that is neither a soak nor a series.
Text outage_story(const RunReport& report, const RunFacts& facts, const Cluster& cluster);

}  // namespace ernstfall
