// journals: counts reboots, crashes and drops of the standby's line in the nodes' journals.
#pragma once

#include <filesystem>

#include "harness/analysis/run/run_report.h"
#include "harness/execution/inject/executor.h"

namespace ernstfall {

// Pure. `said` is what journals.sh printed on each node. What `runs` caused is not counted.
std::vector<JournalCount> count_in_journals(const Cluster& cluster,
                                            const std::map<std::string, std::string>& said,
                                            const std::vector<RunSummary>& runs);
// A node that does not answer has no counts.
std::vector<JournalCount> ask_journals(const NodeSet& nodes, const std::vector<RunSummary>& runs,
                                       const std::stop_token& stop);

}  // namespace ernstfall
