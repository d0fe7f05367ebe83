// sweep: which length of a fault to try next. Pure.
//
// Harm does not grow steadily with length: it lies where a fault ends between two timeouts, and may be
// a race that one try in three loses. So nothing is bisected.
//
//   1. survey   both ends, and a length just past each of the cluster's timeouts, shortest first
//   2. repeat   the rest of the tries: near the timeouts, or where nodes begin to be reset. Those come
//               as soon as one is, since a sweep ends when it has found a trap
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// A time after which some part of the cluster acts on a silence.
struct ClusterTimeout {
  std::string name;  // of its settings: "Corosync token + consensus"
  Nanos after{};
  bool resets = false;  // what it ends in is the reset of a node
};

struct SweepTry {
  Nanos length{};
  bool caused_reset = false;
};

// `step` has a sweep. The same seed and the same tries give the same length, in tenths of a second.
Nanos next_length(const FaultStep& step, const std::vector<ClusterTimeout>& timeouts,
                  const std::vector<SweepTry>& tried, std::uint64_t seed);

}  // namespace ernstfall
