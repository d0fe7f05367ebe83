// gaps: single points of failure, and what would close the gap to the next class. Internal
// to the assessment.
#pragma once

#include "harness/analysis/assess/rules.h"

namespace ernstfall {

void find_single_points(Assessment& assessment, const Cluster& cluster);
void find_gaps(Assessment& assessment, const Cluster& cluster, const Rows& runs);
// After find_gaps().
void find_best_changes(Assessment& assessment);

}  // namespace ernstfall
