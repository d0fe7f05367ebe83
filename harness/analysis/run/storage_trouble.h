// storage_trouble: whether a node lost its quorum while it was Primary, and whether a volume still
// refuses writes after the run; and the sentences that a report begins with because of it.
#pragma once

#include "harness/analysis/run/run_report.h"
#include "harness/analysis/verdict/drbd_timeline.h"
#include "harness/analysis/verdict/run_facts.h"

namespace ernstfall {

StorageTrouble storage_trouble(const History& history, const RunFacts& facts,
                               const DrbdTimeline& drbd);
// Empty when there was none.
Text storage_story(const StorageTrouble& trouble);

}  // namespace ernstfall
