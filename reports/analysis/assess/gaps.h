// gaps: single points of failure, and what would close the gap to the next class. Internal
// to the assessment.
#pragma once

#include "reports/analysis/assess/rules.h"
#include "reports/analysis/run/protocol_advice.h"

namespace ernstfall {

void find_single_points(Assessment& assessment, const Cluster& cluster,
                        const std::vector<std::vector<const AssessedRun*>>& runs_of_need);
// `protocols`: those recorded where acknowledged data was lost.
void find_gaps(Assessment& assessment, const Cluster& cluster,
               const std::vector<EarlyProtocol>& protocols);

}  // namespace ernstfall
