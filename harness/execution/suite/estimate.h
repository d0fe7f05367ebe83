// estimate: how long runs will take and cut users off, and how much of that is known. Every command
// announces this in the same words.
#pragma once

#include <optional>
#include <string>

#include "harness/foundation/core/clock.h"

namespace ernstfall {

// A sum has the last of these that any of its parts has.
enum class TimeFrom {
  earlier_runs,
  file,    // what the scenario's file says, and a usual time around it
  limits,  // the same, with holds that may end early or the longest resync: an upper limit
};

struct Estimate {
  int runs = 0;
  Nanos time{};
  TimeFrom time_from = TimeFrom::earlier_runs;
  int runs_without_time = 0;
  bool lacks_resync = false;  // a resync comes on top, and nobody knows the line's rate

  std::optional<Nanos> outage = {};  // none: no earlier run shows it
  bool outage_is_open = false;       // its end was not seen, so `outage` is a lower bound
  int runs_without_outage = 0;       // that may cut users off, and are not part of `outage`

  Estimate& operator+=(const Estimate& more);
  Estimate times(int count) const;

  std::string brief_time() const;    // "29 s", "at most 18 min"
  std::string time_words() const;    // "about 29 s, as in earlier runs"
  std::string outage_words() const;  // "up to 41 s in earlier runs"
  std::string words() const;         // "takes ...; users cut off: ..."
};

}  // namespace ernstfall
