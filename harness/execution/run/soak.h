// soak: faults drawn from a part of the catalogue, for a long time.
//
// The schedule follows from the seed, the scenario and the nodes of the cluster file alone; it can
// be printed before anything is touched. Its times count only the waits: in a real run arming,
// proof and undo add to them, and entries not started when time runs out are recorded as skipped.
#pragma once

#include <string>
#include <vector>

#include "harness/input/scenario/scenario.h"

namespace ernstfall {

struct SoakEntry {
  int number = 0;  // 1, 2, ... by `planned_at`
  int lane = 0;    // 0 to at_once - 1
  Nanos pause{};   // since the lane's last fault was undone
  Nanos planned_at{};
  FaultStep step;  // `on` names its nodes, except those resolved when it begins
};

// Errors as for parse_selector(); Errc::refused when nothing is left to draw from.
Result<std::vector<SoakEntry>> soak_schedule(const Soak& soak, const Cluster& cluster,
                                             std::uint64_t seed);

// Whether a planning error means the entry cannot be injected on its nodes now, and is skipped. Any
// other error (an unresponsive node) is an error of the run.
bool is_skip(const Error& error);

// "#3   +02:10  net.loss on prod, held for 12 s": one line.
std::string describe_entry(const SoakEntry& entry);

}  // namespace ernstfall
