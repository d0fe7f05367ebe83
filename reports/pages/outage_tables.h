// outage_tables: the tables of a run's outages and their phases.
#pragma once

#include <vector>

#include "harness/analysis/run/run_report.h"
#include "reports/render.h"

namespace ernstfall {

// Empty unless the run has an outage besides the fault's own.
Table outage_table(const RunReport& report);
Table phase_table(Text title, const std::vector<PhaseSpan>& phases);
// One for each outage whose phases are not among the run's.
std::vector<Table> further_phase_tables(const RunReport& report);

}  // namespace ernstfall
