// aftermath: what a run's page says about the state in which it left the cluster.
#pragma once

#include "harness/analysis/run/run_report.h"
#include "reports/document.h"

namespace ernstfall {

// An emergency, repairs, what is pending or dirty, and what others changed meanwhile.
void add_aftermath(const RunReport& report, Section& section);

}  // namespace ernstfall
