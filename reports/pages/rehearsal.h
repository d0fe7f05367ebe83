// rehearsal: what the page of a run says about a rehearsal or an upgrade trial.
#pragma once

#include "harness/analysis/verdict/upgrade_trial.h"
#include "reports/render.h"

namespace ernstfall {

Text coverage_text(std::optional<double> compared_share, std::optional<double> round_ms,
                   std::optional<double> differing_bytes);
Section rehearsal_section(const RehearsalResult& rehearsal, const View& view);
Section trial_section(const TrialResult& trial);
// Adds to a GO AHEAD what the trial has not shown, for those who read only the headline.
void qualify_go_ahead(Finding& finding, const TrialResult& trial);

}  // namespace ernstfall
