// trend: groups runs by scenario, and finds shifts and missing nights.
#include "harness/analysis/trend/trend.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>

#include "harness/analysis/compare/comparison.h"
#include "harness/analysis/trend/chart.h"

namespace ernstfall {
namespace {

constexpr double kDaySeconds = 86'400;
constexpr double kLate = 1.5;  // times the usual time between two nights

std::optional<double> value_of(const RunSummary& run, TrendOf of) {
  if (of == TrendOf::outage) return worst_outage(run);
  return run.counts ? run.latency_during_ms : std::nullopt;
}

// [begin, end) is not empty.
OutageValue middle_value(const std::vector<const RunSummary*>& runs, std::size_t begin,
                         std::size_t end, TrendOf of) {
  std::vector<const RunSummary*> some(runs.begin() + static_cast<std::ptrdiff_t>(begin),
                                      runs.begin() + static_cast<std::ptrdiff_t>(end));
  const auto middle = some.begin() + static_cast<std::ptrdiff_t>((some.size() - 1) / 2);
  std::nth_element(some.begin(), middle, some.end(),
                   [of](const RunSummary* a, const RunSummary* b) {
                     return value_of(*a, of) < value_of(*b, of);
                   });
  if (of == TrendOf::outage) return (*middle)->outage;
  return {(*middle)->latency_during_ms, (*middle)->latency_during_ms, true};
}

std::vector<DatedChange> changes_beside(const std::vector<const RunSummary*>& runs,
                                        std::size_t at) {
  std::vector<DatedChange> changes;
  const std::size_t first = at > kChangesBeside ? at - kChangesBeside : 1;
  for (std::size_t i = first; i <= at + kChangesBeside && i < runs.size(); ++i)
    for (SettingChange& change : setting_changes(*runs[i - 1]->settings, *runs[i]->settings))
      changes.push_back({runs[i]->started_utc, std::move(change)});
  return changes;
}

void add_proof(TrendScenario& row, const RunSummary& newest_of_all, std::optional<double> now) {
  const RunSummary* proof = newest_proof(row.runs, row.scenario);
  if (proof == nullptr) return;
  row.proof = *proof;
  row.since_utc = night_run(*proof, row.runs).since_utc;
  if (const auto started = parse_utc(proof->started_utc); started && now)
    row.proof_age_days = std::max(0.0, (*now - *started) / kDaySeconds);
  row.after_proof = setting_changes(*proof->settings, *newest_of_all.settings);
}

// From most to least urgent: dirty, broken, slower, unknown.
int urgency(const TrendScenario& row) {
  if (row.runs.back().verdict == RunVerdict::dirty) return 4;
  if (row.breaks_expectation()) return 3;
  if (row.is_slower()) return 2;
  return row.proof ? 0 : 1;
}

std::string slower_since(const TrendScenario& row, const std::vector<NightReport>& nights) {
  const std::string known = row.shifts.empty() ? std::string() : row.shifts.front().noticed_utc;
  for (auto night = nights.rbegin(); night != nights.rend() && night->started_utc > known; ++night)
    for (const NightDoubt& doubt : night->doubts)
      if (doubt.scenario == row.scenario)
        return doubt.answer == Verdict::fail ? night->started_utc : std::string();
  return {};
}

std::vector<TrendGap> gaps_between(const std::vector<NightReport>& nights,
                                   const std::string& now_utc) {
  std::vector<double> starts;
  // One that is dated in the future would hide that the nights have stopped.
  for (const NightReport& night : nights)
    if (night.started_utc <= now_utc) starts.push_back(parse_utc(night.started_utc).value_or(0));
  std::vector<double> between;
  for (std::size_t i = 1; i < starts.size(); ++i)
    if (const double apart = starts[i] - starts[i - 1]; apart > kDaySeconds / 2)
      between.push_back(apart);  // several tries of one night are one night
  if (between.size() < 3) return {};
  std::vector<double> sorted = between;
  std::ranges::sort(sorted);
  const double usual = sorted[sorted.size() / 2];
  starts.push_back(parse_utc(now_utc).value_or(starts.back()));
  std::vector<TrendGap> gaps;
  for (std::size_t i = starts.size() - 1; i > 0; --i)
    if (const double apart = starts[i] - starts[i - 1]; apart > kLate * usual)
      gaps.push_back({nights[i - 1].started_utc,
                      static_cast<std::size_t>(std::max(1.0, std::round(apart / usual) - 1))});
  return gaps;
}

std::vector<PastThreshold> newest_thresholds(const std::vector<PastThreshold>& all) {
  std::map<std::string, PastThreshold> newest;
  for (const PastThreshold& one : all) newest[one.scenario] = one;
  std::vector<PastThreshold> found;
  for (auto& [scenario, one] : newest) found.push_back(std::move(one));
  return found;
}

}  // namespace

std::optional<double> worst_outage(const RunSummary& run) {
  if (!run.counts) return std::nullopt;
  if (run.outage.upper_ms) return run.outage.upper_ms;
  if (run.outage.observed) return std::numeric_limits<double>::infinity();
  return std::nullopt;
}

std::vector<const RunSummary*> measured_runs(const std::vector<RunSummary>& runs, TrendOf of) {
  std::vector<const RunSummary*> measured;
  const auto day_of = [](const RunSummary& run) { return run.started_utc.substr(0, 10); };
  for (const RunSummary& run : runs)
    if (value_of(run, of) && (measured.empty() || day_of(*measured.back()) != day_of(run)))
      measured.push_back(&run);
  return measured;
}

std::vector<RunSummary> runs_of_newest_test(const std::vector<RunSummary>& runs,
                                            const std::string& scenario) {
  std::vector<RunSummary> same;
  for (const RunSummary& run : runs)
    if (run.scenario == scenario) same.push_back(run);
  if (same.empty()) return same;
  const std::string test = same.back().settings->test;
  const std::string primary = same.back().settings->primary;
  std::erase_if(same, [&](const RunSummary& run) {
    return run.settings->test != test || !had_primary(run, primary);
  });
  return same;
}

std::vector<TrendShift> shifts_of(const std::vector<RunSummary>& runs, TrendOf of) {
  const std::vector<const RunSummary*> measured = measured_runs(runs, of);
  std::vector<double> values;
  // If no outage ended without the test, only the time after that is the cluster's.
  const bool after_test =
      of == TrendOf::outage && std::ranges::none_of(measured, [](const RunSummary* run) {
        return run->outage.upper_ms && !run->outage.ended_by_test_ms;
      });
  for (const RunSummary* run : measured)
    values.push_back(*value_of(*run, of) -
                     (after_test ? run->outage.ended_by_test_ms.value_or(0) : 0));
  const std::vector<ChangePoint> points = change_points(values);
  std::vector<TrendShift> shifts;
  for (std::size_t i = points.size(); i-- > 0;) {
    const std::size_t at = points[i].first_after;
    const std::size_t begin = i == 0 ? 0 : points[i - 1].first_after;
    const std::size_t end = i + 1 < points.size() ? points[i + 1].first_after : measured.size();
    shifts.push_back({of, points[i].larger, measured[at]->started_utc,
                      measured[points[i].noticed_at]->started_utc,
                      middle_value(measured, begin, at, of), middle_value(measured, at, end, of),
                      changes_beside(measured, at)});
  }
  // A bound cannot be the shorter of two times.
  std::erase_if(shifts, [](const TrendShift& shift) {
    const OutageValue& shorter = shift.longer ? shift.before : shift.after;
    const OutageValue& longer = shift.longer ? shift.after : shift.before;
    return shorter.ended_by_test_ms && !longer.ended_by_test_ms && longer.upper_ms;
  });
  return shifts;
}

void note_longer_outages(NightReport& night, const std::vector<RunSummary>& runs) {
  for (NightRun& run : night.runs) {
    for (const TrendShift& shift : shifts_of(runs_of_newest_test(runs, run.run.scenario)))
      if (shift.longer && shift.noticed_utc == run.run.started_utc)
        run.longer_since_utc = shift.since_utc;
  }
}

bool fell_short(const NightReport& night) {
  if (night.ended_by || night.ended_utc.empty()) return true;
  if (night.outcome == NightOutcome::inconclusive) return night.runs.empty();
  return night.outcome == NightOutcome::idle && !is_night_off(night);
}

TrendReport trend_of(const RunTable& past, const std::string& now_utc) {
  const auto& [cluster, runs, nights, thresholds, gates] = past;
  TrendReport trend;
  trend.cluster = cluster;
  trend.now_utc = now_utc;
  std::map<std::string, std::size_t> counts;  // runs by scenario
  for (const RunSummary& run : runs) ++counts[run.scenario];
  for (const auto& [scenario, count] : counts) {
    TrendScenario row;
    row.scenario = scenario;
    row.runs = runs_of_newest_test(runs, scenario);
    row.other_versions = count - row.runs.size();
    add_proof(row, runs.back(), parse_utc(now_utc));
    row.measured = measured_runs(row.runs).size();
    row.shifts = shifts_of(row.runs);
    row.latency_shifts = shifts_of(row.runs, TrendOf::latency);
    // Over many nights a few milliseconds are significant, but users do not notice them.
    std::erase_if(row.latency_shifts, [](const TrendShift& shift) {
      const double before = *shift.before.upper_ms;
      return std::abs(*shift.after.upper_ms - before) <= CompareSettings().tolerance.of(before);
    });
    row.slower_since_utc = slower_since(row, nights);
    trend.scenarios.push_back(std::move(row));
  }
  std::ranges::stable_sort(trend.scenarios, [](const TrendScenario& a, const TrendScenario& b) {
    return urgency(a) > urgency(b);
  });
  trend.nights.assign(nights.rbegin(), nights.rend());
  trend.gaps = gaps_between(nights, now_utc);
  trend.thresholds = newest_thresholds(thresholds);
  for (auto run = runs.rbegin(); run != runs.rend(); ++run)
    if (run->rehearsal && had_primary(*run, runs.back().settings->primary))
      trend.rehearsals.push_back(*run);
  trend.failovers = failovers_of(runs);
  trend.months = months_of(runs);
  return trend;
}

}  // namespace ernstfall
