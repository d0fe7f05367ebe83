// run_parts: which part of a run was before the fault, during it, and after it.
#pragma once

#include <vector>

#include "probes/checks/run_facts.h"

namespace ernstfall {

// Fewer answers than this say nothing about a part.
constexpr std::size_t kFewestAnswers = 10;

struct RunPart {
  TimeNs from = 0;
  TimeNs until = 0;

  bool has(TimeNs at) const { return at >= from && at <= until; }
};

// The steady state, for a probe that asks every `period_ns`. What came before it had to hold (first
// connections, a cluster still settling) is not in it, nor is the time after it, in which nodes are
// busy with the making of the fault.
RunPart baseline_part(const RunFacts& facts, Nanos baseline, TimeNs period_ns);
// For each confirmed fault: from its confirmation to the start of its undo. On a busy node the undo
// can outlast the hold, with the fault already gone for most of that time.
std::vector<RunPart> fault_parts(const RunFacts& facts);
// Until when the service answered its users: then come the owner's way back, or our looks at every
// node, which keep them busy.
TimeNs recovery_until(const RunFacts& facts);

}  // namespace ernstfall
