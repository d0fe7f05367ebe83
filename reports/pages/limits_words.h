// limits_words: a limit's values in words.
#pragma once

#include "harness/analysis/limits/limits.h"

namespace ernstfall {

Text amount_text(const Limit& row, double value);                        // "12.8 GiB"
Text level_words(const Limit& row, const std::optional<double>& value);  // "12.8 GiB free"
Text used_text(const Limit& row);                                        // "63 %"
Text works_with_text(const Limit& row);  // "works with 2 Mbit/s or more; you have 20 Mbit/s"
Text days_left_text(const Limit& row);   // empty: not known
Text peak_text(const Limit& row);        // "worst of 3 days: 2 GiB free"; empty: not known
Text warning_text(const FirstWarning& warning);  // "warns 3 days before"

}  // namespace ernstfall
