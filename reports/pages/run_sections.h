// run_sections: the parts of a run's page that have files of their own, from its top to its end.
#pragma once

#include "harness/analysis/run/run_report.h"
#include "reports/render.h"

namespace ernstfall {

// The sentences beside the verdict: which expectations held, and the class.
Text run_headline(const RunReport& report);

Section run_figures(const RunReport& report, const View& view);
// The fault's own outage first, then the others, then their sum.
std::vector<Cards::Card> outage_cards(const RunReport& report);
Cards::Card loss_card(const RunReport& report);
Cards::Card blocks_card(const RunReport& report);  // of a run with a block canary

// Why it came out so, the state in which it left the cluster, and what to do next.
Section run_explanation(const RunReport& report, const View& view);

// The timeline, the outages and their phases, predictions, clocks and events.
Section run_course(const RunReport& report, const View& view);
Table outage_table(const RunReport& report);  // empty unless there is one besides the fault's own
// "2. uploads slow"; without a number if the fault's own is the only outage.
Text outage_label(const RunReport& report, const OutageResult& outage);

}  // namespace ernstfall
