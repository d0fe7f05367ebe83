// classify: the published rubric (docs/explanation/rubric.md), rule by rule, and what it means in
// words.
#pragma once

#include "harness/analysis/run/environment.h"
#include "harness/analysis/run/run_report.h"
#include "harness/analysis/verdict/run_facts.h"
#include "harness/input/cluster/cluster.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// From bad (0: unsafe, or not known) to good (3: ha).
int class_rank(ClusterClass value);
// Fill cluster_class and class_reasons, why, next_steps, not_measured of a report whose numbers,
// checks and phases are complete.
void classify(RunReport& report, const RunFacts& facts);
void explain(RunReport& report, const RunFacts& facts, const Cluster& cluster,
             const Scenario& scenario, const Environment& settings);

}  // namespace ernstfall
