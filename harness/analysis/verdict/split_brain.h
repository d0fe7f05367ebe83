// split_brain: whether DRBD reported that two nodes diverged, and why it dropped other connections.
// Staying StandAlone does not by itself mean split brain: mismatched settings cause it too, and a
// Primary that lost quorum does it by design.
#pragma once

#include "harness/analysis/verdict/check.h"

namespace ernstfall {

// A disconnect that the run did not request and that DRBD did not report as a split brain.
struct LeftAlone {
  std::string node;
  std::string peer;
  TimeNs since = 0;
  TimeNs until = 0;
  bool at_end = false;      // the two never reconnected
  bool heard = false;       // one of the two kernels logged the cause:
  std::string reason = {};  // "incompatible after-sb-0pri settings"; empty: on request

  Text text() const;  // one sentence
};

struct SplitBrainSigns {
  // Calls to DRBD's split-brain helpers, and kernel messages. An empty list only covers the time in
  // which nodes were reporting.
  std::vector<Evidence> signs;
  std::vector<LeftAlone> left_alone;

  // DRBD reported no split brain, and no report could be missed.
  bool none() const;
};
SplitBrainSigns split_brain_signs(const CheckContext& context);

}  // namespace ernstfall
