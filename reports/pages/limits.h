// limits: the part of the page of `limits` that the status page shows too.
#pragma once

#include "harness/analysis/limits/limits.h"
#include "reports/document.h"

namespace ernstfall {

// The first few of `limits`, which has the tightest first, and all that are short.
Table headroom_table(const std::vector<Limit>& limits);
Text used_text(const Limit& row);  // "≤ 12 %"; empty if it is not known

}  // namespace ernstfall
