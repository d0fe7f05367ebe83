// run_advice: the part of a run's page that says what to do next.
#pragma once

#include "harness/analysis/run/run_report.h"
#include "reports/render.h"

namespace ernstfall {

void add_advice(const RunReport& report, const View& view, Section& section);

}  // namespace ernstfall
