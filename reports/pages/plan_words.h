// plan_words: what both pages of a plan say about a step.
#pragma once

#include "harness/analysis/plan/plan_report.h"
#include "reports/document.h"

namespace ernstfall {

Text plan_step_title(const PlanReport& report, const PlanStep& planned);  // "3. Durable uploads"
Cell plan_step_result(const PlanReport& report, const PlanStep& planned);
// What users noticed on the twin, or else what is expected, in a word or two; and both, labelled.
Text plan_step_downtime(const PlanStep& planned);
Text plan_step_downtime_in_full(const PlanStep& planned);
// One for each reason, with all nodes that give it.
std::vector<Cell> plan_step_refusals(const PlanStep& planned);

}  // namespace ernstfall
