// suite_words: wording shared by a suite's renderers.
#pragma once

#include <vector>

#include "harness/analysis/suite/suite_report.h"

namespace ernstfall {

Text suite_word(const SuiteReport& report);  // "FOUND", "NOISY", "PASS", "MIXED" ...
// "works with up to 120ms; fails with 132ms or more", "9 of 10 runs held"
Text suite_headline(const SuiteReport& report);
// One sentence each on confirmation, noise, monotonicity and cost.
std::vector<Text> suite_remarks(const SuiteReport& report);

}  // namespace ernstfall
