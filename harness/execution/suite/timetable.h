// timetable: when the steps of a scenario are meant to be in effect, and to which of them the
// operator reacts. Pure; a run keeps to it, and its report is held against it.
#pragma once

#include <vector>

#include "harness/foundation/history/fault_traits.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// Counted from the moment at which the leading step is applied. Of a step that repeats, its first time.
struct WrittenTime {
  Nanos begin{};
  Nanos end{};
  bool is_exact = false;  // otherwise it follows a step, whose undo takes an unknown time

  bool overlaps(const WrittenTime& other) const { return begin < other.end && other.begin < end; }
};
std::vector<WrittenTime> written_times(const std::vector<FaultStep>& steps);
// The first step without `at`, or else the one with the least.
std::size_t leading_step(const std::vector<FaultStep>& steps);
// By how much a step may miss its `at`.
Nanos leeway_of(const FaultStep& step, const Cluster& cluster);

// The one that `reacts_to` names, or else the first that takes the service away.
std::size_t attended_step(const Scenario& scenario, const Cluster& cluster);

}  // namespace ernstfall
