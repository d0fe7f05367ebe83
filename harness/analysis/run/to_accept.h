// to_accept: the cluster file's `accept` entry that would cover a run.
#pragma once

#include "harness/analysis/run/run_report.h"

namespace ernstfall {

// Adds a 25% margin, since runs vary, and expires half a year after `today` ("2026-12-24").
// Errc::refused: that cannot be accepted, or there is nothing to accept.
Result<AcceptedOutcome> to_accept(const RunReport& report, const std::string& today);

}  // namespace ernstfall
