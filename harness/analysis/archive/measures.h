// measures: the values that runs are compared by, taken from their reports.
#pragma once

#include <string>
#include <vector>

#include "harness/analysis/run/run_report.h"

namespace ernstfall {

// A sample in a few numbers: times in ms, otherwise counts.
struct SampleSummary {
  std::size_t n = 0;
  std::size_t missing = 0;  // runs that count and have no such value
  std::optional<Bounds> min;
  std::optional<Bounds> median;
  std::optional<Bounds> max;
};

enum class MeasureKind { outage, redundancy, loss, invariant, latency, phase, later_outages };

std::string_view measure_kind_name(MeasureKind kind);  // "outage" ...

// A measure: a value that each run has, a check, or the time between two recovery steps.
struct MeasureId {
  MeasureKind kind = MeasureKind::outage;
  std::string_view check = {};      // of an invariant
  const StepType* from = nullptr;   // of a phase; none: the fault
  const StepType* until = nullptr;  // of a phase

  bool is_time() const { return kind != MeasureKind::loss && kind != MeasureKind::invariant; }
  std::string name() const;  // for machines: "users cut off", "fault -> noticed by DRBD"
  Text words() const;
  bool operator==(const MeasureId&) const = default;
};

// One value from one run, as bounds on the true value.
struct MeasureValues : MeasureId {
  std::vector<Bounds> base = {};
  std::vector<Bounds> candidate = {};
  std::size_t base_missing = 0;
  std::size_t candidate_missing = 0;
};

// Takes runs that count. Outage, redundancy and loss are always there, with no values where
// nothing was measured; then latency, if some run of either side has good answers during its fault,
// and each recovery phase that some run went through.
//   outage      the fault's own; never recovered: no upper end
//   later       the sum of the other judged outages, if some run has any
//   redundancy  between DRBD's last event to the contrary and the next poll; never lost: [0, 0]
//   phase       "A -> B": between two milestones; either may be earlier by the period of the probe
//               that proves it
//   latency     median of good answers during the fault; lower: without Ernstfall's own lag
//   loss        [lost, lost + stuck + not read back]
std::vector<MeasureValues> measures_of(const std::vector<const RunReport*>& base,
                                       const std::vector<const RunReport*>& candidate);

std::optional<Bounds> bounds_of(const OutageValue& outage);  // none: not measured

// The true extremes lie between the extremes of the bounds, which may come from different runs.
SampleSummary summary_of_values(const std::vector<Bounds>& values, std::size_t missing);

}  // namespace ernstfall
