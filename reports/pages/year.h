// year: the minutes a year and the everyday events, for the pages of assessments and plans.
#pragma once

#include "harness/analysis/assess/assessment.h"
#include "reports/render.h"

namespace ernstfall {

Text minutes_text(double ms);      // "4.2", "480"
Text year_text(const Year& year);  // the sums, and what they leave out
Text year_method(const Year& year);
Cell lost_in_year(const Year& year);
Table year_table(const Year& year, const View& view);
Table everyday_table(const std::vector<EverydayResult>& results, const View& view);

}  // namespace ernstfall
