// test_limits: which of a run's times the test itself has ended.
#pragma once

#include <optional>

#include "harness/analysis/verdict/run_facts.h"

namespace ernstfall {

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
