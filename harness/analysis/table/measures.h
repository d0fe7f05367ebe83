// measures: the values that runs are compared by, as bounds on the true value.
//
//   outage      the fault's own; never recovered: no upper end
//   later       the sum of the other judged outages
//   redundancy  between DRBD's last event to the contrary and the next poll; never lost: [0, 0]
//   phase       "A -> B": between two milestones; either may be earlier by the period of the probe
//               that proves it
//   latency     median of good answers during the fault; lower: without Ernstfall's own lag
//   loss        [lost, lost + stuck + not read back]
#pragma once

#include <string>
#include <vector>

#include "harness/analysis/table/row.h"

namespace ernstfall {

enum class MeasureKind { outage, redundancy, loss, invariant, latency, phase, later_outages };
constexpr auto enum_names(MeasureKind /*kind*/) {
  return std::array{"outage",  "redundancy", "loss",         "invariant",
                    "latency", "phase",      "later-outages"};
}

// A value that each run has, a check, or the time between two recovery steps.
struct MeasureId {
  MeasureKind kind = MeasureKind::outage;
  std::string_view check = {};  // of an invariant
  std::string from = {};        // of a phase, as in RunPhase
  std::string until = {};

  bool is_time() const { return kind != MeasureKind::loss && kind != MeasureKind::invariant; }
  std::string name() const;  // for machines: "users cut off", "fault -> noticed by DRBD"
  Text words() const;
  std::optional<Bounds> of(const RunRow& run) const;  // none: not measured
  bool operator==(const MeasureId&) const = default;
};

// Outage, redundancy and loss; then later outages, latency and each phase if some run has them.
std::vector<MeasureId> measures_in(const Rows& runs);
std::optional<Bounds> bounds_of(const OutageValue& outage);  // none: not measured

// One measure of several runs. Times are in ms.
struct MeasuredValues {
  std::vector<Bounds> values;
  std::size_t missing = 0;  // runs that have no such value

  MeasuredValues() = default;
  MeasuredValues(const MeasureId& measure, const Rows& runs);
  void add(const std::optional<Bounds>& value);
};

// The true extremes lie between the extremes of the bounds, which may come from different runs.
struct SampleSummary {
  std::size_t n = 0;
  std::size_t missing = 0;
  std::optional<Bounds> min = {};
  std::optional<Bounds> median = {};
  std::optional<Bounds> max = {};
};
SampleSummary summary_of(const MeasuredValues& measured);
void json_fields(JsonFields& fields, const SampleSummary& summary);

constexpr double kMedianConfidence = 0.9;  // five runs can give it

struct SummedMeasure : MeasureId {
  SampleSummary values = {};
  std::optional<Bounds> median_interval = {};  // with kMedianConfidence; none: too few
};
// Each of measures_in() over runs that count.
std::vector<SummedMeasure> sum_up(const Rows& runs);
// Empty if no run has it.
SampleSummary values_of(const std::vector<SummedMeasure>& measures, MeasureKind kind);

}  // namespace ernstfall
