// gather: asks every node at once, once, and changes nothing.
#pragma once

#include <stop_token>

#include "harness/analysis/check/facts.h"
#include "harness/analysis/check/lint.h"
#include "harness/execution/inject/executor.h"
#include "harness/foundation/core/clock.h"

namespace ernstfall {

// Runs a separate program per family of facts, so that a slow one does not block the others.
// Anything missing at the deadline is unknown.
LintFacts gather_facts(const NodeSet& nodes, Deadline deadline, const std::stop_token& stop,
                       const UpgradeTarget& target = {});
// Only those of the machines and of DRBD, which decide about their next boot.
LintFacts gather_node_facts(const NodeSet& nodes, const std::stop_token& stop);

// Gathers, for seconds, and judges. "May this cluster be touched now?", for a night or an upgrade:
//   check_cluster_now(nodes, {.for_upgrade = true}, stop).verdict() == passed
// Else the report says why not, or what is not known.
LintReport check_cluster_now(const NodeSet& nodes, const LintChoice& choice,
                             const std::stop_token& stop);

}  // namespace ernstfall
