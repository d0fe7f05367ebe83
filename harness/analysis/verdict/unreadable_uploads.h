// unreadable_uploads: the times in which the service acknowledged uploads, and none could be read.
#pragma once

#include <vector>

#include "harness/foundation/history/history.h"

namespace ernstfall {

// It began in [after, from], and ended in [until, by].
struct UnreadableStretch {
  TimeNs after = 0;
  TimeNs from = 0;
  TimeNs until = 0;
  TimeNs by = 0;
};

// By the run's upload trials, and by the ledger for the time after the last of them.
std::vector<UnreadableStretch> unreadable_stretches(const History& history);

// Turns the probes' acknowledged uploads of those times into failed ones. Where a stretch may have
// begun or ended, they are no evidence.
void discount_unreadable_uploads(History& history);
// Whether that has made the sample a failed one.
bool is_unreadable_upload(const Sample& sample);

}  // namespace ernstfall
