// emergency: the page for the drawer. It has to serve without the cluster and without Ernstfall.
#pragma once

#include "harness/analysis/check/lint.h"
#include "harness/analysis/table/summary.h"
#include "reports/document.h"

namespace ernstfall {

// `runs`: the oldest first.
Document emergency_page(const Cluster& cluster, const LintReport& check,
                        const std::vector<RunSummary>& runs, const std::string& now_utc);

}  // namespace ernstfall
