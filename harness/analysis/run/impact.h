// impact: what each step of a run cost users, with downloads and uploads apart.
#pragma once

#include "harness/analysis/verdict/undisturbed.h"

namespace ernstfall {

struct Impact : Disturbance {
  // All outages that began in the step's time, added up. Without bounds: nobody was watching.
  OutageValue downloads;
  OutageValue uploads;
  bool is_first = false;  // of its run
};
std::vector<Impact> impacts_of(const CheckContext& run);

// The middle of its bounds; 0 if no request failed, and none if it is not known.
std::optional<double> likely_ms(const OutageValue& outage);

}  // namespace ernstfall
