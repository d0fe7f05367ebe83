// estimate: sums of estimates, and their words.
#include "harness/execution/suite/estimate.h"

#include <fmt/core.h>

#include <algorithm>

#include "harness/foundation/core/units.h"

namespace ernstfall {

Estimate& Estimate::operator+=(const Estimate& more) {
  runs += more.runs;
  time += more.time;
  time_from = std::max(time_from, more.time_from);
  runs_without_time += more.runs_without_time;
  lacks_resync = lacks_resync || more.lacks_resync;
  if (more.outage) outage = outage.value_or(Nanos()) + *more.outage;
  outage_is_open = outage_is_open || more.outage_is_open;
  runs_without_outage += more.runs_without_outage;
  return *this;
}

Estimate Estimate::times(int count) const {
  Estimate sum;
  for (int i = 0; i < count; ++i) sum += *this;
  return sum;
}

std::string Estimate::brief_time() const {
  if (lacks_resync) return "unknown";
  if (time_from == TimeFrom::earlier_runs) return format_roughly(time);
  return (time_from == TimeFrom::limits ? "at most " : "about ") + format_roughly(time);
}

std::string Estimate::time_words() const {
  if (runs_without_time == 0)
    return fmt::format("about {}, as in earlier runs", format_roughly(time));
  return fmt::format("{} {}{} ({})", time_from == TimeFrom::limits ? "at most" : "about",
                     format_roughly(time), lacks_resync ? " plus a resync" : "",
                     runs_without_time == runs
                         ? "not measured yet"
                         : fmt::format("{} of {} runs not measured yet", runs_without_time, runs));
}

std::string Estimate::outage_words() const {
  if (!outage) return runs_without_outage > 0 ? "unknown before the first run" : "not expected";
  const std::string known =
      outage->count() == 0 && !outage_is_open
          ? "no outage in earlier runs"
          : fmt::format("{} {} in earlier runs", outage_is_open ? "at least" : "up to",
                        format_roughly(*outage));
  if (runs_without_outage == 0) return known;
  return fmt::format("{}, and unknown for {} of {} runs", known, runs_without_outage, runs);
}

std::string Estimate::words() const {
  return fmt::format("takes {}; users cut off: {}", time_words(), outage_words());
}

}  // namespace ernstfall
