// test_limits: which of a run's times the test itself has ended.
#pragma once

#include <optional>

#include "probes/checks/run_facts.h"

namespace ernstfall {

// Their controller replaces them, whenever the undo comes.
bool only_kills_pods(const FaultFacts& fault);

// The last moment between the two at which Ernstfall began an undo or a repair. A restart of a node or
// pod does not count: its undo changes nothing.
std::optional<TimeNs> test_stepped_in(const RunFacts& facts, TimeNs after, TimeNs before);

}  // namespace ernstfall
