// verdicts: which verdicts the samples of a run demand, and which they forbid.
#pragma once

#include <string>
#include <vector>

#include "harness/analysis/run/run_report.h"

namespace ernstfall::claims {

// What is wrong with the report's verdicts. The scenario needs an `rto_max`.
std::vector<std::string> review_verdicts(const RunReport& report, const History& history,
                                         const Scenario& scenario);

}  // namespace ernstfall::claims
