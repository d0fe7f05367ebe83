// ladder_words: what both pages of a plan say about a step.
#pragma once

#include "reports/analysis/ladder/ladder.h"
#include "reports/document.h"

namespace ernstfall {

Text rung_title(const Ladder& ladder, const Rung& rung);  // "3. Durable uploads"
Cell rung_result(const Ladder& ladder, const Rung& rung);

}  // namespace ernstfall
