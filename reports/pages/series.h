// series: the part of a run's page that shows a sweep or a `for_each`, step by step.
#pragma once

#include "reports/render.h"

namespace ernstfall {

Section series_section(const RunReport& report, const View& view);  // empty for other runs
Cell nodes_cell(const Impact& step);                                // who was reset or took over
Text failed_for(const OutageValue& outage);                         // "-" if no request failed

}  // namespace ernstfall
