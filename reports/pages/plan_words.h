// plan_words: what both pages of a plan say about a step.
#pragma once

#include "reports/analysis/plan/plan_report.h"
#include "reports/document.h"

namespace ernstfall {

Text plan_step_title(const PlanReport& report, const PlanStep& planned);  // "3. Durable uploads"
Cell plan_step_result(const PlanReport& report, const PlanStep& planned);

}  // namespace ernstfall
