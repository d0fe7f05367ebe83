// measures: outage, redundancy, loss and phases of runs, as bounds.
#include "harness/analysis/archive/measures.h"

#include <fmt/core.h>

#include <limits>

#include "harness/analysis/run/recovery/steps.h"
#include "harness/foundation/core/lists.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/named.h"

namespace ernstfall {
namespace {

constexpr std::array<Named<MeasureKind>, 7> kMeasureKinds{{
    {MeasureKind::outage, "outage", Msg::run_cut_off},
    {MeasureKind::redundancy, "redundancy", Msg::run_redundancy},
    {MeasureKind::loss, "loss", Msg::run_lost},
    {MeasureKind::invariant, "invariant"},
    {MeasureKind::latency, "latency", Msg::run_latency},
    {MeasureKind::later_outages, "later-outages", Msg::run_later_outages},
    {MeasureKind::phase, "phase"},
}};

std::optional<Bounds> outage_bounds(const RunReport& report) {
  return bounds_of(report.rto.outage());
}

std::optional<Bounds> later_outages_of(const RunReport& report) {
  return bounds_of(report.later_outages());
}

std::optional<Bounds> redundancy_of(const RunReport& report) {
  return report.rto.redundancy_ms;
}

std::optional<Bounds> loss_of(const RunReport& report) {
  const RpoResult& rpo = report.rpo;
  if (rpo.acknowledged == 0) return std::nullopt;
  Bounds lost{static_cast<double>(rpo.lost),
              static_cast<double>(rpo.lost + rpo.stuck + rpo.unaudited)};
  if (rpo.is_lower_bound) lost.ended_by_test = lost.lower;
  return lost;
}

std::optional<Bounds> latency_of_run(const RunReport& report) {
  if (report.latencies.empty() || !report.latencies.front().during.p50) return std::nullopt;
  const Latency::Value& typical = *report.latencies.front().during.p50;
  return Bounds{typical.lower_ms, typical.ms};
}

struct ComparedPhase {
  MeasureId id;
  Bounds bounds;
};

std::vector<ComparedPhase> phases_in(const RunReport& report) {
  std::vector<ComparedPhase> phases;
  const StepType* from = nullptr;
  for (const PhaseSpan& span : report.phases) {
    if (span.until == &step::kBaseline) continue;
    const MeasureId id{.kind = MeasureKind::phase, .from = from, .until = span.until};
    // With two nodes or faults a phase may occur twice; the first is compared.
    if (!contains(phases, &ComparedPhase::id, id))
      phases.push_back({id, {to_ms(span.lower_ns), to_ms(span.upper_ns)}});
    from = span.until;
  }
  return phases;
}

template <typename Take>
MeasureValues gather(const MeasureId& id, const std::vector<const RunReport*>& base,
                     const std::vector<const RunReport*>& candidate, const Take& take) {
  MeasureValues values{id};
  const auto side = [&take](const std::vector<const RunReport*>& runs, std::vector<Bounds>& found,
                            std::size_t& missing) {
    for (const RunReport* run : runs) {
      if (const std::optional<Bounds> value = take(*run))
        found.push_back(*value);
      else
        ++missing;
    }
  };
  side(base, values.base, values.base_missing);
  side(candidate, values.candidate, values.candidate_missing);
  return values;
}

}  // namespace

std::vector<MeasureValues> measures_of(const std::vector<const RunReport*>& base,
                                       const std::vector<const RunReport*>& candidate) {
  std::vector<MeasureValues> all;
  all.push_back(gather({MeasureKind::outage}, base, candidate, outage_bounds));
  all.push_back(gather({MeasureKind::redundancy}, base, candidate, redundancy_of));
  all.push_back(gather({MeasureKind::loss}, base, candidate, loss_of));
  MeasureValues later = gather({MeasureKind::later_outages}, base, candidate, later_outages_of);
  const auto took_time = [](const Bounds& value) { return value.upper > 0; };
  if (std::ranges::any_of(later.base, took_time) || std::ranges::any_of(later.candidate, took_time))
    all.push_back(std::move(later));
  MeasureValues latency = gather({MeasureKind::latency}, base, candidate, latency_of_run);
  if (!latency.base.empty() || !latency.candidate.empty()) all.push_back(std::move(latency));
  std::vector<MeasureId> phases;  // in the order of the first run that has them
  for (const auto* side : {&base, &candidate})
    for (const RunReport* run : *side)
      for (const ComparedPhase& phase : phases_in(*run)) add_once(phases, phase.id);
  for (const MeasureId& id : phases)
    all.push_back(gather(id, base, candidate, [&id](const RunReport& run) -> std::optional<Bounds> {
      for (const ComparedPhase& phase : phases_in(run))
        if (phase.id == id) return phase.bounds;
      return std::nullopt;
    }));
  return all;
}

std::optional<Bounds> bounds_of(const OutageValue& outage) {
  if (!outage.lower_ms) return std::nullopt;
  if (outage.upper_ms) return Bounds{*outage.lower_ms, *outage.upper_ms, outage.ended_by_test_ms};
  // Without an outage, a missing upper bound means "not measured", not "never ended".
  if (!outage.observed) return std::nullopt;
  return Bounds{*outage.lower_ms, std::numeric_limits<double>::infinity()};
}

std::string_view measure_kind_name(MeasureKind kind) {
  return named(kMeasureKinds, kind).name;
}

std::string MeasureId::name() const {
  if (kind != MeasureKind::phase) return words().english();
  return fmt::format("{} -> {}", from == nullptr ? "fault" : from->name, until->name);
}

Text MeasureId::words() const {
  if (kind == MeasureKind::invariant) return check;
  if (kind != MeasureKind::phase) return named(kMeasureKinds, kind).words;
  return {Msg::suite_phase,
          {inner(from == nullptr ? Msg::suite_from_fault : from->words), inner(until->words)}};
}

SampleSummary summary_of_values(const std::vector<Bounds>& values, std::size_t missing) {
  if (values.empty()) return {0, missing, {}, {}, {}};
  const std::vector<Bounds> sorted = order_statistics(values);
  const Bounds middle{*median(pluck(values, &Bounds::lower)),
                      *median(pluck(values, &Bounds::upper))};
  SampleSummary summary{values.size(), missing, sorted.front(), middle, sorted.back()};
  // Each is a bound if the run at its rank is one.
  std::vector<Bounds> ranked = values;
  std::ranges::stable_sort(ranked, {}, &Bounds::lower);
  summary.min->ended_by_test = ranked.front().ended_by_test;
  summary.median->ended_by_test = ranked[(ranked.size() - 1) / 2].ended_by_test;
  summary.max->ended_by_test = ranked.back().ended_by_test;
  return summary;
}

}  // namespace ernstfall
