// night_message: a nightly run's notification, for a phone's screen.
#pragma once

#include "harness/analysis/night/night.h"

namespace ernstfall {

Text night_to_do(const NightReport& night);  // the one thing
// The users' state, and the news that matters most.
Text night_gist(const NightReport& night);
std::string night_title(const NightReport& night,
                        Language language);  // that, after the cluster's name
// What is new, the lines in `more`, the one thing to do, and where the report is.
std::string night_text(const NightReport& night, Language language,
                       const std::vector<Text>& more = {});

}  // namespace ernstfall
