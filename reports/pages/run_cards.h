// run_cards: the figures at the top of a run's page.
#pragma once

#include "reports/analysis/run/run_report.h"
#include "reports/render.h"

namespace ernstfall {

Section run_figures(const RunReport& report, const View& view);

}  // namespace ernstfall
