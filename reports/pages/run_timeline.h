// run_timeline: the timeline's data for report.html, thinned so that any number of samples stays
// small.
#pragma once

#include <map>
#include <string>

#include "harness/analysis/run/run_report.h"
#include "harness/foundation/history/history.h"
#include "harness/foundation/lang/language.h"

namespace ernstfall {

// Per probe: smallest and largest latency per bucket, and every change of outcome.
constexpr std::size_t kMaxBuckets = 4000;
constexpr std::size_t kMaxSpansPerProbe = 4000;

// One JSON object that is safe inside a script element.
std::string timeline_json(const RunReport& report, const History& history,
                          Language language = Language::english);

// Translations for the pages' scripts, keyed by the English words.
std::map<std::string, std::string> script_words(Language language);

}  // namespace ernstfall
