// measures: outage, redundancy, loss and phases of runs, as bounds.
#include "harness/analysis/table/measures.h"

#include <fmt/core.h>

#include <limits>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

std::optional<Bounds> loss_bounds(const RpoResult& rpo) {
  if (rpo.acknowledged == 0) return std::nullopt;
  Bounds lost{static_cast<double>(rpo.lost),
              static_cast<double>(rpo.lost + rpo.stuck + rpo.unaudited)};
  if (rpo.is_lower_bound) lost.ended_by_test = lost.lower;
  return lost;
}

std::optional<Bounds> latency_bounds(const std::vector<ProbeLatency>& probes) {
  const auto typical = probes.empty() ? std::nullopt : probes.front().during.p50;
  return typical ? std::optional(Bounds{typical->lower_ms, typical->ms}) : std::nullopt;
}

TextValue step_words(const std::string& name) {
  const StepType* type = find_by(step::kAll, &StepType::name, name);
  return inner(type == nullptr ? Msg::suite_from_fault : type->words);
}

}  // namespace

std::string MeasureId::name() const {
  if (kind != MeasureKind::phase) return words().english();
  return fmt::format("{} -> {}", from.empty() ? "fault" : from, until);
}

Text MeasureId::words() const {
  if (kind == MeasureKind::invariant) return check;
  if (kind == MeasureKind::phase) return {Msg::suite_phase, {step_words(from), step_words(until)}};
  return kind == MeasureKind::outage       ? Msg::run_cut_off
         : kind == MeasureKind::redundancy ? Msg::run_redundancy
         : kind == MeasureKind::loss       ? Msg::run_lost
         : kind == MeasureKind::latency    ? Msg::run_latency
                                           : Msg::run_later_outages;
}

std::optional<Bounds> MeasureId::of(const RunRow& run) const {
  if (kind == MeasureKind::outage) return bounds_of(run.outage);
  if (kind == MeasureKind::later_outages) return bounds_of(run.later_outages);
  if (kind == MeasureKind::redundancy) return run.redundancy_ms;
  if (kind == MeasureKind::loss) return loss_bounds(run.rpo);
  if (kind == MeasureKind::latency) return latency_bounds(run.latencies);
  // With two nodes or faults a phase may occur twice; the first is compared.
  for (const RunPhase& phase : run.phases)
    if (phase.from == from && phase.until == until) return phase.ms;
  return std::nullopt;
}

std::vector<MeasureId> measures_in(const Rows& runs) {
  std::vector<MeasureId> all{{MeasureKind::outage}, {MeasureKind::redundancy}, {MeasureKind::loss}};
  const MeasureId later{MeasureKind::later_outages};
  if (std::ranges::any_of(runs, [&](const Row& run) { return upper_of(later.of(*run)) > 0; }))
    all.push_back(later);
  const MeasureId latency{MeasureKind::latency};
  if (!MeasuredValues(latency, runs).values.empty()) all.push_back(latency);
  for (const Row& run : runs)
    for (const RunPhase& phase : run->phases)
      add_once(all, MeasureId{MeasureKind::phase, {}, phase.from, phase.until});
  return all;
}

std::optional<Bounds> bounds_of(const OutageValue& outage) {
  if (!outage.lower_ms) return std::nullopt;
  if (outage.upper_ms) return Bounds{*outage.lower_ms, *outage.upper_ms, outage.ended_by_test_ms};
  // Without an outage, a missing upper bound means "not measured", not "never ended".
  if (!outage.observed) return std::nullopt;
  return Bounds{*outage.lower_ms, std::numeric_limits<double>::infinity()};
}

MeasuredValues::MeasuredValues(const MeasureId& measure, const Rows& runs) {
  for (const Row& run : runs) add(measure.of(*run));
}

void MeasuredValues::add(const std::optional<Bounds>& value) {
  if (value)
    values.push_back(*value);
  else
    ++missing;
}

SampleSummary summary_of(const MeasuredValues& measured) {
  const std::vector<Bounds>& values = measured.values;
  if (values.empty()) return {0, measured.missing};
  const std::vector<Bounds> sorted = order_statistics(values);
  std::vector<Bounds> ranked = values;
  std::ranges::stable_sort(ranked, {}, &Bounds::lower);
  // Each figure is a bound if the run at its rank is one.
  return {values.size(), measured.missing,
          Bounds{sorted.front().lower, sorted.front().upper, ranked.front().ended_by_test},
          Bounds{median(pluck(values, &Bounds::lower)).value_or(0),
                 median(pluck(values, &Bounds::upper)).value_or(0),
                 ranked[(ranked.size() - 1) / 2].ended_by_test},
          Bounds{sorted.back().lower, sorted.back().upper, ranked.back().ended_by_test}};
}

void json_fields(JsonFields& fields, const SampleSummary& summary) {
  fields("n", summary.n);
  fields("missing", summary.missing);
  fields("min", summary.min);
  fields("median", summary.median);
  fields("max", summary.max);
}

std::vector<SummedMeasure> sum_up(const Rows& runs) {
  std::vector<SummedMeasure> measures;
  for (const MeasureId& id : measures_in(runs)) {
    const MeasuredValues measured(id, runs);
    measures.push_back(
        {id, summary_of(measured), median_interval(measured.values, kMedianConfidence)});
  }
  return measures;
}

SampleSummary values_of(const std::vector<SummedMeasure>& measures, MeasureKind kind) {
  const SummedMeasure* measure = find_by(measures, &SummedMeasure::kind, kind);
  return measure == nullptr ? SampleSummary() : measure->values;
}

}  // namespace ernstfall
