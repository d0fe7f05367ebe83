// rehearsal: what the page of a run says about a rehearsal or an upgrade trial.
#pragma once

#include "harness/analysis/verdict/upgrade_trial.h"
#include "reports/render.h"

namespace ernstfall {

Text coverage_text(std::optional<double> compared_share, std::optional<double> round_ms,
                   std::optional<double> differing_bytes);
Section rehearsal_section(const RehearsalResult& rehearsal, const View& view);
Section trial_section(const TrialResult& trial);
// Puts them into the headline, for those who read nothing else.
void add_caveats(Finding& finding, const std::vector<Text>& caveats);

}  // namespace ernstfall
