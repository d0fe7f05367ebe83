// nodes: gives each node's loss its figures, and the rules what those predict. Internal to the
// assessment.
#pragma once

#include "harness/analysis/assess/assessment.h"

namespace ernstfall {

// Needs `assessment.needs` and its rehearsal. A node that turns out to be a single point of failure
// gets a need, if its roles gave it none.
void cost_nodes(Assessment& assessment, const Cluster& cluster, const Rows& runs);
const NodeCost* cost_of_need(const Assessment& assessment, std::size_t need);  // nullptr: none

// A prediction can only miss a rule, and only stands where no run has answered.
std::optional<RunFinding> predicted_miss(AssessRule rule, std::size_t need,
                                         const Assessment& assessment);
std::optional<RunFinding> loss_on_copy(const Assessment& assessment);
// None: the Primary's power was cut often enough to rule out a loss. A real cut counts as one.
std::optional<RunFinding> too_few_cuts(const Assessment& assessment, const Rows& runs);
// Of the rules as they were judged: the losses and nodes that rule a class out, in plain words.
std::vector<Text> plain_reasons(const Assessment& assessment);

}  // namespace ernstfall
