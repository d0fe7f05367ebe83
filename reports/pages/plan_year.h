// plan_year: what each step of a plan does to the minutes a year, and where to stop.
#pragma once

#include "harness/analysis/plan/plan_report.h"
#include "reports/document.h"

namespace ernstfall {

Bars year_picture(const PlanReport& report);
Text best_stop_text(const PlanReport& report);  // empty until the plan is whole
// The parts of the year that this step changes, before and after.
Table changed_parts(const PlanReport& report, const PlanStep& planned);

}  // namespace ernstfall
