// outages: a run's outages in words, with a card for each.
#pragma once

#include <vector>

#include "harness/analysis/run/run_report.h"
#include "reports/render.h"

namespace ernstfall {

// The fault's own outage first, then the others, then their sum.
std::vector<Cards::Card> outage_cards(const RunReport& report);

// "2. uploads slow"; without a number if the fault's own is the only outage.
Text outage_label(const RunReport& report, const OutageResult& outage);

struct OutageWords {
  Text length;
  Text ending;  // empty if the cluster or an operator ended it
  Text share;   // of the requests that failed; empty if the service was down
  Text worked;  // "downloads worked"
};
OutageWords outage_words(const OutageResult& outage);

}  // namespace ernstfall
