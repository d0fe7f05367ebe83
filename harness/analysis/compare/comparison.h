// comparison: are the runs of a candidate worse than those of a baseline? The rules are in
// docs/reference/comparison.md, the formulas in statistics.h.
//
//   read_rows -> compare_runs -> render() (reports/render.h)
//
// Three answers, and the third is never taken for the second:
//   regression     slower beyond chance and beyond the tolerance, or a write lost, or an invariant
//                  broken, that the base never lost or broke
//   no regression  a slowdown of `rule_out` would have been seen
//   unknown        anything else: too few runs, too much spread, not the same test
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/analysis/table/measures.h"
#include "harness/foundation/core/result.h"
#include "harness/foundation/lang/messages.h"
#include "harness/foundation/lang/named.h"

namespace ernstfall {

// The larger of a share of the base's median and a time.
struct Tolerance {
  double percent = 0;
  double at_least_ms = 0;
  double of(double base_ms) const;
};
// "10%", "2s", or both: "10%,250ms". Errc::usage.
Result<Tolerance> parse_tolerance(std::string_view text);
Text tolerance_text(const Tolerance& tolerance);

struct CompareSettings {
  Tolerance tolerance{10, 250};       // slower by this much is accepted
  std::optional<Tolerance> rule_out;  // none: three times the tolerance
  std::uint64_t lost_tolerance = 0;   // acknowledged writes per run
  bool accept_scenario_changes = false;
  // Chance of any false regression, across all scenarios.
  double false_alarms = 0.05;

  Tolerance ruled_out() const;
};

constexpr double kShiftConfidence = 0.95;  // two-sided
constexpr double kPower = 0.9;             // for estimating the repeats needed

inline constexpr std::array<Named<Verdict>, 3> kComparisonVerdicts{{
    {Verdict::pass, "no-regression", Msg::cmp_no_regression},
    {Verdict::fail, "regression", Msg::cmp_regression},
    {Verdict::unknown, "unknown", Msg::cmp_unknown},
}};

struct Measure : MeasureId {
  SampleSummary base = {};
  SampleSummary candidate = {};
  std::optional<Shift> shift = {};   // candidate minus base, kShiftConfidence
  std::optional<double> delta = {};  // Cliff's
  std::optional<double> p = {};      // slower by chance alone; adjusted for its family
  double alpha = 0;                  // threshold for p
  double tolerance = 0;
  double rule_out = 0;
  Verdict outcome = Verdict::unknown;
  bool decides = true;      // false: it may add a regression, but being unknown changes nothing
  bool better = false;      // beyond chance and beyond the tolerance
  bool after_test = false;  // the test ended every run's time: only the part after that is judged
  // Runs needed per side, only when unknown: enough at the observed spread or, with too few runs to
  // estimate it, the minimum for any conclusion.
  std::optional<std::size_t> repeats = {};
  std::optional<std::size_t> repeats_least = {};
  Text note = {};
};

// One side of a threshold. Levels as written, values in the parameter's base unit.
struct ThresholdSide {
  std::string suite_id;
  std::string ended;       // "found", "never-broke" ...
  std::string held;        // last level that held; empty: none
  std::string failed;      // first one that failed; empty: none
  bool confirmed = false;  // both had all their trials, and these agreed
  std::size_t trials = 0;
};

// How much earlier the candidate breaks, in percent of the base's last level that held: towards the
// harmless end, negative: later. Each side's true limit lies between its two levels.
struct ThresholdShift {
  std::string vary;
  Text fault;  // "net.delay on mirror"
  ThresholdSide base;
  ThresholdSide candidate;
  std::optional<double> lower_percent;  // none: without limit
  std::optional<double> upper_percent;
  bool better = false;  // certainly later
  Text note;
};

struct ScenarioComparison {
  std::string scenario;
  std::string title;
  std::vector<EnvironmentDifference> environment;
  std::size_t environment_more = 0;  // differences beyond those listed
  std::size_t base_runs = 0;         // that count
  std::size_t candidate_runs = 0;
  std::vector<RunFinding> base_left_out;
  std::vector<RunFinding> candidate_left_out;
  std::vector<Measure> measures;
  std::optional<ThresholdShift> threshold;  // then there are no measures
  Verdict outcome = Verdict::unknown;
  std::vector<Text> reasons;                 // why the outcome is what it is, in words
  std::optional<std::size_t> repeats;        // runs needed per side
  std::optional<std::size_t> repeats_least;  // if that is not known yet: the minimum
};

struct ComparisonReport {
  std::string base;  // as given
  std::string candidate;
  CompareSettings settings;
  std::vector<ScenarioComparison> scenarios;  // by name
  Verdict outcome = Verdict::unknown;
};

// Appends it; a regression anywhere beats an unknown elsewhere.
void add_scenario(ComparisonReport& report, ScenarioComparison scenario);

// Pure. Runs are matched by the name of their scenario; one that only one side has is unknown.
ComparisonReport compare_runs(const Rows& base, const Rows& candidate,
                              const CompareSettings& settings);

}  // namespace ernstfall
