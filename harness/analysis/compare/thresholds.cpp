// thresholds: the bounds of the shift, and what they prove.
#include "harness/analysis/compare/thresholds.h"

#include <cmath>
#include <limits>
#include <map>

#include "harness/foundation/lang/messages.h"

namespace ernstfall {
namespace {

namespace fs = std::filesystem;

constexpr double kWithoutEnd = std::numeric_limits<double>::infinity();

// Resolution and repeats only change the precision of the answer. The definition of "broken" makes
// it a different test.
bool is_other_threshold(const EnvironmentDifference& difference) {
  if (difference.key.starts_with("scenario: threshold.resolution") ||
      difference.key.starts_with("scenario: threshold.repeat") ||
      difference.key.starts_with("scenario: threshold.from") ||
      difference.key.starts_with("scenario: threshold.to"))
    return false;
  return difference.other_test || difference.key.starts_with("scenario: expect");
}

// Larger is more harmful.
struct Limits {
  double held = -kWithoutEnd;
  double failed = kWithoutEnd;
};

Limits limits_of(const ThresholdReport& threshold) {
  const double sign = threshold.more_is_worse ? 1 : -1;
  Limits limits;
  if (threshold.result.held) limits.held = sign * threshold.levels[*threshold.result.held].value;
  if (threshold.result.failed)
    limits.failed = sign * threshold.levels[*threshold.result.failed].value;
  return limits;
}

ThresholdSide side_of(const SuiteReport& report) {
  const ThresholdReport& threshold = *report.threshold;
  ThresholdSide side;
  side.suite_id = report.suite_id;
  side.ended = name_of(threshold.result.end);
  if (threshold.result.held) side.held = threshold.levels[*threshold.result.held].text;
  if (threshold.result.failed) side.failed = threshold.levels[*threshold.result.failed].text;
  side.confirmed = threshold.result.confirmed;
  side.trials = threshold.trials;
  return side;
}

// Empty: its levels are proven.
Text why_unproven(Msg who, const SuiteReport& report) {
  const ThresholdReport& threshold = *report.threshold;
  const SearchEnd end = threshold.result.end;
  const TextValue side = inner(Text(who));
  if (report.dirty) return {Msg::threshold_dirty, {side}};
  if (end == SearchEnd::open) return {Msg::threshold_open, {side}};
  if (end == SearchEnd::incomplete) return {Msg::threshold_incomplete, {side}};
  if (end == SearchEnd::noisy) return {Msg::threshold_noisy, {side}};
  if (!threshold.result.confirmed)
    return {Msg::threshold_unconfirmed,
            {side, plain_number(static_cast<std::uint64_t>(threshold.repeat))}};
  return {};
}

// The outcome of two proven sides; writes the shift.
Verdict judge(const Limits& base, const Limits& candidate, const CompareSettings& settings,
              ThresholdShift& shift) {
  const double least = base.held - candidate.failed;
  const double most = base.failed - candidate.held;
  const double known = std::isfinite(base.held) && base.held != 0 ? base.held : base.failed;
  const double unit = std::isfinite(known) ? std::abs(known) / 100 : 0;
  if (unit > 0 && std::isfinite(least)) shift.lower_percent = least / unit;
  if (unit > 0 && std::isfinite(most)) shift.upper_percent = most / unit;
  shift.better = std::isfinite(most) && most < 0;
  if (std::isfinite(least) && least >= 0 && least >= settings.tolerance.percent * unit) {
    shift.note = Msg::threshold_note_breaks;
    return Verdict::fail;
  }
  if (std::isinf(candidate.held)) {
    shift.note = Msg::threshold_note_both;
    return Verdict::unknown;
  }
  // If the base never broke, its limit is unknown; the candidate only has to hold as far.
  if (std::isinf(base.failed) && candidate.held >= base.held) {
    shift.note = Msg::threshold_note_as_far;
    return Verdict::pass;
  }
  if (std::isfinite(most) && most <= settings.ruled_out().percent * unit) {
    if (shift.better) shift.note = Msg::threshold_note_better;
    return Verdict::pass;
  }
  shift.note = std::isfinite(most) ? Msg::threshold_note_coarse : Msg::threshold_note_less_far;
  return Verdict::unknown;
}

std::vector<const Environment*> pointers(const std::vector<Environment>& environments) {
  std::vector<const Environment*> all;
  for (const Environment& environment : environments) all.push_back(&environment);
  return all;
}

ScenarioComparison compare_two(const ComparedThreshold& base, const ComparedThreshold& candidate,
                               const CompareSettings& settings) {
  const ThresholdReport& before = *base.report.threshold;
  const ThresholdReport& after = *candidate.report.threshold;
  ScenarioComparison result;
  result.scenario = candidate.report.scenario;
  result.title = candidate.report.title;
  result.base_runs = base.report.held + base.report.broke;
  result.candidate_runs = candidate.report.held + candidate.report.broke;
  result.environment =
      environment_differences(pointers(base.environments), pointers(candidate.environments));
  bool other = before.vary != after.vary || before.fault != after.fault ||
               before.more_is_worse != after.more_is_worse ||
               before.broken_when != after.broken_when;
  for (EnvironmentDifference& difference : result.environment) {
    difference.other_test = is_other_threshold(difference);
    other = other || difference.other_test;
  }
  ThresholdShift shift;
  shift.vary = after.vary;
  shift.fault = after.fault;
  shift.base = side_of(base.report);
  shift.candidate = side_of(candidate.report);
  result.outcome = judge(limits_of(before), limits_of(after), settings, shift);
  for (const Text& why : {why_unproven(Msg::cmp_base, base.report),
                          why_unproven(Msg::cmp_candidate, candidate.report)}) {
    if (why.empty()) continue;
    result.outcome = Verdict::unknown;
    result.reasons.push_back(why);
  }
  if (result.outcome != Verdict::pass && !shift.note.empty())
    result.reasons.push_back(labelled(shift.vary, shift.note));
  if (other && !settings.accept_scenario_changes) {
    result.outcome = Verdict::unknown;
    result.reasons.insert(result.reasons.begin(), Msg::threshold_other);
  }
  if (result.outcome == Verdict::unknown) shift.better = false;
  result.threshold = std::move(shift);
  return result;
}

ScenarioComparison one_sided(const ComparedThreshold& one, bool base) {
  ScenarioComparison result;
  result.scenario = one.report.scenario;
  result.title = one.report.title;
  ThresholdShift shift;
  shift.vary = one.report.threshold->vary;
  shift.fault = one.report.threshold->fault;
  (base ? shift.base : shift.candidate) = side_of(one.report);
  result.threshold = std::move(shift);
  result.reasons.emplace_back(base ? Msg::threshold_candidate_none : Msg::threshold_base_none);
  return result;
}

}  // namespace

Result<ComparedThreshold> read_threshold(const fs::path& folder, const Catalogue& catalogue) {
  ComparedThreshold compared;
  compared.folder = folder.string();
  ERNSTFALL_TRY(compared.report, load_suite(folder, catalogue));
  ERNSTFALL_TRY(const Environment files, read_environment(folder));
  for (const SuiteRunResult& run : compared.report.runs) {
    if (!run.row) continue;
    // Each run's scenario has another level; the suite's own stands for all.
    Environment environment = files;
    for (const auto& [key, value] : run.row->made_with->environment)
      if (!key.starts_with("scenario: ")) environment[key] = value;
    compared.environments.push_back(std::move(environment));
  }
  if (compared.environments.empty()) compared.environments.push_back(files);
  return compared;
}

Status compare_thresholds(const std::vector<ComparedThreshold>& base,
                          const std::vector<ComparedThreshold>& candidate,
                          ComparisonReport& report) {
  std::map<std::string, std::pair<const ComparedThreshold*, const ComparedThreshold*>> by_name;
  for (const bool is_base : {true, false})
    for (const ComparedThreshold& one : is_base ? base : candidate) {
      auto& sides = by_name[one.report.scenario];
      if (std::exchange(is_base ? sides.first : sides.second, &one) != nullptr)
        return fail(Errc::usage, "the {} has two searches of {}: give one",
                    is_base ? "base" : "candidate", one.report.scenario);
    }
  for (const auto& [name, sides] : by_name) {
    const auto [before, after] = sides;
    const bool both = before != nullptr && after != nullptr;
    add_scenario(report, both ? compare_two(*before, *after, report.settings)
                              : one_sided(before != nullptr ? *before : *after, before != nullptr));
  }
  return {};
}

}  // namespace ernstfall
