// probe_outages: the outages that one probe saw, as intervals that its samples prove. Definition,
// assumptions and a drawing: docs/explanation/measurement.md.
#pragma once

#include <algorithm>
#include <limits>
#include <optional>
#include <vector>

#include "harness/foundation/history/history.h"
#include "harness/input/scenario/scenario.h"

namespace ernstfall {

// Later than anything in a run, and still safe to add to.
inline constexpr TimeNs kForever = std::numeric_limits<TimeNs>::max() / 4;

// One outage as one probe saw it. The service went away in [began_after, began_by] and came back
// for good in [ended_after, ended_by]; without ended_by it had not come back when the samples end.
struct Outage {
  TimeNs began_after = 0;
  TimeNs began_by = 0;
  TimeNs ended_after = 0;
  std::optional<TimeNs> ended_by;
  TimeNs first_bad_at = 0;            // start of the first bad sample
  const Sample* last_good = nullptr;  // before the failure; nullptr: there was none
  const Sample* first_bad = nullptr;
  const Sample* last_bad = nullptr;
  const Sample* first_good = nullptr;  // start of stable recovery; nullptr: not recovered
  bool answers_at_end = false;         // it has no end, but only because the samples stop too soon

  // The service may have come back while nobody looked, so only unbroken evidence is added up.
  std::optional<TimeNs> seen_again_at;  // after the last such break
  TimeNs longest_before_ns = 0;

  TimeNs lower_ns() const {
    return std::max(longest_before_ns, ended_after - seen_again_at.value_or(began_by));
  }
  std::optional<TimeNs> upper_ns() const {
    if (!ended_by) return std::nullopt;
    return *ended_by - began_after;
  }
  // Whether requests of both were failing at the same time, or one's within the other's bounds.
  bool overlaps(const Outage& other) const {
    const auto reaches = [](const Outage& one, const Outage& later) {
      return later.first_bad_at <= std::max(one.last_bad->ended, one.ended_by.value_or(kForever));
    };
    return first_bad_at <= other.first_bad_at ? reaches(*this, other) : reaches(other, *this);
  }
};

// Everything that one probe says about outages after `from`.
struct ProbeOutages {
  SourceId source = 0;
  std::vector<Outage> outages;  // in order of time
  std::size_t observed = 0;     // samples after `from` that are evidence
  std::size_t missed = 0;       // slots after `from` that are not
  bool good_before = false;     // there was a good sample before the first bad one
  TimeNs observed_until = 0;    // end of the last sample that is evidence
  // Two requests after `from` between which slots were left out.
  struct Gap {
    const Sample* before = nullptr;
    const Sample* after = nullptr;
    TimeNs length_ns() const { return after->ended - before->started; }
  };
  std::vector<Gap> gaps;
};

// Samples of one source in any order. `from`: earliest time of the fault's effect; samples that
// ended before it cannot have been hurt by it.
ProbeOutages find_outages(const std::vector<const Sample*>& samples, const Source& source,
                          std::optional<TimeNs> from, const Scenario& scenario);

// A service probe with all its requests, also those between its slots.
struct ProbeCourse {
  const Source* source = nullptr;
  std::vector<const Sample*> samples;  // in order of schedule
  ProbeOutages found;
};

// The service probes that have evidence after `from`, the highest rank first.
std::vector<ProbeCourse> service_probe_courses(const History& history, std::optional<TimeNs> from,
                                               const Scenario& scenario);

}  // namespace ernstfall
