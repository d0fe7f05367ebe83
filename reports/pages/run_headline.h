// run_headline: the sentences beside a run's verdict: which expectations held, and the class.
#pragma once

#include "harness/analysis/run/run_report.h"

namespace ernstfall {

Text run_headline(const RunReport& report);

}  // namespace ernstfall
