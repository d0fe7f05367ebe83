// run_parts: which part of a run was before the fault, during it, and after it.
#pragma once

#include <vector>

#include "harness/analysis/verdict/run_facts.h"

namespace ernstfall {

struct RunPart {
  TimeNs from = 0;
  TimeNs until = 0;

  bool has(TimeNs at) const { return at >= from && at <= until; }
};

// The steady state, for a probe with period `period_ns`. Excludes the warm-up (first connections, a
// cluster still settling) and the time afterwards, when nodes are busy setting up the fault.
RunPart baseline_part(const RunFacts& facts, Nanos baseline, TimeNs period_ns);
// For each confirmed fault: from its confirmation to the start of its undo. On a busy node the undo
// can outlast the hold, with the fault already gone for most of that time.
std::vector<RunPart> fault_parts(const RunFacts& facts);
// End of the period of normal service: after it, the runbook's failback or the final inspection
// keeps the nodes busy.
TimeNs recovery_until(const RunFacts& facts);

}  // namespace ernstfall
