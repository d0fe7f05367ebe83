// screen: holds every sentence of a run's first screen against its condition.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "harness/analysis/run/run_report.h"

namespace ernstfall::claims {

struct ScreenReview {
  std::vector<std::string> problems;  // a false sentence, one without a condition, or a missing one
  std::set<std::string> sentences;    // the names of those that were checked
  std::size_t outages = 0;            // by the oracle
};

// An overdue order may cut the power after the history has ended, so the caller has to know of it.
ScreenReview review_first_screen(const RunReport& report, const History& history,
                                 const Scenario& scenario, bool had_late_cut = false);

std::string sentence_name(Msg id);

}  // namespace ernstfall::claims
