// night_pages: the pages that a night writes beside its own report.
#pragma once

#include "harness/analysis/check/lint.h"
#include "harness/analysis/table/summary.h"
#include "harness/foundation/lang/language.h"

namespace ernstfall {

// In an outage it writes nothing, because the page of the last good night is the one that is needed.
Status renew_emergency_page(const Cluster& cluster, const LintReport& check,
                            const std::vector<RunSummary>& past, const std::filesystem::path& runs,
                            Language language);

}  // namespace ernstfall
