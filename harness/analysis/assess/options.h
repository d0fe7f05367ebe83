// options: the ways to close a gap, each with what it costs. Internal to the assessment.
#pragma once

#include "harness/analysis/assess/assessment.h"

namespace ernstfall {

// For a recovery rule that a need did not meet. The step with Pacemaker refuses DRBD 9.
std::vector<GapOption> options_for(AssessRule rule, const FaultNeed& need, const Cluster& cluster,
                                   bool drbd_nine);
// For a node with data that nothing keeps from writing.
std::vector<GapOption> fencing_options(const Node& node, const Cluster& cluster, bool quorum_on,
                                       bool drbd_nine);
// For a rule about the data that was not met.
std::vector<GapOption> data_options(AssessRule rule, const Cluster& cluster);

// Deduplicated, in order of first mention.
void add_options(std::vector<GapOption>& to, const std::vector<GapOption>& more);

}  // namespace ernstfall
