// run_cards: the figures at the top of a run's page.
#pragma once

#include "harness/analysis/run/run_report.h"
#include "reports/render.h"

namespace ernstfall {

Cards::Card loss_card(const RunReport& report);
Cards::Card blocks_card(const RunReport& report);  // of a run with a block canary
Section run_figures(const RunReport& report, const View& view);

}  // namespace ernstfall
