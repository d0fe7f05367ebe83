// files_at_risk: names the real files that a fault without protection may have damaged.
#pragma once

#include <set>
#include <stop_token>
#include <string>
#include <vector>

#include "harness/foundation/core/clock.h"
#include "harness/foundation/lang/text.h"

namespace ernstfall {

struct RunContext;

// Of one node. The volume is searched before the fault, because a file may vanish, and after it.
struct FilesAtRisk {
  std::set<std::string> paths;
  std::int64_t node_time_s = 0;  // when it was first searched
  SteadyTime searched_at = {};
  std::vector<SteadyTime> cuts;
  Text problem;
};

void note_files_at_risk(RunContext& run, const std::string& node, const std::stop_token& stop);
// Once the volume is back: writes RUN/files-at-risk.txt, and the first names into the history.
void record_files_at_risk(RunContext& run);

}  // namespace ernstfall
