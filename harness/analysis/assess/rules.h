// rules: what one run shows about one rule. Internal to the assessment.
#pragma once

#include "harness/analysis/assess/assessment.h"

namespace ernstfall {

// Node label in the cluster file: "false" means the cluster cannot cut its power.
inline constexpr const char* kFenceableLabel = "fenceable";

// The rules that every run can break: invariants and loss. `title` is what the run did.
bool is_safety_rule(AssessRule rule);
RunFinding judge_safety(AssessRule rule, const Row& run, const Text& title);
// The recovery rules, for a run of a single fault.
RunFinding judge_recovery(AssessRule rule, const Row& run, const Text& title,
                          const AssessSettings& settings);
// Has a power control, and nothing says that the cluster cannot use it.
bool can_be_fenced(const Node& node);
// Not about faults, but about nodes. `counted`: the runs that count.
// `readable`: also the runs that do not count.
RuleResult judge_fencing(const Rows& counted, const Rows& readable, const Cluster& cluster);

// How long the first fault lasted, without the time that its undo took.
double held_ms(const RunRow& run);

}  // namespace ernstfall
