// advice: what would improve a run's result, and which nodes that concerns.
#pragma once

#include "harness/analysis/run/run_report.h"

namespace ernstfall {

Text victim_text(const RunReport& report);
// The DRBD node with the other copy. Roles, if set, rule out diskless members.
std::string survivor_of(const RunReport& report, const Cluster& cluster);
// If the node keeps running, promoting another one does not help.
bool takes_node_away(const RunReport& report);
// A promotion of the other copy would have helped.
bool promotion_helps(const RunReport& report, const Cluster& cluster);

// The first step of the failover that failed; nullptr: none did.
const OperatorFacts* failed_runbook_step(const RunFacts& facts);
Text title_of(const Alternative& alternative);
// next_steps for a flat list, in which the alternative has to say that it is one.
std::vector<Text> steps_in_one_list(const RunReport& report);
void drop_advice(RunReport& report);
// Fills next_steps.
void suggest(RunReport& report, const RunFacts& facts, const Cluster& cluster,
             const Environment& settings);

}  // namespace ernstfall
