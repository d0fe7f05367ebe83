// run_parts: the stretches of a run: before the fault, during it, resyncs, and what the test ended.
#pragma once

#include <vector>

#include "harness/analysis/verdict/run_facts.h"

namespace ernstfall {

struct RunPart {
  TimeNs from = 0;
  TimeNs until = 0;

  bool has(TimeNs at) const { return at >= from && at <= until; }
  TextValue words() const;  // "from 3.0 s to 4.5 s"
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

// One for each node that reported a resync, and of every resource, since they share the link. It
// lasts for ever if it was not seen to end.
std::vector<RunPart> resync_parts(const History& history);

// Whether the fault is over without its undo, as the restart of a node or a pod is.
bool ends_without_undo(const FaultFacts& fault);

// The fault whose undo was the last to begin between the two moments; null if none did. An undo
// that changes nothing does not count.
const FaultFacts* undone_between(const RunFacts& facts, TimeNs after, TimeNs before);

// When the first repair step began that was at work between the two moments.
std::optional<TimeNs> repaired_between(const RunFacts& facts, TimeNs after, TimeNs before);

// The start of the repair between the two moments or, without one, of the undo.
std::optional<TimeNs> test_stepped_in(const RunFacts& facts, TimeNs after, TimeNs before);

}  // namespace ernstfall
