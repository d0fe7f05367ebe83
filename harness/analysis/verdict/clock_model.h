// clock_model: bounds on a node's clock against the run's axis, consistent with all readings. Pure.
//
// A reading is a node's timestamp T that was made after we asked (S) and before it arrived (R).
// With o(t) = node's clock minus our axis that gives, whatever the network did,
//
//   o(R) >= T - R        o(S) <= T - S        half of R - S is the uncertainty of one reading
//
// Between readings the clock runs at most kMaxDriftPpm too fast or too slow:
//
//   max_i (low_i - d|t - R_i|)  <=  o(t)  <=  min_i (high_i + d|t - S_i|)
//
// Readings that cannot both be true under that rate mean that the clock was set between them: a
// step (or a rate beyond kMaxDriftPpm, which looks like several, and is shown as a rate: course()).
// During a step the clock read something between its values before and after. A step smaller than
// the uncertainty of the readings around it cannot be seen, and moves nothing by more than that
// uncertainty.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include "harness/foundation/core/clock.h"

namespace ernstfall {

// adjtimex(2): the kernel's frequency correction goes to 500 ppm, adjtime(3) slews at 500 ppm more.
constexpr std::int64_t kMaxDriftPpm = 1000;

struct ClockBounds {
  std::int64_t lower_ns = 0;
  std::int64_t upper_ns = 0;
  std::int64_t middle_ns() const { return lower_ns + (upper_ns - lower_ns) / 2; }
  std::int64_t uncertainty_ns() const { return (upper_ns - lower_ns + 1) / 2; }
};

// A lower or an upper bound on the offset at one moment.
struct ClockPoint {
  TimeNs at = 0;
  std::int64_t offset = 0;
};

// Where on our axis something happened: not before `lower`, not after `upper`.
struct Placement {
  TimeNs lower = 0;
  TimeNs upper = 0;
  bool ambiguous = false;  // the clock was set back and showed this time repeatedly
};

struct ClockStep {
  TimeNs from = 0;  // it happened between these
  TimeNs until = 0;
  ClockBounds by;  // by how much the clock went forward; negative: back
};

// A period in which the clock ran fast or slow by more than any correction would cause.
struct ClockRate {
  TimeNs from = 0;
  TimeNs until = 0;
  double lower_ppm = 0;
  double upper_ppm = 0;
};

// The shortest account of a clock that fits the readings.
struct ClockCourse {
  std::vector<ClockRate> rates;
  std::vector<ClockStep> steps;
};

class ClockModel {
 public:
  // Call in order of `answered`. `node_ns` is the node's wall time minus the wall time at the axis
  // base. `asked` is nullopt for a streamed line, which gives only a lower bound.
  void add(std::optional<TimeNs> asked, TimeNs answered, std::int64_t node_ns,
           std::int64_t resolution_ns = 0);
  // The same as bounds of the offset, for what was measured elsewhere.
  void add_bounds(TimeNs at, ClockBounds offset);

  // The node's clock minus the run's axis; nullopt if it was never polled.
  std::optional<ClockBounds> offset_at(TimeNs at) const;
  // When the node's clock read `node_ns`. The bounds narrow the result, and disambiguate times
  // repeated by a clock set back. nullopt: not within the bounds, or unknown.
  std::optional<Placement> place(std::int64_t node_ns, TimeNs not_before, TimeNs not_after) const;

  // For display: a clock at another rate contradicts every earlier reading and would appear as many
  // steps. Three or more segments whose bounds all fit one straight line count as one rate. Not
  // used for placement.
  ClockCourse course() const;
  // Parts per million that the clock runs too fast, over the longest stretch without a step.
  struct Drift {
    double lower_ppm = 0;
    double upper_ppm = 0;
  };
  std::optional<Drift> drift() const;
  std::size_t round_trips() const { return round_trips_; }
  std::size_t one_way() const { return one_way_; }

 private:
  // A stretch without a step.
  struct Segment {
    TimeNs begin = 0;
    TimeNs end = 0;
    std::vector<ClockPoint> lows;  // the tightest per kThin
    std::vector<ClockPoint> highs;
    std::optional<std::int64_t> low_at(TimeNs at) const;
    std::optional<std::int64_t> high_at(TimeNs at) const;
    std::optional<ClockBounds> offset_at(TimeNs at) const;  // nullopt: one of them is not known
  };
  static std::span<const ClockPoint> near(const std::vector<ClockPoint>& points, TimeNs at);
  void take(std::optional<ClockPoint> high, ClockPoint low);
  std::optional<TimeNs> contradicted_since(const std::optional<ClockPoint>& high,
                                           const ClockPoint& low) const;
  void place_in(const Segment& segment, TimeNs from, TimeNs until, std::int64_t node_ns,
                std::vector<Placement>& found) const;

  std::vector<Segment> segments_;
  std::size_t round_trips_ = 0;
  std::size_t one_way_ = 0;
};

}  // namespace ernstfall
