// split_brain: whether DRBD said that two nodes wrote apart from each other, and why it gave up other connections. A
// connection that stays StandAlone is no split brain by itself: nodes whose settings differ end so, and a Primary that had
// lost its quorum does so by design.
#pragma once

#include <string>
#include <vector>

#include "harness/cluster/cluster.h"
#include "harness/scenario/scenario.h"
#include "probes/checks/check.h"
#include "probes/checks/drbd_timeline.h"

namespace ernstfall {

// A disconnect that the run did not request and that DRBD did not report as a split brain.
struct LeftAlone {
  std::string node;
  std::string peer;
  TimeNs since = 0;
  TimeNs until = 0;
  bool at_end = false;      // the two never reconnected
  bool heard = false;       // the kernel of one of the two told how it came to that:
  std::string reason = {};  // "incompatible after-sb-0pri settings"; empty: it was told to

  Text text() const;  // one sentence
};

struct SplitBrainSigns {
  // Calls to DRBD's split-brain helpers, and kernel messages. An empty list only covers the time in
  // which nodes were reporting.
  std::vector<Evidence> signs;
  std::vector<LeftAlone> left_alone;

  // DRBD did not call it a split brain, and would have been heard.
  bool none() const;
};
SplitBrainSigns split_brain_signs(const CheckContext& context, const RunFacts& facts,
                                  const DrbdTimeline& timeline);

}  // namespace ernstfall
