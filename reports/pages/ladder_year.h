// ladder_year: what each step of a plan does to the minutes a year, and where to stop.
#pragma once

#include "reports/analysis/ladder/ladder.h"
#include "reports/document.h"

namespace ernstfall {

Bars year_picture(const Ladder& ladder);
Text best_stop_text(const Ladder& ladder);  // empty until the plan is whole
// The parts of the year that this step changes, before and after.
Table changed_parts(const Ladder& ladder, const Rung& rung);

}  // namespace ernstfall
